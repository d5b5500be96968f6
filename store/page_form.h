/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_form.h - the pages of a database file: LMDB's data version 1, in the
 * machine's own form. Internal to store/.
 */
#ifndef ASSAY_STORE_PAGE_FORM_H
#define ASSAY_STORE_PAGE_FORM_H

#include "protocol/err.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define STORE_PAGE_SIZE_MAX 32768U
#define STORE_PAGE_IS_LEAF 0x02U
#define STORE_PAGE_IS_PACKED 0x20U /* Keys of one length, without nodes. */
#define STORE_VALUE_IS_APART 0x01U /* On pages of its own. */
#define STORE_VALUE_IS_TREE 0x02U

struct store_page_head {
    size_t number;
    uint16_t key_len; /* Only in a packed page. */
    uint16_t flags;
    uint16_t lower; /* Where the places of the page's nodes end. */
    uint16_t upper;
};

struct store_page_tree {
    uint32_t page_size; /* Only in the tree of free pages. */
    uint16_t flags;
    uint16_t depth;
    size_t counts[4];
    size_t root; /* SIZE_MAX: the tree is empty. */
};

struct store_page_header {
    uint32_t magic;
    uint32_t version;
    void *address;
    size_t map_size;
    struct store_page_tree free_pages;
    struct store_page_tree main;
    size_t last_page;
    size_t commit;
};

/* What a page has many of: a key follows, and then the value. */
struct store_page_node {
    uint32_t low;   /* In a branch, the low part of a page's number. */
    uint16_t flags; /* In a branch, its high part. */
    uint16_t key_len;
};

/* Reads len bytes at an offset. ASSAY_E_CORRUPT where the file ends before. */
ASSAY_MUST_CHECK
enum assay_err store_page_read(int fd, void *out, size_t len, size_t at);

/* Whether the file has the form that this header describes. */
bool store_page_header_is_known(const struct store_page_header *header);

/* The header of the last commit. There are two, which take turns. */
ASSAY_MUST_CHECK
enum assay_err store_page_header_read(int fd,
                                      struct store_page_header *header_out);

#endif
