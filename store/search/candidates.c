/* SPDX-License-Identifier: Apache-2.0 */
#include "candidates.h"

#include "../catalog/listings.h"
#include "../catalog/texts.h"
#include "../words/array.h"

/* Up to this many matches are sorted in memory. With more, a list soon comes to
 * enough of them. */
#define FEW_MATCHES 8192

/* Rows that are counted of each list, to find the shortest. */
#define COUNTED_MAX 2048

#define LSN_END STORE_TEXT_ID(1, 0)

static struct store_sql *sql_of(const struct store_candidates *walk)
{
    return &walk->judge->sieve.catalog->sql;
}

static bool visit(const struct store_candidates *walk,
                  struct store_candidate candidate)
{
    return store_position_compare(&candidate.position, &walk->after) >= 0 ||
           walk->visit(walk->context, &candidate);
}

/* Rows from one number to below another that fit an expression, which is
 * cleared. */
static struct store_statement *select_texts(struct store_sql *sql,
                                            struct assay_buffer *expression,
                                            uint64_t first, uint64_t end)
{
    struct store_statement *rows =
        STORE_SQL(sql,
                  "SELECT rowid FROM texts WHERE texts MATCH ?3 AND rowid >= "
                  "?1 AND rowid < ?2 ORDER BY rowid DESC",
                  first, end);

    (void)store_sql_ok(sql, assay_buffer_err(expression));
    store_sql_bind(rows, 3, assay_buffer_bytes(expression));
    assay_buffer_clear(expression);
    return rows;
}

static bool walk_ranks(const struct store_candidates *walk,
                       enum store_match match, enum store_rank low,
                       enum store_rank high)
{
    const struct store_position after = walk->after;
    struct assay_buffer expression = {0};
    uint64_t end = STORE_TEXT_ID(high + 1, 0);

    if (after.key < STORE_MATCH_KEY(match, low)) {
        return true;
    }
    if (after.key <= STORE_MATCH_KEY(match, high)) {
        end = STORE_TEXT_ID(after.key - STORE_MATCH_KEY(match, 0), after.tie);
    }
    store_pattern_express(&walk->judge->pattern, match, low >= STORE_RANK_CLAIM,
                          &expression);
    struct store_statement *rows =
        select_texts(sql_of(walk), &expression, STORE_TEXT_ID(low, 0), end);
    while (store_sql_next(rows)) {
        const uint64_t id = store_sql_number(rows, 0);
        const uint64_t lsn = STORE_TEXT_LSN(id);

        if (!visit(walk, (struct store_candidate){
                             {STORE_MATCH_KEY(match, STORE_TEXT_RANK(id)), lsn},
                             lsn})) {
            return false;
        }
    }
    return true;
}

static void walk_words(const struct store_candidates *walk)
{
    const struct store_judge *judge = walk->judge;
    enum store_match match = judge->pattern.whole.word_count > 0
                                 ? STORE_MATCH_WHOLE
                                 : STORE_MATCH_CLAIM;

    for (; match != STORE_MATCH_NONE; match--) {
        if (!walk_ranks(walk, match, STORE_RANK_CLAIM, STORE_RANK_MAX)) {
            return;
        }
    }
    (void)walk_ranks(walk, STORE_MATCH_RECORD,
                     judge->sieve.query->with_pages ? STORE_RANK_PAGE
                                                    : STORE_RANK_NOTE,
                     STORE_RANK_VERDICT);
}

/* Whether the query's other lists by date have a position, too. They are read
 * near the same date, which is much quicker than reading the claim. */
static bool is_in_other_lists(const struct store_candidates *walk,
                              uint32_t facet, struct store_position position)
{
    const struct store_sieve *sieve = &walk->judge->sieve;

    for (size_t i = 0;
         i < sieve->facet_count && walk->judge->sort == STORE_SORT_NEWEST;
         i++) {
        if (sieve->facets[i] != facet &&
            store_sql_value(STORE_SQL(
                sql_of(walk),
                "SELECT 1 FROM lists WHERE facet = ? AND key = ? AND tie = ?",
                sieve->facets[i], position.key, position.tie)) == 0) {
            return false;
        }
    }
    return true;
}

/* Walks a list from below a position down to a key. shift is added to its keys.
 */
static bool walk_list(const struct store_candidates *walk, uint32_t facet,
                      struct store_position end, uint64_t low, uint64_t shift)
{
    struct store_statement *rows =
        STORE_SQL(sql_of(walk),
                  "SELECT key, tie, claim FROM lists WHERE facet = ? AND (key, "
                  "tie) < (?, ?) ORDER BY key DESC, tie DESC",
                  facet, end.key, end.tie);

    while (store_sql_next(rows) && store_sql_number(rows, 0) >= low) {
        const struct store_position position = {
            shift + store_sql_number(rows, 0), store_sql_number(rows, 1)};
        const uint64_t lsn = is_in_other_lists(walk, facet, position)
                                 ? store_sql_number(rows, 2)
                                 : 0;

        if (!visit(walk, (struct store_candidate){position, lsn})) {
            return false;
        }
    }
    return true;
}

static void walk_speakers(const struct store_candidates *walk)
{
    struct store_statement *rows =
        STORE_SQL(sql_of(walk),
                  "SELECT key FROM speakers WHERE key <= ? ORDER BY key DESC",
                  walk->after.key);

    for (bool goes_on = true; goes_on;) {
        const uint64_t key =
            store_sql_next(rows) ? store_sql_number(rows, 0) : 0;
        const struct store_position end = {
            (uint32_t)key, key == walk->after.key ? walk->after.tie : LSN_END};

        goes_on = walk_list(walk, STORE_FACET_BY_SPEAKER, end, end.key,
                            key - end.key) &&
                  key != 0;
    }
}

/* The shortest list that has all hits; is_short_out: below COUNTED_MAX. */
static uint32_t shortest_list(const struct store_candidates *walk,
                              bool *is_short_out)
{
    const struct store_sieve *sieve = &walk->judge->sieve;
    uint32_t best = sieve->facet_count > 0 ? sieve->facets[0] : STORE_FACET_ALL;
    uint64_t least = COUNTED_MAX;

    for (size_t i = 0; i < sieve->facet_count; i++) {
        const uint64_t count =
            store_sql_value(STORE_SQL(sql_of(walk),
                                      "SELECT count(*) FROM (SELECT 1 FROM "
                                      "lists WHERE facet = ? LIMIT ?)",
                                      sieve->facets[i], least));

        if (count < least) {
            least = count;
            best = sieve->facets[i];
        }
    }
    *is_short_out = least < COUNTED_MAX;
    return best;
}

/* Adds the positions that a claim can have. */
static void add_positions(struct store_judge *judge, uint64_t claim,
                          struct assay_buffer *candidates)
{
    static const uint32_t facets[] = {
        [STORE_SORT_NEWEST] = STORE_FACET_ALL,
        [STORE_SORT_SPREAD] = STORE_FACET_BY_SPREAD,
        [STORE_SORT_SPEAKER] = STORE_FACET_BY_SPEAKER};
    struct store_catalog *catalog = judge->sieve.catalog;
    struct assay_buffer listings = {0};

    if (judge->sort == STORE_SORT_BEST) {
        for (uint64_t key = 0; key <= STORE_ADDRESS_KEY(STORE_FIELD_APPEARANCE);
             key++) {
            const struct store_candidate candidate = {{key, claim}, claim};

            STORE_ARRAY_ADD(candidates, candidate);
        }
        return;
    }
    const size_t count = store_listings_get(catalog, claim, &listings);
    const struct store_listing *list = store_array_items(&listings);
    for (size_t i = 0; i < count; i++) {
        if (list[i].facet == facets[judge->sort]) {
            const uint64_t key =
                judge->sort == STORE_SORT_SPEAKER
                    ? store_listings_speaker(catalog, list[i].key)
                    : list[i].key;
            const struct store_candidate candidate = {{key, list[i].tie},
                                                      claim};

            STORE_ARRAY_ADD(candidates, candidate);
        }
    }
    assay_buffer_clear(&listings);
}

static int compare_candidates(const void *left, const void *right)
{
    const struct store_candidate *a = left;
    const struct store_candidate *b = right;
    const int order = store_position_compare(&a->position, &b->position);

    return order != 0 ? order : store_array_order(a->lsn, b->lsn);
}

/* Sorts the positions of an array of claims, which is cleared, and walks them.
 */
static void walk_claims(const struct store_candidates *walk,
                        struct assay_buffer *claims)
{
    const uint64_t *lsns = store_array_items(claims);
    size_t count =
        store_array_unique(claims, sizeof(*lsns), store_array_compare_u64);
    struct assay_buffer candidates = {0};

    for (size_t i = 0; i < count; i++) {
        add_positions(walk->judge, lsns[i], &candidates);
    }
    assay_buffer_clear_for(claims, &candidates);
    (void)store_sql_ok(sql_of(walk), assay_buffer_err(&candidates));
    const struct store_candidate *list = store_array_items(&candidates);
    count = store_array_unique(&candidates, sizeof(*list), compare_candidates);
    while (count > 0 && visit(walk, list[count - 1])) {
        count--;
    }
    assay_buffer_clear(&candidates);
}

/* A saved page stands for itself only if no claim quotes it. */
static void add_subjects(struct store_judge *judge, uint64_t id,
                         struct assay_buffer *claims)
{
    const size_t len = claims->len;
    uint64_t lsn = STORE_TEXT_LSN(id);
    struct store_row row;

    if (STORE_TEXT_RANK(id) < STORE_RANK_CLAIM) {
        if (!store_sieve_row(&judge->sieve, lsn, &row) ||
            !store_judge_subject(judge, &row)) {
            return;
        }
        if (row.record.payload.kind == ASSAY_KIND_CAPTURE) {
            store_judge_quoting(judge, &row.record.id, claims);
        }
        lsn = row.lsn;
    }
    if (claims->len == len) {
        STORE_ARRAY_ADD(claims, lsn);
    }
}

/* Walks the claims that have the address or the words, unless too many have the
 * words. */
static bool walk_matches(const struct store_candidates *walk)
{
    struct store_judge *judge = walk->judge;
    const bool has_address = judge->address[0] != '\0';
    struct assay_buffer expression = {0};
    struct assay_buffer ids = {0};
    struct assay_buffer claims = {0};

    if (has_address) {
        assay_buffer_add(&expression, assay_bytes_of(judge->address));
    } else {
        store_pattern_express(&judge->pattern, STORE_MATCH_RECORD, false,
                              &expression);
    }
    struct store_statement *rows = select_texts(
        sql_of(walk), &expression,
        STORE_TEXT_ID(has_address ? STORE_RANK_CAPTURE : STORE_RANK_NOTE, 0),
        INT64_MAX);
    while (store_sql_next(rows)) {
        const uint64_t id = store_sql_number(rows, 0);

        if (!has_address && ids.len == FEW_MATCHES * sizeof(id)) {
            assay_buffer_clear(&ids);
            return false;
        }
        STORE_ARRAY_ADD(&ids, id);
    }
    const uint64_t *list = store_array_items(&ids);
    for (size_t i = 0; i < ids.len / sizeof(*list); i++) {
        add_subjects(judge, list[i], &claims);
    }
    assay_buffer_clear_for(&ids, &claims);
    judge->sieve.work = 0; /* Every page repeats this, and must still get on. */
    walk_claims(walk, &claims);
    return true;
}

static void walk_short_list(const struct store_candidates *walk, uint32_t facet)
{
    struct store_statement *rows = STORE_SQL(
        sql_of(walk), "SELECT claim FROM lists WHERE facet = ?", facet);
    struct assay_buffer claims = {0};

    while (store_sql_next(rows)) {
        const uint64_t lsn = store_sql_number(rows, 0);

        STORE_ARRAY_ADD(&claims, lsn);
    }
    walk_claims(walk, &claims);
}

static void walk_lists(const struct store_candidates *walk)
{
    const struct store_query *query = walk->judge->sieve.query;
    struct store_position end = walk->after;
    bool is_short = false;
    const uint32_t facet = shortest_list(walk, &is_short);

    if (walk->judge->sort == STORE_SORT_NEWEST) {
        if (query->until_s != 0 && query->until_s <= end.key) {
            end = (struct store_position){query->until_s, 0};
        }
        (void)walk_list(walk, facet, end, query->since_s, 0);
    } else if (is_short) {
        walk_short_list(walk, facet);
    } else if (walk->judge->sort == STORE_SORT_SPREAD) {
        (void)walk_list(walk, STORE_FACET_BY_SPREAD, end, 0, 0);
    } else {
        walk_speakers(walk);
    }
}

void store_candidates_walk(const struct store_candidates *walk)
{
    const struct store_judge *judge = walk->judge;

    if (judge->address[0] != '\0') {
        (void)walk_matches(walk);
    } else if (judge->sort == STORE_SORT_BEST) {
        walk_words(walk);
    } else if (judge->pattern.wanted_count == 0 || !walk_matches(walk)) {
        walk_lists(walk);
    }
}
