/* SPDX-License-Identifier: Apache-2.0 */
#include "listings.h"

#include "store/inputs.h"
#include "system/array.h"

#define DAY_S 86400

/* An input is a list's keys with the same first bits; the last are hours. */
#define SPAN_BITS_MIN 14
#define SPAN_BITS_MAX 32

/* Some thousand claims. With more, the whole index counts as changed. */
#define CHANGES_BYTES_MAX ((size_t)8 << 20)

/* Some tens of thousands of claims. */
#define PENDING_BYTES_MAX ((size_t)16 << 20)

/* Beginning and ending a statement costs about as much as inserting a row. */
#define ROWS_AT_ONCE 16
#define FOUR_TIMES(text) text "," text "," text "," text

/* Of the table "lists". */
struct row {
    struct search_listing listing;
    uint64_t claim;
};

static int compare(const void *left, const void *right)
{
    const struct search_listing *a = left;
    const struct search_listing *b = right;

    if (a->facet != b->facet) {
        return system_array_order(a->facet, b->facet);
    }
    return a->key != b->key ? system_array_order(a->key, b->key)
                            : system_array_order(a->tie, b->tie);
}

static void count_speaker(struct search_index *index, uint32_t hash,
                          bool is_added)
{
    const uint64_t one = UINT64_C(1) << 32;
    const uint64_t key = search_listings_speaker(index, hash);

    if (is_added || key >= 2 * one) {
        SEARCH_SQL_RUN(&index->sql, "REPLACE INTO speakers VALUES(?, ?)", hash,
                       is_added ? key + one : key - one);
    } else {
        SEARCH_SQL_RUN(&index->sql, "DELETE FROM speakers WHERE id = ?", hash);
    }
}

/* Makes the listings of one array that another lacks pending; without pending,
 * removes them. */
static bool change(struct search_index *index, uint64_t claim,
                   const struct assay_buffer *these,
                   const struct assay_buffer *except,
                   struct assay_buffer *pending)
{
    const struct search_listing *list = system_array_items(these);
    bool has_standing = false;

    for (size_t i = 0; i < these->len / sizeof(*list); i++) {
        const uint32_t facet = list[i].facet;
        const struct row row = {list[i], claim};

        if (system_array_has(except, &list[i], sizeof(*list), compare)) {
            continue;
        }
        if (pending != NULL) {
            SYSTEM_ARRAY_ADD(pending, row);
        } else {
            SEARCH_SQL_RUN(&index->sql,
                           "DELETE FROM lists WHERE (facet, key, tie, claim) = "
                           "(?, ?, ?, ?)",
                           facet, list[i].key, list[i].tie, claim);
        }
        if (facet == SEARCH_FACET_BY_SPEAKER && list[i].key != 0) {
            count_speaker(index, list[i].key, pending != NULL);
        }
        has_standing |=
            facet >= SEARCH_FACET_CHECKED && facet <= SEARCH_FACET_DIFFERING;
    }
    return has_standing;
}

uint32_t search_facet_of(enum search_facet facet, struct assay_bytes value)
{
    struct search_word first = {.end = 0};

    if (facet == SEARCH_FACET_LANG && search_word_next(value, &first)) {
        value.len = first.end;
    }
    const uint64_t hash = facet == SEARCH_FACET_TEAM
                              ? search_words_mix(facet, value.data, value.len)
                              : search_words_hash(facet, value);
    /* Above the fixed numbers, and within four bytes for SQLite. */
    return ((uint32_t)hash & INT32_MAX) | UINT32_C(1) << 30;
}

uint32_t search_listing_date(struct store_view *view,
                             const struct store_row *row,
                             struct store_date date)
{
    uint64_t arrived_s = row->received_s;
    struct store_row by;

    if (date.time_s > arrived_s + DAY_S &&
        store_view_by_id(view, &date.by, &by) == ASSAY_OK) {
        arrived_s = by.received_s;
    }
    const uint64_t date_s =
        date.time_s > arrived_s + DAY_S ? arrived_s : date.time_s;
    return date_s > UINT32_MAX ? UINT32_MAX : (uint32_t)date_s;
}

bool search_listing_spreads(uint64_t relation)
{
    return relation == ASSAY_REL_SAME_AS || relation == ASSAY_REL_REPEATS ||
           relation == ASSAY_REL_TRANSLATION_OF;
}

size_t search_listings_get(struct search_index *index, uint64_t claim,
                           struct assay_buffer *listings)
{
    struct search_statement *row = SEARCH_SQL(
        &index->sql, "SELECT listings FROM claims WHERE lsn = ?", claim);

    listings->len = 0;
    while (search_sql_next(row)) {
        assay_buffer_add(listings, search_sql_bytes(row, 0));
    }
    (void)search_sql_ok(&index->sql, assay_buffer_err(listings));
    return listings->len / sizeof(struct search_listing);
}

bool search_listings_set(struct search_index *index, uint64_t claim,
                         struct assay_buffer *listings, uint64_t last_lsn,
                         struct assay_buffer *pending)
{
    struct assay_buffer old = {0};
    bool has_standing = false;

    (void)search_sql_ok(&index->sql, assay_buffer_err(listings));
    (void)system_array_unique(listings, sizeof(struct search_listing), compare);
    (void)search_listings_get(index, claim, &old);
    if (!assay_bytes_equal(assay_buffer_bytes(&old),
                           assay_buffer_bytes(listings))) {
        struct search_statement *put =
            SEARCH_SQL(&index->sql, "REPLACE INTO claims VALUES(?1, ?3, ?2)",
                       claim, last_lsn);

        search_sql_bind(put, 3, assay_buffer_bytes(listings));
        (void)search_sql_next(put);
        (void)change(index, claim, &old, listings, NULL);
        has_standing = change(index, claim, listings, &old, pending);
    }
    assay_buffer_clear(&old);
    if (pending->len > PENDING_BYTES_MAX) {
        search_listings_flush(index, pending);
    }
    return has_standing;
}

/* Inserts the first rows. If there are too few, the last is repeated. */
static void insert(struct search_sql *sql, const struct row *rows, size_t count)
{
    uint64_t numbers[4 * ROWS_AT_ONCE];
    size_t at = 0;

    for (size_t i = 0; i < ROWS_AT_ONCE; i++) {
        const struct row *row = &rows[i < count ? i : count - 1];

        numbers[at++] = row->listing.facet;
        numbers[at++] = row->listing.key;
        numbers[at++] = row->listing.tie;
        numbers[at++] = row->claim;
    }
    (void)search_sql_next(
        search_sql_begin(sql,
                         "INSERT OR IGNORE INTO lists VALUES" FOUR_TIMES(
                             FOUR_TIMES("(?, ?, ?, ?)")),
                         numbers, at));
}

/* In the table's order, each of its pages is read and written only once. */
void search_listings_flush(struct search_index *index,
                           struct assay_buffer *pending)
{
    struct row *rows = system_array_items(pending);
    const size_t count = pending->len / sizeof(*rows);

    if (search_sql_ok(&index->sql, assay_buffer_err(pending)) && count > 0) {
        qsort(rows, count, sizeof(*rows), compare);
    }
    for (size_t i = 0; i < count; i += ROWS_AT_ONCE) {
        insert(&index->sql, rows + i, count - i);
    }
    assay_buffer_clear(pending);
}

static uint32_t span_input(uint32_t facet, unsigned bits, uint64_t number)
{
    return store_input_of_key(
        (uint64_t)facet << 32 | bits << 16,
        (struct assay_bytes){(const uint8_t *)&number, sizeof(number)});
}

void search_listings_note(uint32_t facet, uint64_t low, uint64_t high)
{
    uint64_t first = low >> SPAN_BITS_MIN;
    uint64_t end =
        ((high < UINT32_MAX ? high : UINT32_MAX) >> SPAN_BITS_MIN) + 1;

    for (unsigned bits = SPAN_BITS_MIN; first < end; bits++) {
        if (first % 2 == 1) {
            store_inputs_note(span_input(facet, bits, first++));
        }
        if (end % 2 == 1) {
            store_inputs_note(span_input(facet, bits, --end));
        }
        first /= 2;
        end /= 2;
    }
}

void search_listings_changes(struct search_index *index, uint64_t lsn,
                             struct assay_buffer *inputs)
{
    struct search_statement *rows = SEARCH_SQL(
        &index->sql, "SELECT listings FROM claims WHERE changed >= ?", lsn);
    struct search_listing listing;

    while (search_sql_next(rows)) {
        const struct assay_bytes all = search_sql_bytes(rows, 0);

        if (inputs->len > CHANGES_BYTES_MAX) {
            const uint32_t input = STORE_INPUT_INDEX;

            SYSTEM_ARRAY_ADD(inputs, input);
            break;
        }
        for (size_t at = 0; at + sizeof(listing) <= all.len;
             at += sizeof(listing)) {
            memcpy(&listing, all.data + at, sizeof(listing));
            for (unsigned bits = SPAN_BITS_MIN; bits <= SPAN_BITS_MAX; bits++) {
                const uint32_t input = span_input(
                    listing.facet, bits, (uint64_t)listing.key >> bits);

                SYSTEM_ARRAY_ADD(inputs, input);
            }
        }
    }
    (void)search_sql_ok(&index->sql, assay_buffer_err(inputs));
}

uint64_t search_listings_speaker(struct search_index *index, uint32_t hash)
{
    return hash |
           search_sql_value(SEARCH_SQL(
               &index->sql, "SELECT key FROM speakers WHERE id = ?", hash));
}
