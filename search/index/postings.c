/* SPDX-License-Identifier: Apache-2.0 */
#include "postings.h"

#include "system/array.h"

#include <sodium.h>

/* A list's id is its block's group, its term, and the block in the group. */
#define GROUP_BITS 4
#define GROUP_BLOCKS (UINT64_C(1) << GROUP_BITS)

/* What is pending is of one block: a term in the upper bits of a uint64_t, and
 * a posting in these lower ones. */
#define POSTING_BITS (8 * SEARCH_POSTING_SIZE)
#define PENDING_BYTES_MAX ((size_t)16 * 1024 * 1024)

/* For the number of postings in a list. */
#define COUNT_BITS (SEARCH_BLOCK_BITS + 1)

static uint64_t at_most(uint64_t value, uint64_t max)
{
    return value < max ? value : max;
}

static uint64_t id_of(uint64_t block, uint64_t term)
{
    return ((block >> GROUP_BITS) << SEARCH_TERM_BITS | term) << GROUP_BITS |
           block % GROUP_BLOCKS;
}

static uint64_t block_of(uint64_t id)
{
    return id >> (SEARCH_TERM_BITS + GROUP_BITS) << GROUP_BITS |
           id % GROUP_BLOCKS;
}

static struct assay_bytes get_list(struct search_sql *sql, uint64_t id)
{
    struct search_statement *row =
        SEARCH_SQL(sql, "SELECT list FROM postings WHERE id = ?", id);

    return search_sql_next(row) ? search_sql_bytes(row, 0) : assay_bytes_of("");
}

static void put_list(struct search_sql *sql, uint64_t id,
                     const struct assay_buffer *list)
{
    struct search_statement *put =
        SEARCH_SQL(sql, "REPLACE INTO postings VALUES(?, ?)", id);

    (void)search_sql_ok(sql, assay_buffer_err(list));
    if (list->len == 0) {
        SEARCH_SQL_RUN(sql, "DELETE FROM postings WHERE id = ?", id);
    } else {
        search_sql_bind(put, 2, assay_buffer_bytes(list));
        (void)search_sql_next(put);
    }
}

/* A counter would repeat itself in an index that is made again. */
static void renew_version(struct search_index_state *state)
{
    randombytes_buf(&state->postings_version, sizeof(state->postings_version));
}

static void add_terms(struct search_index *index,
                      const struct search_terms *terms,
                      struct assay_buffer *pending)
{
    struct search_index_state *state = &index->state;
    const uint64_t place = (state->last_wording + 1) % SEARCH_BLOCK_SIZE;

    if (place == 0 || pending->len > PENDING_BYTES_MAX) {
        search_postings_flush(index, pending);
    }
    state->last_wording++;
    state->wording_count++;
    state->lengths[SEARCH_STEMS] += terms->lengths[SEARCH_STEMS];
    state->lengths[SEARCH_PIECES] += terms->lengths[SEARCH_PIECES];
    for (size_t i = 0; i < terms->count; i++) {
        const struct search_term *term = &terms->list[i];
        const uint64_t length = terms->lengths[SEARCH_TERM_FAMILY(term->hash)];
        const uint64_t shape =
            SEARCH_POSTING_SHAPE(at_most(term->count, SEARCH_POSTING_COUNTS),
                                 at_most(length, SEARCH_POSTING_LENGTHS - 1));
        const uint64_t entry =
            term->hash << POSTING_BITS | shape << SEARCH_BLOCK_BITS | place;

        SYSTEM_ARRAY_ADD(pending, entry);
    }
}

/* A radix sort by term: qsort would take a third of the time of indexing. */
static bool sort_pending(uint64_t *list, size_t count)
{
    enum { BITS = SEARCH_TERM_BITS / 4, BUCKETS = 1 << BITS };
    uint64_t *spare = calloc(count + 1, sizeof(*spare));

    if (spare == NULL) {
        return false;
    }
    for (int shift = POSTING_BITS; shift < 64 && count > 0; shift += BITS) {
        size_t starts[BUCKETS + 1] = {0};

        for (size_t i = 0; i < count; i++) {
            starts[(list[i] >> shift) % BUCKETS + 1]++;
        }
        for (size_t i = 1; i < BUCKETS; i++) {
            starts[i] += starts[i - 1];
        }
        for (size_t i = 0; i < count; i++) {
            spare[starts[(list[i] >> shift) % BUCKETS]++] = list[i];
        }
        memcpy(list, spare, count * sizeof(*list));
    }
    free(spare);
    return true;
}

static void prune_lists(struct search_sql *sql, uint64_t last_wording,
                        const bool *is_live)
{
    struct assay_buffer kept = {0};
    /* SQLite allows a scan to change the row at which it stands. */
    struct search_statement *row =
        search_sql_begin(sql, "SELECT id, list FROM postings", NULL, 0);

    while (search_sql_next(row)) {
        const struct assay_bytes list = search_sql_bytes(row, 1);
        const uint64_t first = block_of(search_sql_number(row, 0))
                               << SEARCH_BLOCK_BITS;

        kept.len = 0;
        for (size_t at = 0; at + SEARCH_POSTING_SIZE <= list.len;
             at += SEARCH_POSTING_SIZE) {
            const uint64_t wording =
                first + search_posting_read(list.data + at).index;

            if (wording <= last_wording && is_live[wording]) {
                assay_buffer_add(
                    &kept,
                    (struct assay_bytes){list.data + at, SEARCH_POSTING_SIZE});
            }
        }
        if (kept.len < list.len) {
            put_list(sql, search_sql_number(row, 0), &kept);
        }
    }
    assay_buffer_clear(&kept);
}

void search_postings_set(struct search_index *index, uint64_t claim,
                         const struct search_wording *wording,
                         struct assay_buffer *pending)
{
    struct search_sql *sql = &index->sql;
    const struct assay_bytes text = assay_buffer_bytes(&wording->text);
    const uint64_t hash = search_words_mix(0, text.data, text.len);
    struct search_terms terms = {.count = 0};

    if (!search_sql_ok(sql, assay_buffer_err(&wording->text)) ||
        search_sql_value(SEARCH_SQL(
            sql, "SELECT hash FROM wordings WHERE claim = ?", claim)) == hash) {
        return;
    }
    SEARCH_SQL_RUN(sql, "DELETE FROM wordings WHERE claim = ?", claim);
    search_terms_of(&terms, &index->stemmers, wording->languages, text);
    if (terms.count > 0) {
        add_terms(index, &terms, pending);
        index->state.languages |= wording->languages;
        SEARCH_SQL_RUN(sql, "INSERT INTO wordings VALUES(?, ?, ?, ?, ?)",
                       index->state.last_wording, claim, hash,
                       terms.lengths[SEARCH_STEMS],
                       terms.lengths[SEARCH_PIECES]);
    }
    assay_buffer_clear_for(&terms.buffer, pending);
}

void search_postings_flush(struct search_index *index,
                           struct assay_buffer *pending)
{
    const uint64_t block = index->state.last_wording >> SEARCH_BLOCK_BITS;
    uint64_t *entries = system_array_items(pending);
    const size_t count = pending->len / sizeof(*entries);
    struct assay_buffer list = {0};

    (void)search_sql_ok(&index->sql, sort_pending(entries, count)
                                         ? assay_buffer_err(pending)
                                         : ASSAY_E_NOMEM);
    if (count > 0) {
        renew_version(&index->state);
    }
    for (size_t i = 0; i < count;) {
        const uint64_t term = entries[i] >> POSTING_BITS;

        list.len = 0;
        assay_buffer_add(&list, get_list(&index->sql, id_of(block, term)));
        for (; i < count && entries[i] >> POSTING_BITS == term; i++) {
            const uint8_t posting[] = {(uint8_t)entries[i],
                                       (uint8_t)(entries[i] >> 8),
                                       (uint8_t)(entries[i] >> 16)};

            SYSTEM_ARRAY_ADD(&list, posting);
        }
        put_list(&index->sql, id_of(block, term), &list);
    }
    assay_buffer_clear(&list);
    assay_buffer_clear(pending);
}

void search_postings_prune(struct search_index *index)
{
    struct search_index_state *state = &index->state;
    bool *is_live = calloc(state->last_wording + 1, sizeof(*is_live));

    if (is_live == NULL) {
        (void)search_sql_ok(&index->sql, ASSAY_E_NOMEM);
        return;
    }
    struct search_statement *row = SEARCH_SQL(
        &index->sql,
        "SELECT id, stems, pieces FROM wordings WHERE id BETWEEN 0 AND ?",
        state->last_wording);

    renew_version(state);
    state->wording_count = 0;
    memset(state->lengths, 0, sizeof(state->lengths));
    while (search_sql_next(row)) {
        is_live[search_sql_number(row, 0)] = true;
        state->wording_count++;
        state->lengths[SEARCH_STEMS] += search_sql_number(row, 1);
        state->lengths[SEARCH_PIECES] += search_sql_number(row, 2);
    }
    prune_lists(&index->sql, state->last_wording, is_live);
    free(is_live);
}

bool search_lists_next(struct search_lists *lists)
{
    const uint64_t last = lists->index->state.last_wording >> SEARCH_BLOCK_BITS;

    while (lists->rows == NULL || !search_sql_next(lists->rows)) {
        const uint64_t block = lists->next_group++ << GROUP_BITS;

        if (block > last) {
            return false;
        }
        lists->rows = SEARCH_SQL(
            &lists->index->sql,
            "SELECT id, list FROM postings WHERE id BETWEEN ? AND ?",
            id_of(block, lists->term),
            id_of(at_most(block + GROUP_BLOCKS - 1, last), lists->term));
    }
    lists->block = block_of(search_sql_number(lists->rows, 0));
    lists->list = search_sql_bytes(lists->rows, 1);
    if (lists->block > last) {
        search_sql_damaged(&lists->index->sql);
    }
    return lists->block <= last;
}

static uint64_t *size_entry(struct search_index *index, uint64_t term)
{
    struct search_list_sizes *sizes = &index->list_sizes;
    const size_t slot_count = sizeof(sizes->entries) / sizeof(*sizes->entries);
    const uint64_t pruned_count =
        index->state.last_wording - index->state.wording_count;

    if (sizes->pruned_count != pruned_count) {
        memset(sizes->entries, 0, sizeof(sizes->entries));
        sizes->pruned_count = pruned_count;
    }
    return &sizes->entries[term / SEARCH_FAMILIES % slot_count];
}

void search_postings_remember(struct search_index *index, uint64_t term,
                              size_t count)
{
    *size_entry(index, term) =
        term << COUNT_BITS | at_most(count, SEARCH_BLOCK_SIZE);
}

size_t search_postings_recall(struct search_index *index, uint64_t term)
{
    const uint64_t entry = *size_entry(index, term);

    return entry >> COUNT_BITS == term ? entry % (1U << COUNT_BITS) : 0;
}

uint64_t search_postings_claim(struct search_index *index, uint64_t wording)
{
    return search_sql_value(SEARCH_SQL(
        &index->sql, "SELECT claim FROM wordings WHERE id = ?", wording));
}
