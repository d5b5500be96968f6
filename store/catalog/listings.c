/* SPDX-License-Identifier: Apache-2.0 */
#include "listings.h"

#include "../words/array.h"
#include "protocol/date.h"

#define DAY_S 86400

static int compare(const void *left, const void *right)
{
    const struct store_listing *a = left;
    const struct store_listing *b = right;

    if (a->facet != b->facet) {
        return store_array_order(a->facet, b->facet);
    }
    return a->key != b->key ? store_array_order(a->key, b->key)
                            : store_array_order(a->tie, b->tie);
}

static void count_speaker(struct store_catalog *catalog, uint32_t hash,
                          bool is_added)
{
    const uint64_t one = UINT64_C(1) << 32;
    const uint64_t key = store_listings_speaker(catalog, hash);

    if (is_added || key >= 2 * one) {
        STORE_SQL_RUN(&catalog->sql, "REPLACE INTO speakers VALUES(?, ?)", hash,
                      is_added ? key + one : key - one);
    } else {
        STORE_SQL_RUN(&catalog->sql, "DELETE FROM speakers WHERE id = ?", hash);
    }
}

/* Adds or removes the listings of one array that another lacks. */
static bool change(struct store_catalog *catalog, uint64_t claim,
                   const struct assay_buffer *these,
                   const struct assay_buffer *except, bool is_added)
{
    const char *text =
        is_added
            ? "INSERT OR IGNORE INTO lists VALUES(?, ?, ?, ?)"
            : "DELETE FROM lists WHERE (facet, key, tie, claim) = (?, ?, ?, ?)";
    const struct store_listing *list = store_array_items(these);
    bool has_standing = false;

    for (size_t i = 0; i < these->len / sizeof(*list); i++) {
        const uint32_t facet = list[i].facet;

        if (except->len > 0 &&
            bsearch(&list[i], except->data, except->len / sizeof(*list),
                    sizeof(*list), compare) != NULL) {
            continue;
        }
        STORE_SQL_RUN(&catalog->sql, text, facet, list[i].key, list[i].tie,
                      claim);
        if (facet == STORE_FACET_BY_SPEAKER && list[i].key != 0) {
            count_speaker(catalog, list[i].key, is_added);
        }
        has_standing |=
            facet >= STORE_FACET_CHECKED && facet <= STORE_FACET_DIFFERING;
    }
    return has_standing;
}

uint32_t store_facet_of(enum store_facet facet, struct assay_bytes value)
{
    struct store_word first = {.end = 0};

    if (facet == STORE_FACET_LANG && store_word_next(value, &first)) {
        value.len = first.end;
    }
    const uint64_t hash = facet == STORE_FACET_TEAM
                              ? store_words_mix(facet, value.data, value.len)
                              : store_words_hash(facet, value);
    /* Above the fixed numbers, and within four bytes for SQLite. */
    return ((uint32_t)hash & INT32_MAX) | UINT32_C(1) << 30;
}

uint32_t store_listing_date(const struct store_row *row,
                            struct assay_bytes stated)
{
    uint64_t date_s = stated.len > 0 ? assay_date_seconds(stated)
                                     : row->record.payload.time_s;

    if (date_s > row->received_s + DAY_S) {
        date_s = row->received_s;
    }
    return date_s > UINT32_MAX ? UINT32_MAX : (uint32_t)date_s;
}

bool store_listing_spreads(uint64_t relation)
{
    return relation == ASSAY_REL_SAME_AS || relation == ASSAY_REL_REPEATS ||
           relation == ASSAY_REL_TRANSLATION_OF;
}

size_t store_listings_get(struct store_catalog *catalog, uint64_t claim,
                          struct assay_buffer *listings)
{
    struct store_statement *row = STORE_SQL(
        &catalog->sql, "SELECT listings FROM claims WHERE lsn = ?", claim);

    listings->len = 0;
    while (store_sql_next(row)) {
        assay_buffer_add(listings, store_sql_bytes(row, 0));
    }
    (void)store_sql_ok(&catalog->sql, assay_buffer_err(listings));
    return listings->len / sizeof(struct store_listing);
}

bool store_listings_set(struct store_catalog *catalog, uint64_t claim,
                        struct assay_buffer *listings)
{
    struct assay_buffer old = {0};
    bool has_standing = false;

    (void)store_sql_ok(&catalog->sql, assay_buffer_err(listings));
    (void)store_array_unique(listings, sizeof(struct store_listing), compare);
    (void)store_listings_get(catalog, claim, &old);
    if (!assay_bytes_equal(assay_buffer_bytes(&old),
                           assay_buffer_bytes(listings))) {
        struct store_statement *put =
            STORE_SQL(&catalog->sql, "REPLACE INTO claims VALUES(?, ?)", claim);

        store_sql_bind(put, 2, assay_buffer_bytes(listings));
        (void)store_sql_next(put);
        (void)change(catalog, claim, &old, listings, false);
        has_standing = change(catalog, claim, listings, &old, true);
    }
    assay_buffer_clear(&old);
    return has_standing;
}

uint64_t store_listings_speaker(struct store_catalog *catalog, uint32_t hash)
{
    return hash |
           store_sql_value(STORE_SQL(
               &catalog->sql, "SELECT key FROM speakers WHERE id = ?", hash));
}
