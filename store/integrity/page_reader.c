/* SPDX-License-Identifier: Apache-2.0 */
#include "page_reader.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "protocol/limits.h"
#include "system/array.h"
#include "system/files.h"

/* The form of a page: a header, then where each node is. Numbers are the
 * machine's own. */
#define HEADER_SIZE 16
#define PAD_AT 8    /* Length of the values on a page of values. */
#define FLAGS_AT 10 /* PAGE_* */
#define LOWER_AT 12 /* Where the list of nodes ends. */
#define PAGE_BRANCH 0x01U
#define PAGE_VALUES 0x20U

/* A node: length of its data, flags, length of its key, key, data. On a branch
 * page the number of a page is in place of length and flags. */
#define NODE_SIZE 8U
#define NODE_FLAGS_AT 4
#define NODE_KEY_AT 6
#define NODE_OVERFLOWS 0x01U /* The data is the number of its first page. */
#define NODE_HAS_TREE 0x02U  /* The data is a tree: a table, or values. */
#define NODE_HAS_MANY 0x04U  /* Several values under one key. */

/* A tree: flags and counts, then how many entries it has, and its root. */
#define TREE_SIZE 48
#define TREE_COUNT_AT 32
#define TREE_ROOT_AT 40

/* The header of the file, one on each of the first two pages. */
#define FILE_HEADERS 2
#define FILE_PAGE_SIZE_AT (HEADER_SIZE + 24)
#define FILE_TREE_AT (HEADER_SIZE + 72)
#define FILE_COMMIT_AT (HEADER_SIZE + 128)
#define FILE_HEADER_SIZE (HEADER_SIZE + 136)

#define PAGE_SIZE_MIN 4096U
#define PAGE_SIZE_MAX 32768U

/* Longer keys are not ours; nor are longer values. */
#define KEY_MAX 512
#define VALUE_MAX (ASSAY_RECORD_MAX + 1024)

_Static_assert(sizeof(size_t) == 8, "page numbers have eight bytes");

struct tree {
    uint64_t count;
    uint64_t root;
};

struct store_reader {
    int fd;
    size_t page_size;
    uint64_t page_count;
    struct tree tables[FILE_HEADERS]; /* By age: the tree of all tables. */
    bool is_doubtful; /* Which of the two states is the newer one. */
    uint64_t held;    /* The page that is in page; UINT64_MAX: none. */
    uint8_t page[PAGE_SIZE_MAX];
    uint8_t value[VALUE_MAX]; /* That did not fit on its page. */
};

/* A walk over a tree, whose order does not matter. */
struct walk {
    struct store_reader *reader;
    const struct store_reader_visitor *visitor;
    uint64_t *pending; /* Pages that are still to be visited. */
    size_t pending_count;
    uint64_t pages_left; /* Damage can make a circle. */
    uint64_t count;
    bool is_damaged;
};

static uint16_t get_u16(const uint8_t *at)
{
    uint16_t value;

    memcpy(&value, at, sizeof(value));
    return value;
}

static uint32_t get_u32(const uint8_t *at)
{
    uint32_t value;

    memcpy(&value, at, sizeof(value));
    return value;
}

static uint64_t get_u64(const uint8_t *at)
{
    uint64_t value;

    memcpy(&value, at, sizeof(value));
    return value;
}

static struct tree get_tree(const uint8_t *at)
{
    return (struct tree){get_u64(at + TREE_COUNT_AT),
                         get_u64(at + TREE_ROOT_AT)};
}

/* A failing disk may deliver a page at a later try. */
#define RETRIES_MAX 2

/* False where the file ends before, or the disk cannot read it. */
static bool read_at(const struct store_reader *reader, uint64_t at,
                    uint8_t *out, size_t len)
{
    size_t done = 0;
    int retries = 0;

    while (done < len) {
        ssize_t got =
            pread(reader->fd, out + done, len - done, (off_t)(at + done));

        if (got < 0 && (errno == EINTR || retries++ < RETRIES_MAX)) {
            continue;
        }
        if (got <= 0) {
            return false;
        }
        done += (size_t)got;
    }
    return true;
}

static bool read_page(const struct store_reader *reader, uint64_t number,
                      uint8_t *out)
{
    return number < reader->page_count &&
           read_at(reader, number * reader->page_size, out, reader->page_size);
}

/* The data of a node that has pages of its own. */
static bool read_overflow(struct store_reader *reader, uint64_t number,
                          struct assay_bytes *value)
{
    if (value->len > sizeof(reader->value) || number >= reader->page_count ||
        !read_at(reader, number * reader->page_size + HEADER_SIZE,
                 reader->value, value->len)) {
        return false;
    }
    value->data = reader->value;
    return true;
}

/* The length of a node's value, without the wrong bit that a place has. */
static uint32_t get_length(const uint8_t *node, const struct store_place *place)
{
    const uint32_t len = get_u32(node);

    return place->wrong_bit == 0 || place->wrong_bit == STORE_READER_BITS
               ? len
               : len ^ 1U << (place->wrong_bit - 1);
}

static unsigned get_flags(const uint8_t *node, const struct store_place *place)
{
    const unsigned flags = get_u16(node + NODE_FLAGS_AT);

    return place->wrong_bit == STORE_READER_BITS ? flags ^ NODE_OVERFLOWS
                                                 : flags;
}

/* Takes the node at a place of a page apart; false where it leaves the page. */
static bool take_node(struct store_reader *reader, const uint8_t *page,
                      const struct store_place *place,
                      struct store_reader_entry *entry_out, unsigned *flags_out)
{
    const size_t at = place->at;

    if (at < HEADER_SIZE || at + NODE_SIZE > reader->page_size) {
        return false;
    }
    const uint8_t *node = page + at;
    const unsigned flags = get_flags(node, place);
    const size_t key_len = get_u16(node + NODE_KEY_AT);
    const size_t room = reader->page_size - at - NODE_SIZE;
    struct assay_bytes value = {node + NODE_SIZE + key_len,
                                get_length(node, place)};
    const size_t len =
        (flags & NODE_OVERFLOWS) != 0 ? sizeof(uint64_t) : value.len;

    if (key_len > KEY_MAX || key_len > room || len > room - key_len) {
        return false;
    }
    if ((flags & NODE_OVERFLOWS) != 0 &&
        !read_overflow(reader, get_u64(value.data), &value)) {
        return false;
    }
    entry_out->place = *place;
    entry_out->key = (struct assay_bytes){node + NODE_SIZE, key_len};
    entry_out->value = value;
    *flags_out = flags;
    return true;
}

static enum assay_err visit(struct walk *walk,
                            const struct store_reader_entry *entry)
{
    walk->count++;
    return walk->visitor->visit(walk->visitor->context, entry);
}

/* Values of one length, side by side, on a page or in a node. */
static enum assay_err visit_values(struct walk *walk, const uint8_t *page,
                                   size_t size)
{
    const size_t len = size < HEADER_SIZE ? 0 : get_u16(page + PAD_AT);
    const size_t lower = size < HEADER_SIZE ? 0 : get_u16(page + LOWER_AT);
    struct store_reader_entry entry = {.key = ASSAY_BYTES_NONE};
    enum assay_err err = ASSAY_OK;

    if (len == 0 || lower < HEADER_SIZE ||
        (lower - HEADER_SIZE) / 2 > (size - HEADER_SIZE) / len) {
        walk->is_damaged = true;
        return ASSAY_OK;
    }
    for (size_t i = 0; i < (lower - HEADER_SIZE) / 2 && err == ASSAY_OK; i++) {
        entry.value = (struct assay_bytes){page + HEADER_SIZE + i * len, len};
        err = visit(walk, &entry);
    }
    return err;
}

/* Has a page visited later. */
static enum assay_err add_page(struct walk *walk, uint64_t number)
{
    if (walk->pages_left == 0) {
        walk->is_damaged = true;
        return ASSAY_OK;
    }
    walk->pages_left--;
    return SYSTEM_ARRAY_PUSH(walk->pending, walk->pending_count, &number);
}

/* An entry with one value, or with several. */
static enum assay_err visit_node(struct walk *walk,
                                 const struct store_reader_entry *entry,
                                 unsigned flags)
{
    if ((flags & NODE_HAS_MANY) == 0) {
        return visit(walk, entry);
    }
    if ((flags & NODE_HAS_TREE) == 0) {
        return visit_values(walk, entry->value.data, entry->value.len);
    }
    if (entry->value.len != TREE_SIZE) {
        walk->is_damaged = true;
        return ASSAY_OK;
    }
    return add_page(walk, get_tree(entry->value.data).root);
}

/* What a node of a page leads to: another page, or an entry. */
static enum assay_err follow(struct walk *walk, const uint8_t *page,
                             const struct store_place *place)
{
    const uint8_t *node = page + place->at;
    struct store_reader_entry entry;
    unsigned flags = 0;

    if ((get_u16(page + FLAGS_AT) & PAGE_BRANCH) != 0 &&
        place->at + NODE_SIZE <= walk->reader->page_size) {
        return add_page(walk,
                        get_u32(node) | (uint64_t)get_u16(node + NODE_FLAGS_AT)
                                            << 32);
    }
    if ((get_u16(page + FLAGS_AT) & PAGE_BRANCH) == 0 &&
        take_node(walk->reader, page, place, &entry, &flags)) {
        return visit_node(walk, &entry, flags);
    }
    walk->is_damaged = true;
    return ASSAY_OK;
}

static enum assay_err visit_page(struct walk *walk, uint64_t number,
                                 const uint8_t *page)
{
    const size_t page_size = walk->reader->page_size;
    const size_t lower = get_u16(page + LOWER_AT);
    enum assay_err err = ASSAY_OK;

    if ((get_u16(page + FLAGS_AT) & PAGE_VALUES) != 0) {
        return visit_values(walk, page, page_size);
    }
    if (lower < HEADER_SIZE || lower > page_size) {
        walk->is_damaged = true;
        return ASSAY_OK;
    }
    for (size_t at = HEADER_SIZE; at + 2 <= lower && err == ASSAY_OK; at += 2) {
        const struct store_place place = {.page = number,
                                          .at = get_u16(page + at)};

        err = follow(walk, page, &place);
    }
    return err;
}

/* Visits all pages that there are to visit. */
static enum assay_err visit_pages(struct walk *walk)
{
    uint8_t *page = malloc(walk->reader->page_size);
    enum assay_err err = page == NULL ? ASSAY_E_NOMEM : ASSAY_OK;

    while (err == ASSAY_OK && walk->pending_count > 0) {
        const uint64_t number = walk->pending[--walk->pending_count];

        /* Every page has its own number. */
        if (read_page(walk->reader, number, page) && get_u64(page) == number) {
            err = visit_page(walk, number, page);
        } else {
            walk->is_damaged = true;
        }
    }
    free(page);
    return err;
}

static enum assay_err walk_tree(struct store_reader *reader,
                                const struct tree *tree,
                                const struct store_reader_visitor *visitor,
                                bool *is_whole_out)
{
    struct walk walk = {
        .reader = reader, .visitor = visitor, .pages_left = reader->page_count};
    enum assay_err err = ASSAY_OK;

    if (tree->root != UINT64_MAX) { /* An empty tree has no root. */
        err = add_page(&walk, tree->root);
    }
    if (err == ASSAY_OK) {
        err = visit_pages(&walk);
    }
    free(walk.pending);
    *is_whole_out = !walk.is_damaged && walk.count == tree->count;
    return err;
}

struct search {
    const char *name;
    struct tree tree;
    bool is_found;
};

static enum assay_err compare_name(void *context,
                                   const struct store_reader_entry *entry)
{
    struct search *search = context;

    if (entry->value.len == TREE_SIZE &&
        assay_bytes_equal(entry->key, assay_bytes_of(search->name))) {
        search->tree = get_tree(entry->value.data);
        search->is_found = true;
    }
    return ASSAY_OK;
}

enum assay_err store_reader_table(struct store_reader *reader,
                                  enum store_reader_age age, const char *table,
                                  const struct store_reader_visitor *visitor,
                                  bool *is_whole_out)
{
    struct search search = {.name = table};
    const struct store_reader_visitor compare = {&search, compare_name};
    enum assay_err err =
        walk_tree(reader, &reader->tables[age], &compare, is_whole_out);

    *is_whole_out = false;
    return err == ASSAY_OK && search.is_found
               ? walk_tree(reader, &search.tree, visitor, is_whole_out)
               : err;
}

bool store_reader_is_doubtful(const struct store_reader *reader)
{
    return reader->is_doubtful;
}

/* Has a page in memory, which is often the one from before. */
static bool hold_page(struct store_reader *reader, uint64_t number)
{
    if (reader->held != number) {
        reader->held =
            read_page(reader, number, reader->page) ? number : UINT64_MAX;
    }
    return reader->held == number && number != UINT64_MAX;
}

enum assay_err store_reader_get(struct store_reader *reader,
                                const struct store_place *place,
                                struct store_reader_entry *entry_out)
{
    unsigned flags = 0;

    if (!hold_page(reader, place->page)) {
        return ASSAY_E_CORRUPT;
    }
    return take_node(reader, reader->page, place, entry_out, &flags)
               ? ASSAY_OK
               : ASSAY_E_CORRUPT;
}

/* Visits what may be a node, whatever its length is. */
static enum assay_err visit_any_node(struct store_reader *reader,
                                     struct store_place place,
                                     const struct store_reader_visitor *visitor)
{
    const uint8_t *node = reader->page + place.at;
    struct store_reader_entry entry;
    enum assay_err err = ASSAY_OK;

    if (store_reader_get(reader, &place, &entry) == ASSAY_OK) {
        err = visitor->visit(visitor->context, &entry);
        if ((get_flags(node, &place) & NODE_OVERFLOWS) == 0) {
            return err;
        }
        place.wrong_bit = STORE_READER_BITS - 1;
    }
    while (err == ASSAY_OK && place.wrong_bit < STORE_READER_BITS) {
        place.wrong_bit++;
        if (store_reader_get(reader, &place, &entry) == ASSAY_OK) {
            err = visitor->visit(visitor->context, &entry);
        }
    }
    return err;
}

/* Visits the nodes of a page without asking the page where they are: they begin
 * at even numbers. */
static enum assay_err visit_any(struct store_reader *reader, uint64_t number,
                                size_t key_len,
                                const struct store_reader_visitor *visitor)
{
    struct store_place place = {.page = number, .at = HEADER_SIZE};
    enum assay_err err = ASSAY_OK;

    for (; place.at + NODE_SIZE <= reader->page_size && err == ASSAY_OK;
         place.at += 2) {
        if (!hold_page(reader, number)) {
            return ASSAY_OK;
        }
        if (get_u16(reader->page + place.at + NODE_KEY_AT) == key_len) {
            err = visit_any_node(reader, place, visitor);
        }
    }
    return err;
}

enum assay_err store_reader_all(struct store_reader *reader, size_t key_len,
                                const struct store_reader_visitor *visitor)
{
    enum assay_err err = ASSAY_OK;

    for (uint64_t number = 0; number < reader->page_count && err == ASSAY_OK;
         number++) {
        err = visit_any(reader, number, key_len, visitor);
    }
    return err;
}

/* The second header is a page behind the first, whose length the headers say.
 * Where both say nonsense, the length is the usual one. */
static void find_page_size(struct store_reader *reader)
{
    uint8_t header[FILE_HEADER_SIZE];

    reader->page_size = PAGE_SIZE_MIN;
    for (uint32_t size = PAGE_SIZE_MIN; size <= PAGE_SIZE_MAX; size *= 2) {
        if ((read_at(reader, 0, header, sizeof(header)) &&
             get_u32(header + FILE_PAGE_SIZE_AT) == size) ||
            (read_at(reader, size, header, sizeof(header)) &&
             get_u32(header + FILE_PAGE_SIZE_AT) == size)) {
            reader->page_size = size;
            return;
        }
    }
}

/* Commits take the two headers by turns, so that their numbers differ by one;
 * damage shows where they don't. */
static enum assay_err read_headers(struct store_reader *reader)
{
    uint8_t headers[FILE_HEADERS][FILE_HEADER_SIZE];
    uint64_t commits[FILE_HEADERS];
    size_t newer;

    find_page_size(reader);
    for (size_t i = 0; i < FILE_HEADERS; i++) {
        if (!read_at(reader, i * reader->page_size, headers[i],
                     FILE_HEADER_SIZE)) {
            return ASSAY_E_CORRUPT;
        }
        commits[i] = get_u64(headers[i] + FILE_COMMIT_AT);
    }
    newer = commits[1] >= commits[0] ? 1 : 0;
    reader->is_doubtful = commits[newer] - commits[1 - newer] > 1;
    reader->tables[STORE_READER_NOW] = get_tree(headers[newer] + FILE_TREE_AT);
    reader->tables[STORE_READER_BEFORE] =
        get_tree(headers[1 - newer] + FILE_TREE_AT);
    return ASSAY_OK;
}

enum assay_err store_reader_open(int folder, const char *name,
                                 struct store_reader **reader_out)
{
    struct store_reader *reader = calloc(1, sizeof(*reader));
    struct stat status;
    enum assay_err err;

    if (reader == NULL) {
        return ASSAY_E_NOMEM;
    }
    reader->held = UINT64_MAX;
    reader->fd = -1;
    err = system_files_open(folder, name, &reader->fd, &status);
    if (err == ASSAY_OK) {
        err = read_headers(reader);
    }
    if (err != ASSAY_OK) {
        store_reader_close(reader);
        return err;
    }
    reader->page_count = (uint64_t)status.st_size / reader->page_size;
    *reader_out = reader;
    return ASSAY_OK;
}

void store_reader_close(struct store_reader *reader)
{
    if (reader != NULL) {
        system_files_close(reader->fd);
        free(reader);
    }
}
