/* SPDX-License-Identifier: Apache-2.0 */
#include "postings.h"

#include "../words/array.h"

#define BLOCK_SIZE (UINT64_C(1) << STORE_BLOCK_BITS)
#define COUNT_MAX 4

/* What is pending is of one block: a term in the upper bits of a uint64_t, and
 * a posting in these lower ones. */
#define POSTING_BITS (8 * STORE_POSTING_SIZE)
#define PENDING_BYTES_MAX ((size_t)16 * 1024 * 1024)

static uint64_t at_most(uint64_t value, uint64_t max)
{
    return value < max ? value : max;
}

static void put_list(struct store_sql *sql, uint64_t id,
                     const struct assay_buffer *list)
{
    struct store_statement *put =
        STORE_SQL(sql, "REPLACE INTO postings VALUES(?, ?)", id);

    (void)store_sql_ok(sql, assay_buffer_err(list));
    if (list->len == 0) {
        STORE_SQL_RUN(sql, "DELETE FROM postings WHERE id = ?", id);
    } else {
        store_sql_bind(put, 2, assay_buffer_bytes(list));
        (void)store_sql_next(put);
    }
}

static void add_terms(struct store_catalog *catalog,
                      const struct store_terms *terms,
                      struct assay_buffer *pending)
{
    struct store_catalog_state *state = &catalog->state;
    const uint64_t index = (state->last_wording + 1) % BLOCK_SIZE;

    if (index == 0 || pending->len > PENDING_BYTES_MAX) {
        store_postings_flush(catalog, pending);
    }
    state->last_wording++;
    state->wording_count++;
    state->lengths[STORE_STEMS] += terms->lengths[STORE_STEMS];
    state->lengths[STORE_PIECES] += terms->lengths[STORE_PIECES];
    for (size_t i = 0; i < terms->count; i++) {
        const struct store_term *term = &terms->list[i];
        const uint64_t head =
            (at_most(term->count, COUNT_MAX) - 1) << STORE_BLOCK_BITS | index;
        const uint64_t length = terms->lengths[STORE_TERM_FAMILY(term->hash)];
        const uint64_t entry =
            term->hash << POSTING_BITS | head << 8 | at_most(length, UINT8_MAX);

        STORE_ARRAY_ADD(pending, entry);
    }
}

/* A radix sort by term: qsort would take a third of the time of indexing. */
static bool sort_pending(uint64_t *list, size_t count)
{
    enum { BITS = STORE_TERM_BITS / 4, BUCKETS = 1 << BITS };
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

static void prune_lists(struct store_sql *sql, uint64_t block,
                        const bool *is_live)
{
    struct assay_buffer kept = {0};
    /* SQLite allows a scan to change the row at which it stands. */
    struct store_statement *row =
        STORE_SQL(sql, "SELECT id, list FROM postings WHERE id >= ? AND id < ?",
                  block << STORE_TERM_BITS, (block + 1) << STORE_TERM_BITS);

    while (store_sql_next(row)) {
        const struct assay_bytes list = store_sql_bytes(row, 1);

        kept.len = 0;
        for (size_t at = 0; at + STORE_POSTING_SIZE <= list.len;
             at += STORE_POSTING_SIZE) {
            if (is_live[store_posting_read(list.data + at).index]) {
                assay_buffer_add(
                    &kept,
                    (struct assay_bytes){list.data + at, STORE_POSTING_SIZE});
            }
        }
        if (kept.len < list.len) {
            put_list(sql, store_sql_number(row, 0), &kept);
        }
    }
    assay_buffer_clear(&kept);
}

void store_postings_set(struct store_catalog *catalog, uint64_t claim,
                        const struct store_wording *wording,
                        struct assay_buffer *pending)
{
    struct store_sql *sql = &catalog->sql;
    const struct assay_bytes text = assay_buffer_bytes(&wording->text);
    const uint64_t hash = store_words_mix(0, text.data, text.len);
    struct store_terms terms = {.count = 0};

    if (!store_sql_ok(sql, assay_buffer_err(&wording->text)) ||
        store_sql_value(STORE_SQL(
            sql, "SELECT hash FROM wordings WHERE claim = ?", claim)) == hash) {
        return;
    }
    STORE_SQL_RUN(sql, "DELETE FROM wordings WHERE claim = ?", claim);
    store_terms_of(&terms, &catalog->stemmers, wording->languages, text);
    if (terms.count > 0) {
        add_terms(catalog, &terms, pending);
        catalog->state.languages |= wording->languages;
        STORE_SQL_RUN(sql, "INSERT INTO wordings VALUES(?, ?, ?, ?, ?)",
                      catalog->state.last_wording, claim, hash,
                      terms.lengths[STORE_STEMS], terms.lengths[STORE_PIECES]);
    }
    assay_buffer_clear_for(&terms.buffer, pending);
}

void store_postings_flush(struct store_catalog *catalog,
                          struct assay_buffer *pending)
{
    const uint64_t block = catalog->state.last_wording >> STORE_BLOCK_BITS;
    uint64_t *entries = store_array_items(pending);
    const size_t count = pending->len / sizeof(*entries);
    struct assay_buffer list = {0};

    (void)store_sql_ok(&catalog->sql, sort_pending(entries, count)
                                          ? assay_buffer_err(pending)
                                          : ASSAY_E_NOMEM);
    for (size_t i = 0; i < count;) {
        const uint64_t term = entries[i] >> POSTING_BITS;

        list.len = 0;
        assay_buffer_add(&list, store_postings_get(catalog, block, term));
        for (; i < count && entries[i] >> POSTING_BITS == term; i++) {
            const uint8_t posting[] = {(uint8_t)(entries[i] >> 16),
                                       (uint8_t)(entries[i] >> 8),
                                       (uint8_t)entries[i]};

            STORE_ARRAY_ADD(&list, posting);
        }
        put_list(&catalog->sql, block << STORE_TERM_BITS | term, &list);
    }
    assay_buffer_clear(&list);
    assay_buffer_clear(pending);
}

void store_postings_prune(struct store_catalog *catalog)
{
    struct store_catalog_state *state = &catalog->state;

    state->wording_count = 0;
    memset(state->lengths, 0, sizeof(state->lengths));
    for (uint64_t first = 0; first <= state->last_wording;
         first += BLOCK_SIZE) {
        const uint64_t count_before = state->wording_count;
        bool is_live[BLOCK_SIZE] = {false};
        struct store_statement *row = STORE_SQL(
            &catalog->sql,
            "SELECT id, stems, pieces FROM wordings WHERE id >= ? AND id < ?",
            first, first + BLOCK_SIZE);

        while (store_sql_next(row)) {
            is_live[store_sql_number(row, 0) % BLOCK_SIZE] = true;
            state->wording_count++;
            state->lengths[STORE_STEMS] += store_sql_number(row, 1);
            state->lengths[STORE_PIECES] += store_sql_number(row, 2);
        }
        if (state->wording_count - count_before < BLOCK_SIZE) {
            prune_lists(&catalog->sql, first >> STORE_BLOCK_BITS, is_live);
        }
    }
}

struct assay_bytes store_postings_get(struct store_catalog *catalog,
                                      uint64_t block, uint64_t term)
{
    struct store_statement *row =
        STORE_SQL(&catalog->sql, "SELECT list FROM postings WHERE id = ?",
                  block << STORE_TERM_BITS | term);

    return store_sql_next(row) ? store_sql_bytes(row, 0) : assay_bytes_of("");
}

uint64_t store_postings_claim(struct store_catalog *catalog, uint64_t wording)
{
    return store_sql_value(STORE_SQL(
        &catalog->sql, "SELECT claim FROM wordings WHERE id = ?", wording));
}
