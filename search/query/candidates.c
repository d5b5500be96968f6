/* SPDX-License-Identifier: Apache-2.0 */
#include "candidates.h"

#include "../index/full_text.h"
#include "../index/listings.h"
#include "open.h"
#include "store/inputs.h"
#include "system/array.h"

/* Up to this many matches are sorted in memory. With more, a list soon comes to
 * enough of them. */
#define FEW_MATCHES 8192

/* Rows that are counted of each list, to find the shortest. */
#define COUNTED_MAX 2048

/* Most posts match nothing, and samples of so many of their longest words show
 * that at little cost. */
#define SAMPLE_MIN 1
#define SAMPLE_MAX 8

/* While a first page has read so few rows, it is cheaper to pass over them
 * again than to have the index exclude them. */
#define REPEATED_WORK_MAX 1000

#define LSN_END SEARCH_TEXT_ID(1, 0)

static struct search_sql *sql_of(const struct search_candidates *walk)
{
    return &walk->matcher->filter.index->sql;
}

static bool visit(const struct search_candidates *walk,
                  struct search_candidate candidate)
{
    return search_position_compare(&candidate.position, &walk->after) >= 0 ||
           walk->visit(walk->context, &candidate);
}

/* Walks the rows of some ranks that fit an expression, which is cleared. A
 * row's key is base and its rank. */
static bool walk_rows(const struct search_candidates *walk, uint64_t base,
                      struct assay_buffer *expression, uint64_t parts,
                      enum search_rank low, enum search_rank high)
{
    const struct search_position after = walk->after;
    const uint64_t end = after.key <= base + high
                             ? SEARCH_TEXT_ID(after.key - base, after.tie)
                             : SEARCH_TEXT_ID(high + 1, 0);
    struct search_text_rows rows = {.parts = parts};
    bool goes_on = true;

    search_texts_select(walk->matcher->filter.index, expression,
                        SEARCH_TEXT_ID(low, 0), end, &rows);
    while (goes_on && search_texts_next(&rows)) {
        const uint64_t lsn = SEARCH_TEXT_LSN(rows.id);

        goes_on =
            visit(walk, (struct search_candidate){
                            {base + SEARCH_TEXT_RANK(rows.id), lsn}, lsn});
    }
    assay_buffer_clear(&rows.heads);
    return goes_on;
}

/* Whether a sample, which is cleared, shows that no row from a rank on matches.
 * Smaller samples have ruled out the parts of the index before *part. */
static bool rules_out(const struct search_candidates *walk,
                      struct assay_buffer *sample, enum search_rank low,
                      uint64_t parts, uint64_t *part)
{
    const bool is_ruled_out =
        search_sql_ok(sql_of(walk), assay_buffer_err(sample)) &&
        sample->len > 0 &&
        !search_texts_have(walk->matcher->filter.index,
                           assay_buffer_bytes(sample), low, parts, part);

    assay_buffer_clear(sample);
    return is_ruled_out;
}

static bool walk_ranks(const struct search_candidates *walk, uint64_t parts,
                       enum search_match_level match, enum search_rank low,
                       enum search_rank high)
{
    const bool may_repeat = walk->after.key == INT64_MAX &&
                            walk->matcher->filter.work <= REPEATED_WORK_MAX;
    struct assay_buffer expression = {0};

    if (walk->after.key < SEARCH_MATCH_KEY(match, low)) {
        return true;
    }
    search_pattern_express(&walk->matcher->pattern, match,
                           low >= SEARCH_RANK_CLAIM && !may_repeat,
                           &expression);
    return walk_rows(walk, SEARCH_MATCH_KEY(match, 0), &expression, parts, low,
                     high);
}

static bool express_loose(struct search_matcher *matcher,
                          enum search_looseness looseness,
                          struct assay_buffer *out)
{
    return !matcher->filter.query->is_exact &&
           search_loose_express(&matcher->loose, matcher->filter.index,
                                looseness, out);
}

static bool walk_loose(const struct search_candidates *walk,
                       enum search_looseness looseness)
{
    struct assay_buffer expression = {0};
    uint64_t part = 0;

    if (walk->after.key < (uint64_t)looseness + SEARCH_RANK_CLAIM) {
        return true;
    }
    for (size_t size = SAMPLE_MIN; size <= SAMPLE_MAX; size *= 2) {
        search_loose_express_sample(&walk->matcher->loose,
                                    walk->matcher->filter.index, looseness,
                                    size, &expression);
        if (rules_out(walk, &expression, SEARCH_RANK_CLAIM, SEARCH_ALL_PARTS,
                      &part)) {
            return true;
        }
    }
    if (!express_loose(walk->matcher, looseness, &expression)) {
        return true;
    }
    assay_buffer_add(&expression, assay_bytes_of(" NOT "));
    search_pattern_express(&walk->matcher->pattern, SEARCH_MATCH_RECORD, false,
                           &expression);
    return walk_rows(walk, looseness, &expression, SEARCH_ALL_PARTS,
                     SEARCH_RANK_CLAIM, SEARCH_RANK_MAX);
}

static bool walk_exact(const struct search_candidates *walk)
{
    const struct search_matcher *matcher = walk->matcher;
    const uint64_t parts =
        search_pattern_parts(&matcher->pattern, sql_of(walk));
    struct assay_buffer sample = {0};
    uint64_t part = 0;
    enum search_match_level match = matcher->pattern.whole.word_count > 0
                                        ? SEARCH_MATCH_WHOLE
                                        : SEARCH_MATCH_CLAIM;

    for (size_t size = SAMPLE_MIN; size <= SAMPLE_MAX; size *= 2) {
        search_pattern_express_sample(&matcher->pattern, size, &sample);
        if (rules_out(walk, &sample, SEARCH_RANK_PAGE, parts, &part)) {
            return true;
        }
    }
    for (; match != SEARCH_MATCH_NONE; match--) {
        uint64_t fitting = parts;

        if (match == SEARCH_MATCH_RECORD && parts != 0) {
            fitting &=
                search_pattern_parts_beside(&matcher->pattern, sql_of(walk));
        }
        if (!walk_ranks(walk, fitting, match, SEARCH_RANK_CLAIM,
                        SEARCH_RANK_MAX)) {
            return false;
        }
    }
    return walk_ranks(walk, parts, SEARCH_MATCH_RECORD,
                      matcher->filter.query->with_pages ? SEARCH_RANK_PAGE
                                                        : SEARCH_RANK_NOTE,
                      SEARCH_RANK_VERDICT);
}

static void walk_words(const struct search_candidates *walk)
{
    (void)(walk_exact(walk) && walk_loose(walk, SEARCH_LOOSE_FORM) &&
           search_loose_may_have_typos(&walk->matcher->loose) &&
           walk->wants_typos(walk->context) &&
           walk_loose(walk, SEARCH_LOOSE_TYPO));
}

/* Whether the query's other lists by date have a position, too. They are read
 * near the same date, which is much quicker than reading the claim. */
static bool is_in_other_lists(const struct search_candidates *walk,
                              uint32_t facet, struct search_position position)
{
    const struct search_filter *filter = &walk->matcher->filter;

    for (size_t i = 0;
         i < filter->facet_count && walk->matcher->sort == SEARCH_SORT_NEWEST;
         i++) {
        if (filter->facets[i] != facet &&
            search_sql_value(SEARCH_SQL(
                sql_of(walk),
                "SELECT 1 FROM lists WHERE facet = ? AND key = ? AND tie = ?",
                filter->facets[i], position.key, position.tie)) == 0) {
            return false;
        }
    }
    return true;
}

/* Walks a list from below a position down to a key. shift is added to its keys.
 */
static bool walk_list(const struct search_candidates *walk, uint32_t facet,
                      struct search_position end, uint64_t low, uint64_t shift)
{
    struct search_statement *rows = SEARCH_SQL(
        sql_of(walk),
        "SELECT key, tie, claim FROM lists WHERE facet = ? AND (key, "
        "tie) < (?, ?) ORDER BY key DESC, tie DESC",
        facet, end.key, end.tie);

    while (search_sql_next(rows) && search_sql_number(rows, 0) >= low) {
        const struct search_position position = {
            shift + search_sql_number(rows, 0), search_sql_number(rows, 1)};
        const uint64_t lsn = is_in_other_lists(walk, facet, position)
                                 ? search_sql_number(rows, 2)
                                 : 0;

        if (!visit(walk, (struct search_candidate){position, lsn})) {
            search_listings_note(facet, position.key - shift, end.key);
            return false;
        }
    }
    search_listings_note(facet, low, end.key);
    return true;
}

/* False if there is no quick way to the open claims. */
static bool walk_open(const struct search_candidates *walk,
                      struct search_position end, uint64_t low)
{
    struct search_open open = {0};
    struct search_open_row row = {end.key, end.tie, 0};
    const bool is_quick = search_open_begin(&open, &walk->matcher->filter, row);
    bool goes_on = is_quick;

    while (goes_on && search_open_next(&open, &row) && row.key >= low) {
        const struct search_position position = {row.key, row.tie};

        goes_on =
            visit(walk, (struct search_candidate){
                            position,
                            is_in_other_lists(walk, SEARCH_FACET_OPEN, position)
                                ? row.claim
                                : 0});
    }
    search_open_note(&open, row.key, end.key);
    assay_buffer_clear(&open.heads);
    return is_quick;
}

static void walk_speakers(const struct search_candidates *walk)
{
    struct search_statement *rows =
        SEARCH_SQL(sql_of(walk),
                   "SELECT key FROM speakers WHERE key <= ? ORDER BY key DESC",
                   walk->after.key);

    for (bool goes_on = true; goes_on;) {
        const uint64_t key =
            search_sql_next(rows) ? search_sql_number(rows, 0) : 0;
        const struct search_position end = {
            (uint32_t)key, key == walk->after.key ? walk->after.tie : LSN_END};

        goes_on = walk_list(walk, SEARCH_FACET_BY_SPEAKER, end, end.key,
                            key - end.key) &&
                  key != 0;
    }
}

/* The shortest list that has all hits; is_short_out: below COUNTED_MAX. */
static uint32_t shortest_list(const struct search_candidates *walk,
                              bool *is_short_out)
{
    const struct search_filter *filter = &walk->matcher->filter;
    uint32_t best =
        filter->facet_count > 0 ? filter->facets[0] : SEARCH_FACET_ALL;
    uint64_t least = COUNTED_MAX;

    for (size_t i = 0; i < filter->facet_count; i++) {
        const uint64_t count =
            search_sql_value(SEARCH_SQL(sql_of(walk),
                                        "SELECT count(*) FROM (SELECT 1 FROM "
                                        "lists WHERE facet = ? LIMIT ?)",
                                        filter->facets[i], least));

        if (count < least) {
            least = count;
            best = filter->facets[i];
        }
    }
    *is_short_out = least < COUNTED_MAX;
    return best;
}

/* Adds the positions that a claim can have. */
static void add_positions(struct search_matcher *matcher, uint64_t claim,
                          struct assay_buffer *candidates)
{
    static const uint32_t facets[] = {
        [SEARCH_SORT_NEWEST] = SEARCH_FACET_ALL,
        [SEARCH_SORT_SPREAD] = SEARCH_FACET_BY_SPREAD,
        [SEARCH_SORT_SPEAKER] = SEARCH_FACET_BY_SPEAKER};
    struct search_index *index = matcher->filter.index;
    struct assay_buffer listings = {0};

    if (matcher->sort == SEARCH_SORT_BEST) {
        for (uint64_t key = 0;
             key <= SEARCH_ADDRESS_KEY(SEARCH_FIELD_APPEARANCE); key++) {
            const struct search_candidate candidate = {{key, claim}, claim};

            SYSTEM_ARRAY_ADD(candidates, candidate);
        }
        return;
    }
    const size_t count = search_listings_get(index, claim, &listings);
    const struct search_listing *list = system_array_items(&listings);
    for (size_t i = 0; i < count; i++) {
        if (list[i].facet == facets[matcher->sort]) {
            const uint64_t key =
                matcher->sort == SEARCH_SORT_SPEAKER
                    ? search_listings_speaker(index, list[i].key)
                    : list[i].key;
            const struct search_candidate candidate = {{key, list[i].tie},
                                                       claim};

            SYSTEM_ARRAY_ADD(candidates, candidate);
        }
    }
    assay_buffer_clear(&listings);
}

static int compare_candidates(const void *left, const void *right)
{
    const struct search_candidate *a = left;
    const struct search_candidate *b = right;
    const int order = search_position_compare(&a->position, &b->position);

    return order != 0 ? order : system_array_order(a->lsn, b->lsn);
}

/* Sorts the positions of an array of claims, which is cleared, and walks them.
 */
static void walk_claims(const struct search_candidates *walk,
                        struct assay_buffer *claims)
{
    const uint64_t *lsns = system_array_items(claims);
    size_t count =
        system_array_unique(claims, sizeof(*lsns), system_array_compare_u64);
    struct assay_buffer candidates = {0};

    for (size_t i = 0; i < count; i++) {
        add_positions(walk->matcher, lsns[i], &candidates);
    }
    assay_buffer_clear_for(claims, &candidates);
    (void)search_sql_ok(sql_of(walk), assay_buffer_err(&candidates));
    const struct search_candidate *list = system_array_items(&candidates);
    count = system_array_unique(&candidates, sizeof(*list), compare_candidates);
    while (count > 0 && visit(walk, list[count - 1])) {
        count--;
    }
    assay_buffer_clear(&candidates);
}

/* A saved page stands for itself only if no claim quotes it. */
static void add_subjects(struct search_matcher *matcher, uint64_t id,
                         struct assay_buffer *claims)
{
    const size_t len = claims->len;
    uint64_t lsn = SEARCH_TEXT_LSN(id);
    struct store_row row;

    if (SEARCH_TEXT_RANK(id) < SEARCH_RANK_CLAIM) {
        if (!search_filter_row(&matcher->filter, lsn, &row) ||
            !search_matcher_subject(matcher, &row)) {
            return;
        }
        if (row.record.payload.kind == ASSAY_KIND_CAPTURE) {
            search_matcher_quoting(matcher, &row.record.id, claims);
        }
        lsn = row.lsn;
    }
    if (claims->len == len) {
        SYSTEM_ARRAY_ADD(claims, lsn);
    }
}

/* Walks the claims that have the address or the words, unless too many have the
 * words. */
static bool walk_matches(const struct search_candidates *walk)
{
    struct search_matcher *matcher = walk->matcher;
    const bool has_address = matcher->address[0] != '\0';
    struct assay_buffer expression = {0};
    struct search_text_rows rows = {.parts = SEARCH_ALL_PARTS};
    struct assay_buffer ids = {0};
    struct assay_buffer claims = {0};

    if (has_address) {
        assay_buffer_add(&expression, assay_bytes_of(matcher->address));
        rows.parts = search_word_filter_parts(sql_of(walk), SEARCH_ANYWHERE,
                                              assay_bytes_of(matcher->address));
    } else {
        if (express_loose(matcher, SEARCH_LOOSE_FORM, &expression)) {
            assay_buffer_add(&expression, assay_bytes_of(" OR "));
        }
        search_pattern_express(&matcher->pattern, SEARCH_MATCH_RECORD, false,
                               &expression);
    }
    search_texts_select(
        matcher->filter.index, &expression,
        SEARCH_TEXT_ID(has_address ? SEARCH_RANK_CAPTURE : SEARCH_RANK_NOTE, 0),
        SEARCH_TEXT_END, &rows);
    while (search_texts_next(&rows) &&
           (has_address || ids.len < FEW_MATCHES * sizeof(rows.id))) {
        SYSTEM_ARRAY_ADD(&ids, rows.id);
    }
    assay_buffer_clear_for(&rows.heads, &ids);
    if (rows.id != 0) {
        assay_buffer_clear(&ids);
        return false;
    }
    const uint64_t *list = system_array_items(&ids);
    for (size_t i = 0; i < ids.len / sizeof(*list); i++) {
        add_subjects(matcher, list[i], &claims);
    }
    assay_buffer_clear_for(&ids, &claims);
    matcher->filter.work =
        0; /* Every page repeats this, and must still get on. */
    walk_claims(walk, &claims);
    return true;
}

static void walk_short_list(const struct search_candidates *walk,
                            uint32_t facet)
{
    struct search_statement *rows = SEARCH_SQL(
        sql_of(walk), "SELECT claim FROM lists WHERE facet = ?", facet);
    struct assay_buffer claims = {0};

    while (search_sql_next(rows)) {
        const uint64_t lsn = search_sql_number(rows, 0);

        SYSTEM_ARRAY_ADD(&claims, lsn);
    }
    walk_claims(walk, &claims);
}

static void walk_lists(const struct search_candidates *walk)
{
    const struct search_query *query = walk->matcher->filter.query;
    struct search_position end = walk->after;
    bool is_short = false;
    const uint32_t facet = shortest_list(walk, &is_short);

    if (walk->matcher->sort == SEARCH_SORT_NEWEST) {
        if (query->until_s != 0 && query->until_s <= end.key) {
            end = (struct search_position){query->until_s, 0};
        }
        if (is_short || !walk_open(walk, end, query->since_s)) {
            (void)walk_list(walk, facet, end, query->since_s, 0);
        }
    } else if (is_short) {
        walk_short_list(walk, facet);
    } else if (walk->matcher->sort == SEARCH_SORT_SPREAD) {
        (void)walk_list(walk, SEARCH_FACET_BY_SPREAD, end, 0, 0);
    } else {
        walk_speakers(walk);
    }
}

void search_candidates_walk(const struct search_candidates *walk)
{
    const struct search_matcher *matcher = walk->matcher;

    /* Only lists by date can tell which part of the index they have read. */
    if (matcher->sort != SEARCH_SORT_NEWEST || matcher->address[0] != '\0' ||
        matcher->pattern.count > 0) {
        store_inputs_note(STORE_INPUT_ANY);
    }
    if (matcher->address[0] != '\0') {
        (void)walk_matches(walk);
    } else if (matcher->sort == SEARCH_SORT_BEST) {
        walk_words(walk);
    } else if (matcher->pattern.wanted_count == 0 || !walk_matches(walk)) {
        walk_lists(walk);
    }
}
