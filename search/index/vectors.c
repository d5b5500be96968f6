/* SPDX-License-Identifier: Apache-2.0 */
#include "vectors.h"

#include "system/array.h"

/* A row of signs has the claims of so many bits of LSNs. */
#define BLOCK_BITS 12

/* An entry has the rest of the LSN in two bytes, the language, and the signs.
 */
#define ENTRY_HEAD 3
#define SIGNS_LEN(count) (((count) + 7) / 8)

struct near {
    int32_t score;
    uint64_t claim; /* 0: none. */
};

struct scan {
    /* For each byte of signs: the sum of the question's numbers at its bits. */
    int16_t (*sums)[UINT8_MAX + 1];
    size_t signs_len;
    const struct search_sight *sight; /* NULL: all claims are taken. */
    struct near best[SEARCH_NEAREST]; /* The best first. */
    struct near by_language[SEARCH_LANGUAGE_MARKS];
};

static uint64_t claim_of(uint64_t block, const uint8_t *entry)
{
    return block << BLOCK_BITS | (uint64_t)entry[0] << 8 | entry[1];
}

static void remove_signs(struct search_sql *sql, uint64_t claim,
                         size_t entry_len)
{
    const uint64_t block = claim >> BLOCK_BITS;
    struct search_statement *row =
        SEARCH_SQL(sql, "SELECT list FROM signs WHERE block = ?", block);
    struct assay_buffer list = {0};

    while (search_sql_next(row)) {
        const struct assay_bytes old = search_sql_bytes(row, 0);

        for (size_t at = 0; at + entry_len <= old.len; at += entry_len) {
            if (claim_of(block, old.data + at) != claim) {
                assay_buffer_add(
                    &list, (struct assay_bytes){old.data + at, entry_len});
            }
        }
    }
    (void)search_sql_ok(sql, assay_buffer_err(&list));
    row = SEARCH_SQL(sql, "REPLACE INTO signs VALUES(?, ?)", block);
    search_sql_bind(row, 2, assay_buffer_bytes(&list));
    (void)search_sql_next(row);
    assay_buffer_clear(&list);
}

static void fill_sums(struct scan *scan, const struct search_vector *vector)
{
    for (size_t i = 0; i < vector->count; i++) {
        int16_t *sums = scan->sums[i / 8];
        const unsigned bit = 1U << (i % 8);

        for (unsigned lower = 0; lower < bit; lower++) {
            sums[bit | lower] = (int16_t)(sums[lower] + vector->values[i]);
        }
    }
}

static bool beats(struct near one, struct near other)
{
    return other.claim == 0 || one.score > other.score;
}

static void offer(struct scan *scan, struct near near, uint8_t language)
{
    size_t at = SEARCH_NEAREST;
    const bool leads_language = beats(near, scan->by_language[language]);

    if (!(leads_language || beats(near, scan->best[at - 1])) ||
        (scan->sight != NULL &&
         !scan->sight->sees(scan->sight->context, near.claim))) {
        return;
    }
    if (leads_language) {
        scan->by_language[language] = near;
    }
    while (at > 0 && beats(near, scan->best[at - 1])) {
        at--;
    }
    if (at < SEARCH_NEAREST) {
        memmove(&scan->best[at + 1], &scan->best[at],
                (SEARCH_NEAREST - 1 - at) * sizeof(near));
        scan->best[at] = near;
    }
}

static void scan_block(struct scan *scan, uint64_t block,
                       struct assay_bytes list)
{
    const size_t len = scan->signs_len;

    for (size_t at = 0; at + ENTRY_HEAD + len <= list.len;
         at += ENTRY_HEAD + len) {
        const uint8_t *entry = list.data + at;
        int32_t score = 0;

        for (size_t i = 0; i < len; i++) {
            score += scan->sums[i][entry[ENTRY_HEAD + i]];
        }
        offer(scan, (struct near){score, claim_of(block, entry)}, entry[2]);
    }
}

static size_t copy_claims(const struct near *list, size_t count, uint64_t *out)
{
    size_t copied = 0;

    for (size_t i = 0; i < count; i++) {
        if (list[i].claim != 0) {
            out[copied++] = list[i].claim;
        }
    }
    return copied;
}

static size_t scan_all(struct search_index *index,
                       const struct search_vector *vector,
                       const struct search_sight *sight,
                       uint64_t claims_out[SEARCH_NEAREST_MAX])
{
    struct scan scan = {.signs_len = SIGNS_LEN(vector->count), .sight = sight};

    scan.sums = calloc(scan.signs_len, sizeof(*scan.sums));
    if (scan.sums == NULL) {
        (void)search_sql_ok(&index->sql, ASSAY_E_NOMEM);
        return 0;
    }
    struct search_statement *row =
        search_sql_begin(&index->sql, "SELECT block, list FROM signs", NULL, 0);

    fill_sums(&scan, vector);
    while (search_sql_next(row)) {
        scan_block(&scan, search_sql_number(row, 0), search_sql_bytes(row, 1));
    }
    free(scan.sums);
    const size_t count = copy_claims(scan.best, SEARCH_NEAREST, claims_out);

    return count + copy_claims(scan.by_language, SEARCH_LANGUAGE_MARKS,
                               claims_out + count);
}

void search_vectors_note(struct search_index *index, uint64_t claim,
                         bool has_text)
{
    struct search_sql *sql = &index->sql;
    const size_t count = search_sql_value(SEARCH_SQL(
        sql, "SELECT length(vector) FROM vectors WHERE claim = ?", claim));

    if (has_text && count == 0) {
        SEARCH_SQL_RUN(sql, "INSERT OR IGNORE INTO unembedded VALUES(?)",
                       claim);
    } else if (!has_text && count == 0) {
        SEARCH_SQL_RUN(sql, "DELETE FROM unembedded WHERE claim = ?", claim);
    } else if (!has_text) {
        SEARCH_SQL_RUN(sql, "DELETE FROM vectors WHERE claim = ?", claim);
        remove_signs(sql, claim, ENTRY_HEAD + SIGNS_LEN(count));
    }
}

void search_vectors_put(struct search_index *index, uint64_t claim,
                        struct assay_bytes lang,
                        const struct search_vector *vector)
{
    struct search_sql *sql = &index->sql;
    const uint64_t rest = claim % (1U << BLOCK_BITS);
    uint8_t entry[ENTRY_HEAD + SIGNS_LEN(SEARCH_DIMENSIONS_MAX)] = {
        (uint8_t)(rest >> 8), (uint8_t)rest, search_vectors_language(lang)};
    const size_t len = ENTRY_HEAD + SIGNS_LEN(vector->count);

    if (search_sql_value(SEARCH_SQL(
            sql, "DELETE FROM unembedded WHERE claim = ? RETURNING 1",
            claim)) == 0) {
        return;
    }
    struct search_statement *put =
        SEARCH_SQL(sql, "INSERT INTO vectors VALUES(NULL, ?, ?)", claim);

    search_sql_bind(
        put, 2,
        (struct assay_bytes){(const uint8_t *)vector->values, vector->count});
    (void)search_sql_next(put);
    for (size_t i = 0; i < vector->count; i++) {
        entry[ENTRY_HEAD + i / 8] |=
            (uint8_t)((vector->values[i] > 0) << (i % 8));
    }
    put = SEARCH_SQL(sql,
                     "INSERT INTO signs VALUES(?, ?) ON CONFLICT DO UPDATE SET "
                     "list = CAST(list || excluded.list AS BLOB)",
                     claim >> BLOCK_BITS);
    search_sql_bind(put, 2, (struct assay_bytes){entry, len});
    (void)search_sql_next(put);
}

bool search_vectors_get(struct search_index *index, uint64_t claim,
                        struct search_vector *vector_out)
{
    struct search_statement *row = SEARCH_SQL(
        &index->sql, "SELECT vector FROM vectors WHERE claim = ?", claim);
    bool is_found = false;

    while (search_sql_next(row)) {
        is_found = search_vectors_read(search_sql_bytes(row, 0), vector_out);
    }
    return is_found;
}

void search_vectors_drop(struct search_index *index)
{
    search_sql_script(
        &index->sql,
        "INSERT OR IGNORE INTO unembedded SELECT claim FROM vectors;"
        "DELETE FROM vectors; DELETE FROM signs");
}

size_t search_vectors_nearest(struct search_index *index,
                              const struct search_vector *vector,
                              const struct search_sight *sight,
                              uint64_t claims_out[SEARCH_NEAREST_MAX])
{
    const size_t count = scan_all(index, vector, NULL, claims_out);

    /* Many claims lead for a while, so it is quicker to ask only about those
     * that stay. */
    for (size_t i = 0; i < count; i++) {
        if (!sight->sees(sight->context, claims_out[i])) {
            return scan_all(index, vector, sight, claims_out);
        }
    }
    return count;
}

uint8_t search_vectors_language(struct assay_bytes tag)
{
    /* These have a mark of their own. The others share the remaining marks. */
    static const char common[] =
        " af am ar az be bg bn bs ca cs da de el en es et eu fa fi fr gl gu ha "
        "he hi hr hu hy id ig is it ja ka kk km kn ko ku ky lo lt lv mk ml mn "
        "mr "
        "ms my ne nl no or pa pl ps pt ro ru si sk sl so sq sr sv sw ta te th "
        "tl "
        "tr uk ur uz vi yo zh ";
    const size_t count = sizeof(common) / 3;
    struct search_word first = {.end = 0};

    (void)search_word_next(tag, &first);
    const char *at = first.len == 2 ? strstr(common, first.folded) : NULL;

    return (uint8_t)(at != NULL ? (size_t)(at - common) / 3
                                : count + search_words_mix(0, first.folded,
                                                           first.len) %
                                              (SEARCH_LANGUAGE_MARKS - count));
}

bool search_vectors_read(struct assay_bytes bytes,
                         struct search_vector *vector_out)
{
    if (bytes.len == 0 || bytes.len > SEARCH_DIMENSIONS_MAX) {
        return false;
    }
    vector_out->count = bytes.len;
    memcpy(vector_out->values, bytes.data, bytes.len);
    return true;
}
