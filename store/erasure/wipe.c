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

/* A commit syncs the whole file, so the first pass leaves it at most this many
 * pages. */
#define UNSYNCED_MAX 256

/* Numbers of free pages that are read at once. */
#define NUMBERS_MAX 256

/* What is known of one page of the file. The number 0 means no page. */
struct page {
    uint32_t next;    /* The page of a tree to read after this one. */
    uint32_t child;   /* The first page that this one names. */
    uint32_t sibling; /* The next page that its parent names. */
    uint16_t from;    /* The unused bytes that are not all zeros. */
    uint16_t to;
    bool is_seen;  /* In this pass. */
    bool is_wiped; /* By the first pass, as part of the main tree. */
};

struct store_wiping {
    int fd;
    int sync_fd; /* For the first pass. */
    enum assay_err err;
    struct store_page_header header;
    bool is_first_pass;
    size_t page_size;
    size_t page_count;
    size_t seen_count;
    size_t next;     /* The page of a tree to read next; 0: none. */
    size_t parent;   /* The page that is being read. */
    bool lists_free; /* The tree is that of the free pages. */
    struct page *pages;
    uint8_t bytes[STORE_PAGE_SIZE_MAX]; /* Of the tree's page. */
    uint8_t other[STORE_PAGE_SIZE_MAX]; /* Of a page that it names. */
    uint8_t zeros[STORE_PAGE_SIZE_MAX];
};

static enum assay_err see(struct store_wiping *wiping, size_t number)
{
    if (number < HEADER_PAGES || number >= wiping->page_count ||
        wiping->pages[number].is_seen) {
        return ASSAY_E_CORRUPT;
    }
    struct page *page = &wiping->pages[number];

    if (wiping->is_first_pass && !wiping->lists_free) {
        page->is_wiped = true;
        page->sibling = wiping->pages[wiping->parent].child;
        wiping->pages[wiping->parent].child = (uint32_t)number;
    }
    page->is_seen = true;
    wiping->seen_count++;
    return ASSAY_OK;
}

/* Adds a page to those that are still to be read. */
static enum assay_err push(struct store_wiping *wiping, size_t number)
{
    enum assay_err err;

    if (number == SIZE_MAX) {
        return ASSAY_OK; /* The root of an empty tree. */
    }
    err = see(wiping, number);
    if (err == ASSAY_OK) {
        wiping->pages[number].next = (uint32_t)wiping->next;
        wiping->next = number;
    }
    return err;
}

static void note_unused(struct store_wiping *wiping, struct page *page,
                        const uint8_t *bytes, size_t from, size_t to)
{
    if (from < to && memcmp(bytes + from, wiping->zeros, to - from) != 0) {
        page->from = (uint16_t)from;
        page->to = (uint16_t)to;
    }
}

/* A page that is unused from an offset of the file on. A free page may lie
 * behind the file's end. */
static enum assay_err see_rest(struct store_wiping *wiping, size_t number,
                               size_t at)
{
    const size_t start = number * wiping->page_size;
    const size_t from = at > start ? at - start : 0;
    enum assay_err err = see(wiping, number);

    /* During the first pass, a writer may take a free page at any time. */
    if (err != ASSAY_OK || from >= wiping->page_size ||
        (wiping->is_first_pass && wiping->lists_free)) {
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
static enum assay_err see_free(struct store_wiping *wiping,
                               const struct store_page_node *node, size_t at)
{
    size_t count = 0;
    size_t numbers[NUMBERS_MAX];
    enum assay_err err = store_page_read(wiping->fd, &count, sizeof(count), at);

    if (err == ASSAY_OK && count >= node->low / sizeof(count)) {
        err = ASSAY_E_CORRUPT;
    }
    for (size_t done = 0; done < count && err == ASSAY_OK;
         done += NUMBERS_MAX) {
        const size_t some =
            count - done < NUMBERS_MAX ? count - done : NUMBERS_MAX;

        err = store_page_read(wiping->fd, numbers, some * sizeof(count),
                              at + (done + 1) * sizeof(count));
        for (size_t i = 0; i < some && err == ASSAY_OK; i++) {
            err = see_rest(wiping, numbers[i], 0);
        }
    }
    return err;
}

/* A value on pages of its own. They stay its own where it has shrunk. */
static enum assay_err see_apart(struct store_wiping *wiping,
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
static enum assay_err see_value(struct store_wiping *wiping,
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
static enum assay_err see_node(struct store_wiping *wiping,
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
static enum assay_err see_content(struct store_wiping *wiping,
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

static enum assay_err read_page(struct store_wiping *wiping, size_t number)
{
    struct store_page_head head;
    const enum assay_err err =
        store_page_read(wiping->fd, wiping->bytes, wiping->page_size,
                        number * wiping->page_size);

    if (err != ASSAY_OK) {
        return err;
    }
    wiping->parent = number;
    memcpy(&head, wiping->bytes, HEAD);
    return head.number == number && HEAD <= head.lower &&
                   head.lower <= head.upper && head.upper <= wiping->page_size
               ? see_content(wiping, &head)
               : ASSAY_E_CORRUPT;
}

static enum assay_err recall_page(struct store_wiping *wiping, size_t number)
{
    enum assay_err err = ASSAY_OK;

    for (size_t child = wiping->pages[number].child;
         child != 0 && err == ASSAY_OK; child = wiping->pages[child].sibling) {
        err = push(wiping, child);
    }
    return err;
}

static enum assay_err see_tree(struct store_wiping *wiping, size_t root)
{
    enum assay_err err = push(wiping, root);

    while (err == ASSAY_OK && wiping->next != 0) {
        const size_t number = wiping->next;

        wiping->next = wiping->pages[number].next;
        err = !wiping->is_first_pass && wiping->pages[number].is_wiped
                  ? recall_page(wiping, number)
                  : read_page(wiping, number);
    }
    return err;
}

static enum assay_err sync_file(const struct store_wiping *wiping)
{
    const int fd = wiping->is_first_pass ? wiping->sync_fd : wiping->fd;

    return fdatasync(fd) == 0 ? ASSAY_OK : system_files_err(errno);
}

/* A commit that failed may have left pages behind the last one. */
static enum assay_err zero_tail(const struct store_wiping *wiping)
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
    return ASSAY_OK;
}

/* Leaves the pages ready for another pass. */
static enum assay_err write_zeros(struct store_wiping *wiping)
{
    size_t count = 0;
    enum assay_err err = ASSAY_OK;

    for (size_t number = 0; number < wiping->page_count && err == ASSAY_OK;
         number++) {
        struct page *page = &wiping->pages[number];
        const size_t len = (size_t)page->to - page->from;
        const size_t at = number * wiping->page_size + page->from;
        const ssize_t put =
            len == 0 ? 0 : pwrite(wiping->fd, wiping->zeros, len, (off_t)at);

        if (put != (ssize_t)len) {
            return system_files_err(put < 0 ? errno : EIO);
        }
        page->from = page->to = 0;
        page->is_seen = false;
        count += len > 0;
        if (wiping->is_first_pass && count == UNSYNCED_MAX) {
            count = 0;
            err = sync_file(wiping);
        }
    }
    return err;
}

/* Takes the file's last state, and makes room for its new pages. */
static enum assay_err read_header(struct store_wiping *wiping)
{
    struct store_page_header *header = &wiping->header;
    const enum assay_err err = store_page_header_read(wiping->fd, header);

    if (err != ASSAY_OK) {
        return err;
    }
    const size_t count = header->last_page + 1;

    if (!store_page_header_is_known(header) ||
        header->free_pages.page_size > STORE_PAGE_SIZE_MAX ||
        header->last_page >= UINT32_MAX || count < wiping->page_count) {
        return ASSAY_E_CORRUPT;
    }
    struct page *pages = calloc(count, sizeof(*pages));

    if (pages == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (wiping->pages != NULL) {
        memcpy(pages, wiping->pages, wiping->page_count * sizeof(*pages));
        free(wiping->pages);
    }
    wiping->pages = pages;
    wiping->page_count = count;
    wiping->page_size = header->free_pages.page_size;
    return ASSAY_OK;
}

/* Has the system read the file in order, which a walk of the trees would not.
 */
static void read_ahead(const struct store_wiping *wiping)
{
    const off_t size = (off_t)(wiping->page_count * wiping->page_size);

    for (off_t at = 0; at < size; at += READ_AHEAD) {
        (void)posix_fadvise(wiping->fd, at, READ_AHEAD, POSIX_FADV_WILLNEED);
    }
}

static enum assay_err run_pass(struct store_wiping *wiping)
{
    wiping->seen_count = 0;
    wiping->lists_free = false;
    enum assay_err err = see_tree(wiping, wiping->header.main.root);

    wiping->lists_free = true;
    if (err == ASSAY_OK) {
        err = see_tree(wiping, wiping->header.free_pages.root);
    }
    if (err == ASSAY_OK &&
        wiping->seen_count + HEADER_PAGES != wiping->page_count) {
        err = ASSAY_E_CORRUPT;
    }
    if (err == ASSAY_OK) {
        err = write_zeros(wiping);
    }
    if (err == ASSAY_OK && !wiping->is_first_pass) {
        err = zero_tail(wiping);
    }
    return err == ASSAY_OK ? sync_file(wiping) : err;
}

enum assay_err store_wipe(int fd)
{
    struct store_wiping *wiping = NULL;
    enum assay_err err = store_wipe_new(fd, &wiping);

    if (err == ASSAY_OK) {
        err = wiping->err == ASSAY_OK ? run_pass(wiping) : wiping->err;
    }
    store_wipe_free(wiping);
    return err;
}

enum assay_err store_wipe_new(int fd, struct store_wiping **wiping_out)
{
    struct store_wiping *wiping = calloc(1, sizeof(*wiping));

    if (wiping == NULL) {
        return ASSAY_E_NOMEM;
    }
    wiping->fd = fd;
    wiping->err = read_header(wiping);
    *wiping_out = wiping;
    return ASSAY_OK;
}

void store_wipe_free(struct store_wiping *wiping)
{
    if (wiping != NULL) {
        free(wiping->pages);
        free(wiping);
    }
}

enum assay_err store_wipe_first_pass(struct store_wiping *wiping, int sync_fd)
{
    if (wiping->err == ASSAY_OK) {
        read_ahead(wiping);
        wiping->sync_fd = sync_fd;
        wiping->is_first_pass = true;
        wiping->err = run_pass(wiping);
        wiping->is_first_pass = false;
    }
    return wiping->err;
}

enum assay_err store_wipe_last_pass(struct store_wiping *wiping)
{
    const enum assay_err err =
        wiping->err == ASSAY_OK ? read_header(wiping) : wiping->err;

    return err == ASSAY_OK ? run_pass(wiping) : err;
}
