/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_file.h - one file with all of one desk, and no secret of any other
 * (docs/engineers/store.md). It is written and read in steps, with little
 * memory. Errors are those of views, batches and files. Not installed.
 */
#ifndef ASSAY_STORE_TRANSFER_DESK_FILE_H
#define ASSAY_STORE_TRANSFER_DESK_FILE_H

#include "../view.h"
#include "protocol/buffer.h"
#include "protocol/hash.h"

/* How far the rest of a file has been given. A copy of it can be put back. */
struct store_desk_file_place {
    uint64_t offset; /* In the file. */
    size_t page;
    uint64_t page_offset;
    struct assay_hasher hasher;
    struct assay_hasher page_hasher;
    uint64_t damaged; /* Saved pages that were not what their names say. */
};

/* A file that is being written. End it with store_desk_file_clear. */
struct store_desk_file {
    struct store_ledger *ledger;
    uint64_t size; /* Of the whole file. */
    uint64_t record_count;
    uint64_t page_count;
    uint64_t missing; /* The desk's saved pages that the ledger lacks. */
    struct assay_buffer pages;
    struct store_desk_file_place place;
};

/* Writes the file's beginning to fd: the records and the decisions.
 * ASSAY_E_NOT_FOUND if the ledger lacks the desk's founding record. */
ASSAY_MUST_CHECK
enum assay_err store_desk_file_begin(struct store_view *view,
                                     const struct assay_id *desk, int fd,
                                     struct store_desk_file *file);

/* Adds about len of the next bytes to piece, until place.offset is size. Needs
 * no view. */
ASSAY_MUST_CHECK
enum assay_err store_desk_file_next(struct store_desk_file *file, size_t len,
                                    struct assay_buffer *piece);

void store_desk_file_clear(struct store_desk_file *file);

/* So many bytes tell whose file it is. */
#define STORE_DESK_FILE_HEAD_SIZE 47

/* ASSAY_E_MALFORMED if these are not the first bytes of a desk's file,
 * ASSAY_E_VERSION. */
ASSAY_MUST_CHECK
enum assay_err store_desk_file_head(struct assay_bytes first,
                                    struct assay_id *desk_out);

/* Whether a path leads to a regular file that begins so. */
bool store_desk_file_is_at(const char *path);

enum store_desk_restore_phase {
    STORE_DESK_CHECKING, /* Nothing has been changed. */
    STORE_DESK_CHECKED,  /* Still nothing, and the file is whole. */
    STORE_DESK_TAKING,
    STORE_DESK_RESTORED
};

/* A file that is being read. It owns nothing. */
struct store_desk_restore {
    int fd;
    uint64_t size;
    struct assay_id desk;
    enum store_desk_restore_phase phase;
    uint64_t offset; /* Checking and taking each go through the file once. */
    uint64_t decisions_offset; /* Of the first piece; 0 without one. */
    struct assay_hasher hasher;
    uint64_t pages_size; /* Of the saved files that have been checked. */
    bool has_root;
    struct assay_key root;
    /* It has a member's name that the desk's first root key has signed. No
     * other team ever gets one, so the file is not made of public records. */
    bool is_from_inside;
    uint64_t refused; /* Records that don't fit into the ledger. */
};

/* Reads the head of a regular file; the errors of store_desk_file_head. */
ASSAY_MUST_CHECK
enum assay_err store_desk_restore_begin(int fd,
                                        struct store_desk_restore *restore_out);

/*
 * Does about a second's work, and stops whenever the phase changes. While it
 * is checking, ledger may be NULL; ASSAY_E_CORRUPT if the file was cut or
 * changed. Taking a file again changes nothing. It doesn't host the desk. This
 * thread must have no view open.
 */
ASSAY_MUST_CHECK
enum assay_err store_desk_restore_step(struct store_desk_restore *restore,
                                       struct store_ledger *ledger,
                                       uint64_t now_s);

#endif
