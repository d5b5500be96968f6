/* SPDX-License-Identifier: Apache-2.0 */
#include "word_filter.h"

#include "../words/pairs.h"
#include "../words/words.h"

#include <limits.h>
#include <stdlib.h>

/* With 300,000 words in a part, one absent word in 25 passes. */
#define BUCKET_COUNT 4096
#define BUCKET_BITS 512
#define WORD_BITS 3

/* A row's id is its bucket and then its part. */
#define PARTS_MAX (UINT64_C(1) << 32)

struct search_word_bucket {
    uint8_t bits[BUCKET_BITS / CHAR_BIT];
};

static uint64_t hash_of(enum search_word_set set, struct assay_bytes word)
{
    return search_words_mix(set, word.data, word.len);
}

static void set_bits(struct search_word_bucket *bucket, uint64_t hash)
{
    hash /= BUCKET_COUNT;
    for (int i = 0; i < WORD_BITS; i++, hash /= BUCKET_BITS) {
        const size_t bit = hash % BUCKET_BITS;

        bucket->bits[bit / CHAR_BIT] |= (uint8_t)(1U << bit % CHAR_BIT);
    }
}

static bool has_all(const struct search_word_bucket *bucket,
                    const struct search_word_bucket *wanted)
{
    uint8_t missing = 0;

    for (size_t i = 0; i < sizeof(bucket->bits); i++) {
        missing |= wanted->bits[i] & (uint8_t)~bucket->bits[i];
    }
    return missing == 0;
}

static struct search_word_bucket read_bucket(struct search_statement *row)
{
    const struct assay_bytes bits = search_sql_bytes(row, 0);
    struct search_word_bucket bucket = {{0}};

    if (bits.len == sizeof(bucket.bits)) {
        memcpy(bucket.bits, bits.data, bits.len);
    } else {
        search_sql_damaged(row->sql);
    }
    return bucket;
}

static void add_bucket(struct search_sql *sql, uint64_t id,
                       const struct search_word_bucket *added)
{
    struct search_word_bucket bucket = {{0}};
    struct search_statement *row =
        SEARCH_SQL(sql, "SELECT bits FROM word_filters WHERE id = ?", id);

    while (search_sql_next(row)) {
        bucket = read_bucket(row);
    }
    if (has_all(&bucket, added)) {
        return;
    }
    for (size_t i = 0; i < sizeof(bucket.bits); i++) {
        bucket.bits[i] |= added->bits[i];
    }
    row = SEARCH_SQL(sql, "REPLACE INTO word_filters VALUES(?, ?)", id);
    search_sql_bind(row, 2,
                    (struct assay_bytes){bucket.bits, sizeof(bucket.bits)});
    (void)search_sql_next(row);
}

/* The tokens of addresses and of other forms begin with "_". */
static bool belongs_in(enum search_word_set set, struct assay_bytes token)
{
    if (token.len == 0) {
        return false;
    }
    return set == SEARCH_BESIDE_CLAIM ? token.data[0] != '_'
                                      : !search_pairs_is_pair(token);
}

void search_word_filter_add(struct search_sql *sql,
                            struct search_new_words *pending, uint64_t part,
                            enum search_word_set set, struct assay_bytes words)
{
    if (pending->buckets == NULL || pending->part != part) {
        search_word_filter_flush(sql, pending);
        pending->part = part;
        pending->buckets = calloc(BUCKET_COUNT, sizeof(*pending->buckets));
    }
    if (pending->buckets == NULL) {
        (void)search_sql_ok(sql, ASSAY_E_NOMEM);
        return;
    }
    for (size_t pos = 0; pos < words.len;) {
        struct assay_bytes word = {words.data + pos, words.len - pos};
        const uint8_t *space = memchr(word.data, ' ', word.len);

        if (space != NULL) {
            word.len = (size_t)(space - word.data);
        }
        if (belongs_in(set, word)) {
            const uint64_t hash = hash_of(set, word);

            set_bits(&pending->buckets[hash % BUCKET_COUNT], hash);
        }
        pos += word.len + 1;
    }
}

void search_word_filter_flush(struct search_sql *sql,
                              struct search_new_words *pending)
{
    static const struct search_word_bucket empty;

    for (uint64_t i = 0; pending->buckets != NULL && i < BUCKET_COUNT; i++) {
        if (memcmp(&pending->buckets[i], &empty, sizeof(empty)) != 0) {
            add_bucket(sql, i * PARTS_MAX + pending->part,
                       &pending->buckets[i]);
        }
    }
    free(pending->buckets);
    pending->buckets = NULL;
}

void search_word_filter_empty(struct search_sql *sql, uint64_t part)
{
    SEARCH_SQL_RUN(sql, "DELETE FROM word_filters WHERE id % ? = ?", PARTS_MAX,
                   part);
}

uint64_t search_word_filter_parts(struct search_sql *sql,
                                  enum search_word_set set,
                                  struct assay_bytes word)
{
    const uint64_t hash = hash_of(set, word);
    const uint64_t first = hash % BUCKET_COUNT * PARTS_MAX;
    struct search_statement *row = SEARCH_SQL(
        sql, "SELECT bits, id FROM word_filters WHERE id >= ? AND id < ?",
        first, first + PARTS_MAX);
    struct search_word_bucket wanted = {{0}};
    uint64_t parts = 0;

    set_bits(&wanted, hash);
    while (search_sql_next(row)) {
        const struct search_word_bucket bucket = read_bucket(row);

        if (has_all(&bucket, &wanted)) {
            parts |= SEARCH_PART_BIT(search_sql_number(row, 1) - first);
        }
    }
    return parts;
}
