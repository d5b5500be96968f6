/* SPDX-License-Identifier: Apache-2.0 */
/*
 * LMDB does not write a page that a transaction took and gave back. So a sound
 * file may end before the last page that LMDB counts, and all pages behind its
 * end are then in the list of free pages. That list is a tree of its own.
 */
#include "pages.h"

#include <errno.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/stat.h>

#include "internal.h"
#include "page_form.h"

#define DEPTH_MAX 32

/* How many numbers of free pages are read at once. */
#define NUMBERS_MAX 512

/* A page on the way from the root; at is its offset in the file. */
struct level {
    size_t at;
    size_t next;
    size_t count;
    bool is_leaf;
};

struct walk {
    int fd;
    size_t page_size;
    size_t end;    /* The first page that the file lacks. */
    size_t last;   /* The last page that LMDB counts. */
    size_t found;  /* Free pages from end to last. */
    size_t budget; /* Pages that may still be read: a damaged tree may loop. */
    size_t depth;
    struct level levels[DEPTH_MAX];
};

static enum assay_err enter_page(struct walk *walk, size_t number)
{
    const size_t at = number * walk->page_size;
    struct store_page_head head;
    enum assay_err err = store_page_read(walk->fd, &head, sizeof(head), at);

    if (err != ASSAY_OK) {
        return err;
    }
    if (walk->depth == DEPTH_MAX || walk->budget == 0 ||
        head.lower < sizeof(head)) {
        return ASSAY_E_CORRUPT;
    }
    walk->budget--;
    walk->levels[walk->depth++] = (struct level){
        .at = at,
        .count = (head.lower - sizeof(head)) / sizeof(uint16_t),
        .is_leaf = (head.flags & STORE_PAGE_IS_LEAF) != 0,
    };
    return ASSAY_OK;
}

/* Counts the missing pages in a list, which begins with its length. */
static enum assay_err count_free(struct walk *walk, size_t at)
{
    size_t numbers[NUMBERS_MAX];
    size_t left = 0;
    enum assay_err err = store_page_read(walk->fd, &left, sizeof(left), at);

    at += sizeof(left);
    while (err == ASSAY_OK && left > 0) {
        const size_t count = left < NUMBERS_MAX ? left : NUMBERS_MAX;

        err =
            store_page_read(walk->fd, numbers, count * sizeof(numbers[0]), at);
        for (size_t i = 0; i < count && err == ASSAY_OK; i++) {
            walk->found += numbers[i] >= walk->end && numbers[i] <= walk->last;
        }
        at += count * sizeof(numbers[0]);
        left -= count;
    }
    return err;
}

static enum assay_err visit_value(struct walk *walk,
                                  const struct store_page_node *node, size_t at)
{
    size_t number = 0;
    enum assay_err err = ASSAY_OK;

    if ((node->flags & STORE_VALUE_IS_APART) != 0) {
        err = store_page_read(walk->fd, &number, sizeof(number), at);
        at = number * walk->page_size + sizeof(struct store_page_head);
    }
    return err == ASSAY_OK ? count_free(walk, at) : err;
}

/* Visits the next node of the page that was entered last, or leaves it. */
static enum assay_err step(struct walk *walk)
{
    struct level *level = &walk->levels[walk->depth - 1];
    struct store_page_node node;
    uint16_t place = 0;
    enum assay_err err;

    if (level->next == level->count) {
        walk->depth--;
        return ASSAY_OK;
    }
    err = store_page_read(walk->fd, &place, sizeof(place),
                          level->at + sizeof(struct store_page_head) +
                              level->next * sizeof(place));
    level->next++;
    if (err == ASSAY_OK) {
        err = store_page_read(walk->fd, &node, sizeof(node), level->at + place);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (level->is_leaf) {
        return visit_value(walk, &node,
                           level->at + place + sizeof(node) + node.key_len);
    }
    return enter_page(walk, (size_t)((uint64_t)node.flags << 32 | node.low));
}

/* Whether all pages behind the end of the file are free. */
static enum assay_err check_end(int fd, const struct store_page_header *header,
                                size_t end)
{
    struct walk walk = {.fd = fd,
                        .page_size = header->free_pages.page_size,
                        .end = end,
                        .last = header->last_page,
                        .budget = end};
    enum assay_err err = header->free_pages.root == SIZE_MAX
                             ? ASSAY_OK
                             : enter_page(&walk, header->free_pages.root);

    while (err == ASSAY_OK && walk.depth > 0) {
        err = step(&walk);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    return walk.found == walk.last - end + 1 ? ASSAY_OK : ASSAY_E_CORRUPT;
}

enum assay_err store_pages_check(int fd)
{
    struct store_page_header header;
    struct store_page_header after;
    struct stat status;

    for (;;) {
        enum assay_err err = store_page_header_read(fd, &header);

        if (err != ASSAY_OK || !store_page_header_is_known(&header)) {
            return err;
        }
        if (fstat(fd, &status) != 0) {
            return store_err_from_errno(errno);
        }
        size_t end = (size_t)status.st_size / header.free_pages.page_size;
        if (end > header.last_page) {
            return ASSAY_OK;
        }
        err = check_end(fd, &header, end);
        /* Where others have written meanwhile, pages may have changed. */
        if (store_page_header_read(fd, &after) == ASSAY_OK &&
            after.commit == header.commit) {
            return err;
        }
    }
}
