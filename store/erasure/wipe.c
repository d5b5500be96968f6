/* SPDX-License-Identifier: Apache-2.0 */
#include "wipe.h"

#include "../page_form.h"
#include "system/files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define HEAD sizeof(struct store_page_head)
#define NODE sizeof(struct store_page_node)
#define HEADER_PAGES 2

/* Linux may ignore what is asked for beyond this. */
#define READ_AHEAD ((off_t)128 << 10)

/* What is known of one page of the file. */
struct page {
    size_t next;   /* The page of a tree to read after this one; 0: none. */
    uint16_t from; /* The unused bytes that are not all zeros. */
    uint16_t to;
    bool is_seen;
};

struct wiping {
    int fd;
    size_t page_size;
    size_t page_count;
    size_t seen_count;
    size_t next;     /* The page of a tree to read next; 0: none. */
    bool lists_free; /* The tree is that of the free pages. */
    struct page *pages;
    uint8_t bytes[STORE_PAGE_SIZE_MAX]; /* Of the tree's page. */
    uint8_t other[STORE_PAGE_SIZE_MAX]; /* Of a page that it names. */
    uint8_t zeros[STORE_PAGE_SIZE_MAX];
};

static enum assay_err see(struct wiping *wiping, size_t number)
{
    if (number < HEADER_PAGES || number >= wiping->page_count ||
        wiping->pages[number].is_seen) {
        return ASSAY_E_CORRUPT;
    }
    wiping->pages[number].is_seen = true;
    wiping->seen_count++;
    return ASSAY_OK;
}

/* Adds a page to those that are still to be read. */
static enum assay_err push(struct wiping *wiping, size_t number)
{
    enum assay_err err;

    if (number == SIZE_MAX) {
        return ASSAY_OK; /* The root of an empty tree. */
    }
    err = see(wiping, number);
    if (err == ASSAY_OK) {
        wiping->pages[number].next = wiping->next;
        wiping->next = number;
    }
    return err;
}

static void note_unused(struct wiping *wiping, struct page *page,
                        const uint8_t *bytes, size_t from, size_t to)
{
    if (from < to && memcmp(bytes + from, wiping->zeros, to - from) != 0) {
        page->from = (uint16_t)from;
        page->to = (uint16_t)to;
    }
}

/* A page that is unused from an offset of the file on. A free page may lie
 * behind the file's end. */
static enum assay_err see_rest(struct wiping *wiping, size_t number, size_t at)
{
    const size_t start = number * wiping->page_size;
    const size_t from = at > start ? at - start : 0;
    enum assay_err err = see(wiping, number);

    if (err != ASSAY_OK || from >= wiping->page_size) {
        return err;
    }
    ssize_t got =
        pread(wiping->fd, wiping->other, wiping->page_size, (off_t)start);
    if (got < 0) {
        return system_files_err(errno);
    }
    note_unused(wiping, &wiping->pages[number], wiping->other, from,
                (size_t)got);
    return ASSAY_OK;
}

/* A list of free pages, which begins with its length. */
static enum assay_err see_free(struct wiping *wiping,
                               const struct store_page_node *node, size_t at)
{
    size_t count = 0;
    size_t number = 0;
    enum assay_err err = store_page_read(wiping->fd, &count, sizeof(count), at);

    if (err == ASSAY_OK && count >= node->low / sizeof(count)) {
        err = ASSAY_E_CORRUPT;
    }
    for (size_t i = 1; i <= count && err == ASSAY_OK; i++) {
        err = store_page_read(wiping->fd, &number, sizeof(number),
                              at + i * sizeof(number));
        if (err == ASSAY_OK) {
            err = see_rest(wiping, number, 0);
        }
    }
    return err;
}

/* A value on pages of its own. They stay its own where it has shrunk. */
static enum assay_err see_apart(struct wiping *wiping,
                                const struct store_page_node *node,
                                size_t first)
{
    const size_t at = first * wiping->page_size;
    uint32_t count = 0;
    enum assay_err err =
        store_page_read(wiping->fd, &count, sizeof(count),
                        at + offsetof(struct store_page_head, lower));

    if (err == ASSAY_OK && HEAD + node->low > count * wiping->page_size) {
        err = ASSAY_E_CORRUPT;
    }
    for (size_t i = 0; i < count && err == ASSAY_OK; i++) {
        err = see_rest(wiping, first + i, at + HEAD + node->low);
    }
    return err == ASSAY_OK && wiping->lists_free
               ? see_free(wiping, node, at + HEAD)
               : err;
}

/* The value of a node in the page that was read; at is its offset there. */
static enum assay_err see_value(struct wiping *wiping,
                                const struct store_page_head *head,
                                const struct store_page_node *node, size_t at)
{
    struct store_page_tree tree;
    size_t first = 0;

    if ((node->flags & STORE_VALUE_IS_APART) != 0) {
        memcpy(&first, wiping->bytes + at, sizeof(first));
        return see_apart(wiping, node, first);
    }
    if ((node->flags & STORE_VALUE_IS_TREE) != 0) {
        if (node->low != sizeof(tree)) {
            return ASSAY_E_CORRUPT;
        }
        memcpy(&tree, wiping->bytes + at, sizeof(tree));
        return push(wiping, tree.root);
    }
    return wiping->lists_free
               ? see_free(wiping, node, head->number * wiping->page_size + at)
               : ASSAY_OK;
}

/* Follows one node, and adds the bytes that it takes to *used. */
static enum assay_err see_node(struct wiping *wiping,
                               const struct store_page_head *head, size_t at,
                               size_t *used)
{
    const bool is_leaf = (head->flags & STORE_PAGE_IS_LEAF) != 0;
    struct store_page_node node;

    if (at < head->upper || at + NODE > wiping->page_size) {
        return ASSAY_E_CORRUPT;
    }
    memcpy(&node, wiping->bytes + at, NODE);
    size_t len = NODE + node.key_len;
    if (is_leaf) {
        len += (node.flags & STORE_VALUE_IS_APART) != 0 ? sizeof(size_t)
                                                        : node.low;
    }
    if (len > wiping->page_size - at) {
        return ASSAY_E_CORRUPT;
    }
    *used += len + len % 2;
    return is_leaf
               ? see_value(wiping, head, &node, at + NODE + node.key_len)
               : push(wiping, (size_t)((uint64_t)node.flags << 32 | node.low));
}

/* What a page holds and what it says is unused must add up to its size. */
static enum assay_err see_content(struct wiping *wiping,
                                  const struct store_page_head *head)
{
    const size_t count = (head->lower - HEAD) / sizeof(uint16_t);
    const size_t unused = (size_t)head->upper - head->lower;
    const bool is_packed = (head->flags & STORE_PAGE_IS_PACKED) != 0;
    const size_t from =
        HEAD + count * (is_packed ? head->key_len : sizeof(uint16_t));
    size_t used = from;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; !is_packed && i < count && err == ASSAY_OK; i++) {
        uint16_t at = 0;

        memcpy(&at, wiping->bytes + HEAD + i * sizeof(at), sizeof(at));
        err = see_node(wiping, head, at, &used);
    }
    if (err != ASSAY_OK || used + unused != wiping->page_size) {
        return err == ASSAY_OK ? ASSAY_E_CORRUPT : err;
    }
    note_unused(wiping, &wiping->pages[head->number], wiping->bytes, from,
                from + unused);
    return ASSAY_OK;
}

static enum assay_err see_tree(struct wiping *wiping, size_t root)
{
    enum assay_err err = push(wiping, root);

    while (err == ASSAY_OK && wiping->next != 0) {
        const size_t number = wiping->next;
        struct store_page_head head;

        wiping->next = wiping->pages[number].next;
        err = store_page_read(wiping->fd, wiping->bytes, wiping->page_size,
                              number * wiping->page_size);
        memcpy(&head, wiping->bytes, HEAD);
        if (err == ASSAY_OK) {
            err = head.number == number && HEAD <= head.lower &&
                          head.lower <= head.upper &&
                          head.upper <= wiping->page_size
                      ? see_content(wiping, &head)
                      : ASSAY_E_CORRUPT;
        }
    }
    return err;
}

/* A commit that failed may have left pages behind the last one. */
static enum assay_err zero_tail(const struct wiping *wiping)
{
    struct stat file;

    if (fstat(wiping->fd, &file) != 0) {
        return system_files_err(errno);
    }
    for (size_t at = wiping->page_count * wiping->page_size;
         at < (size_t)file.st_size; at += wiping->page_size) {
        const size_t left = (size_t)file.st_size - at;
        const size_t len = left < wiping->page_size ? left : wiping->page_size;
        const ssize_t put = pwrite(wiping->fd, wiping->zeros, len, (off_t)at);

        if (put != (ssize_t)len) {
            return system_files_err(put < 0 ? errno : EIO);
        }
    }
    return fdatasync(wiping->fd) == 0 ? ASSAY_OK : system_files_err(errno);
}

static enum assay_err write_zeros(const struct wiping *wiping)
{
    for (size_t number = 0; number < wiping->page_count; number++) {
        const struct page *page = &wiping->pages[number];
        const size_t len = (size_t)page->to - page->from;
        const size_t at = number * wiping->page_size + page->from;
        const ssize_t put =
            len == 0 ? 0 : pwrite(wiping->fd, wiping->zeros, len, (off_t)at);

        if (put != (ssize_t)len) {
            return system_files_err(put < 0 ? errno : EIO);
        }
    }
    return zero_tail(wiping);
}

static enum assay_err wipe(struct wiping *wiping,
                           const struct store_page_header *header)
{
    enum assay_err err = see_tree(wiping, header->main.root);

    wiping->lists_free = true;
    if (err == ASSAY_OK) {
        err = see_tree(wiping, header->free_pages.root);
    }
    if (err == ASSAY_OK &&
        wiping->seen_count + HEADER_PAGES != wiping->page_count) {
        err = ASSAY_E_CORRUPT;
    }
    return err == ASSAY_OK ? write_zeros(wiping) : err;
}

enum assay_err store_wipe(int fd)
{
    struct store_page_header header;
    struct wiping *wiping = NULL;
    enum assay_err err = store_page_header_read(fd, &header);

    if (err != ASSAY_OK) {
        return err;
    }
    if (!store_page_header_is_known(&header) ||
        header.free_pages.page_size > STORE_PAGE_SIZE_MAX) {
        return ASSAY_E_CORRUPT;
    }
    wiping = calloc(1, sizeof(*wiping));
    if (wiping == NULL) {
        return ASSAY_E_NOMEM;
    }
    wiping->fd = fd;
    wiping->page_size = header.free_pages.page_size;
    wiping->page_count = header.last_page + 1;
    wiping->pages = calloc(wiping->page_count, sizeof(*wiping->pages));
    err = wiping->pages == NULL ? ASSAY_E_NOMEM : wipe(wiping, &header);
    free(wiping->pages);
    free(wiping);
    return err;
}

void store_wipe_prepare(int fd)
{
    struct stat file = {0};

    (void)fstat(fd, &file);
    for (off_t at = 0; at < file.st_size; at += READ_AHEAD) {
        (void)posix_fadvise(fd, at, READ_AHEAD, POSIX_FADV_WILLNEED);
    }
    (void)fdatasync(fd);
}
