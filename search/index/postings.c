/* SPDX-License-Identifier: Apache-2.0 */
#include "postings.h"

#include "system/array.h"

#define BLOCK_SIZE (UINT64_C(1) << SEARCH_BLOCK_BITS)
#define COUNT_MAX 4

/* What is pending is of one block: a term in the upper bits of a uint64_t, and
 * a posting in these lower ones. */
#define POSTING_BITS (8 * SEARCH_POSTING_SIZE)
#define PENDING_BYTES_MAX ((size_t)16 * 1024 * 1024)

static uint64_t at_most(uint64_t value, uint64_t max)
{
    return value < max ? value : max;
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

static void add_terms(struct search_index *index,
                      const struct search_terms *terms,
                      struct assay_buffer *pending)
{
    struct search_index_state *state = &index->state;
    const uint64_t place = (state->last_wording + 1) % BLOCK_SIZE;

    if (place == 0 || pending->len > PENDING_BYTES_MAX) {
        search_postings_flush(index, pending);
    }
    state->last_wording++;
    state->wording_count++;
    state->lengths[SEARCH_STEMS] += terms->lengths[SEARCH_STEMS];
    state->lengths[SEARCH_PIECES] += terms->lengths[SEARCH_PIECES];
    for (size_t i = 0; i < terms->count; i++) {
        const struct search_term *term = &terms->list[i];
        const uint64_t head =
            (at_most(term->count, COUNT_MAX) - 1) << SEARCH_BLOCK_BITS | place;
        const uint64_t length = terms->lengths[SEARCH_TERM_FAMILY(term->hash)];
        const uint64_t entry =
            term->hash << POSTING_BITS | head << 8 | at_most(length, UINT8_MAX);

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

static void prune_lists(struct search_sql *sql, uint64_t block,
                        const bool *is_live)
{
    struct assay_buffer kept = {0};
    /* SQLite allows a scan to change the row at which it stands. */
    struct search_statement *row = SEARCH_SQL(
        sql, "SELECT id, list FROM postings WHERE id >= ? AND id < ?",
        block << SEARCH_TERM_BITS, (block + 1) << SEARCH_TERM_BITS);

    while (search_sql_next(row)) {
        const struct assay_bytes list = search_sql_bytes(row, 1);

        kept.len = 0;
        for (size_t at = 0; at + SEARCH_POSTING_SIZE <= list.len;
             at += SEARCH_POSTING_SIZE) {
            if (is_live[search_posting_read(list.data + at).index]) {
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
    for (size_t i = 0; i < count;) {
        const uint64_t term = entries[i] >> POSTING_BITS;

        list.len = 0;
        assay_buffer_add(&list, search_postings_get(index, block, term));
        for (; i < count && entries[i] >> POSTING_BITS == term; i++) {
            const uint8_t posting[] = {(uint8_t)(entries[i] >> 16),
                                       (uint8_t)(entries[i] >> 8),
                                       (uint8_t)entries[i]};

            SYSTEM_ARRAY_ADD(&list, posting);
        }
        put_list(&index->sql, block << SEARCH_TERM_BITS | term, &list);
    }
    assay_buffer_clear(&list);
    assay_buffer_clear(pending);
}

void search_postings_prune(struct search_index *index)
{
    struct search_index_state *state = &index->state;

    state->wording_count = 0;
    memset(state->lengths, 0, sizeof(state->lengths));
    for (uint64_t first = 0; first <= state->last_wording;
         first += BLOCK_SIZE) {
        const uint64_t count_before = state->wording_count;
        bool is_live[BLOCK_SIZE] = {false};
        struct search_statement *row = SEARCH_SQL(
            &index->sql,
            "SELECT id, stems, pieces FROM wordings WHERE id >= ? AND id < ?",
            first, first + BLOCK_SIZE);

        while (search_sql_next(row)) {
            is_live[search_sql_number(row, 0) % BLOCK_SIZE] = true;
            state->wording_count++;
            state->lengths[SEARCH_STEMS] += search_sql_number(row, 1);
            state->lengths[SEARCH_PIECES] += search_sql_number(row, 2);
        }
        if (state->wording_count - count_before < BLOCK_SIZE) {
            prune_lists(&index->sql, first >> SEARCH_BLOCK_BITS, is_live);
        }
    }
}

struct assay_bytes search_postings_get(struct search_index *index,
                                       uint64_t block, uint64_t term)
{
    struct search_statement *row =
        SEARCH_SQL(&index->sql, "SELECT list FROM postings WHERE id = ?",
                   block << SEARCH_TERM_BITS | term);

    return search_sql_next(row) ? search_sql_bytes(row, 0) : assay_bytes_of("");
}

uint64_t search_postings_claim(struct search_index *index, uint64_t wording)
{
    return search_sql_value(SEARCH_SQL(
        &index->sql, "SELECT claim FROM wordings WHERE id = ?", wording));
}
