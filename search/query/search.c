/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Each claim is listed once, at its best match. Matches rank in this order:
 *
 * 1. the words side by side in the claim;
 * 2. all words in the claim;
 * 3. the claim together with its speaker, topics and quotes;
 * 4. a verdict's reasons, its rating word or its note of correction;
 * 5. a source's note or quote, an objection, or the note of an approval or a
 *    link;
 * 6. a saved page's title, then its text. A saved page is listed as a separate
 *    hit;
 * 7. the claim with other forms of the words;
 * 8. the claim with typing errors.
 *
 * In groups 1 to 3, 7 and 8, shorter claims come first. In the others, the
 * record that reached the ledger last comes first. A record that is dated more
 * than a day after its arrival goes by its arrival.
 *
 * New records don't shift the pages, and a cursor stays valid when the index is
 * rebuilt. A claim can be missed or listed twice only if its own position
 * changes, through a new verdict or a new claim by its speaker. After a few
 * thousand claims that don't match, a node returns the hits so far with a
 * cursor.
 */
#include "search.h"

#include "../index/update.h"
#include "candidates.h"
#include "split.h"
#include "store/damaged.h"
#include "store/handle.h"
#include "store/numbers.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* With so many hits, the words have no typing error. */
#define ENOUGH_HITS 5

/* A cursor is the letter of its order, then key-tie in hexadecimal. */
static const char sort_letters[] = "rnws";
static const char *const sort_names[] = {"best", "newest", "spread", "speaker"};

struct search {
    struct search_matcher matcher;
    struct search_position after;
    size_t limit;
    size_t counted; /* Hits from the first page on. */
    struct search_hits *hits;
};

static void write_cursor(enum search_sort sort, struct search_position position,
                         char *out)
{
    (void)snprintf(out, SEARCH_CURSOR_SIZE, "%c%" PRIx64 "-%" PRIx64,
                   sort_letters[sort], position.key, position.tie);
}

static enum assay_err read_cursor(struct search *search,
                                  struct assay_bytes cursor)
{
    char text[SEARCH_CURSOR_SIZE] = {0};
    char *end = NULL;

    search->after = (struct search_position){INT64_MAX, 0};
    if (cursor.len == 0) {
        return ASSAY_OK;
    }
    if (cursor.len + 2 > sizeof(text)) {
        return ASSAY_E_MALFORMED;
    }
    memcpy(text, cursor.data, cursor.len);
    search->after.key = strtoull(text + 1, &end, 16) & INT64_MAX;
    search->after.tie = strtoull(end + 1, NULL, 16) & STORE_LSN_MAX;
    write_cursor(search->matcher.sort, search->after, text);
    return assay_bytes_equal(cursor, assay_bytes_of(text)) ? ASSAY_OK
                                                           : ASSAY_E_MALFORMED;
}

/* By date and by speaker, a tie has only one key: that of the index. */
static bool is_at(const struct search *search, struct search_position found,
                  struct search_position proposed)
{
    const enum search_sort sort = search->matcher.sort;

    return found.tie != 0 && found.tie == proposed.tie &&
           (found.key == proposed.key || sort == SEARCH_SORT_NEWEST ||
            sort == SEARCH_SORT_SPEAKER);
}

/* The index proposes a claim once for each of its verdicts. */
static bool is_judged_elsewhere(const struct search *search,
                                const struct search_candidate *candidate)
{
    const struct search_judged *judged =
        SEARCH_CLAIM_ENTRY(search->matcher.judged, candidate->lsn);

    return judged->lsn == candidate->lsn &&
           !is_at(search, judged->position, candidate->position);
}

static bool matches(struct search *search,
                    const struct search_candidate *candidate,
                    struct search_hit *hit)
{
    const struct search_position proposed = candidate->position;
    struct search_matcher *matcher = &search->matcher;
    struct store_row row;

    if (is_judged_elsewhere(search, candidate) ||
        !search_filter_row(&matcher->filter, candidate->lsn, &row) ||
        !search_matcher_subject(matcher, &row)) {
        return false;
    }
    if (row.record.payload.kind == ASSAY_KIND_CAPTURE) {
        const bool by_text =
            proposed.key ==
            SEARCH_MATCH_KEY(SEARCH_MATCH_RECORD, SEARCH_RANK_PAGE);

        return matcher->sort == SEARCH_SORT_BEST &&
               is_at(search,
                     search_matcher_capture(matcher, &row, by_text, hit),
                     proposed);
    }
    /* Most rationales repeat the words of their claim, which has come before.
     */
    if (row.lsn != candidate->lsn && search_matcher_has_words(matcher, &row)) {
        return false;
    }
    struct search_judged *judged = SEARCH_CLAIM_ENTRY(matcher->judged, row.lsn);
    if (judged->lsn != row.lsn || is_at(search, judged->position, proposed)) {
        const struct search_position position =
            matcher->filter.query->is_split_once
                ? search_split_claim(matcher, &row, hit)
                : search_matcher_claim(matcher, &row, hit);

        /* Judging other claims may have taken the entry. */
        judged = SEARCH_CLAIM_ENTRY(matcher->judged, row.lsn);
        *judged = (struct search_judged){row.lsn, position};
    }
    return is_at(search, judged->position, proposed);
}

static bool is_hit(struct search *search,
                   const struct search_candidate *candidate,
                   struct search_hit *hit)
{
    struct store_fence fence = store_fence_begin(search->matcher.filter.view);
    const bool is_match = matches(search, candidate, hit);

    return store_fence_end(&fence, ASSAY_OK) == ASSAY_OK && is_match;
}

/* A page has a next one only if another hit follows. Otherwise the cursor would
 * tell of matches that the asker must not see. */
static bool visit(void *context, const struct search_candidate *candidate)
{
    struct search *search = context;
    struct search_filter *filter = &search->matcher.filter;
    struct search_hits *hits = search->hits;
    struct search_hit hit = {.check = NULL};

    if (!is_hit(search, candidate, &hit)) {
        search_hit_clear(&hit);
    } else if (hits->count < search->limit) {
        search_filter_complete(filter, &hit);
        write_cursor(search->matcher.sort, candidate->position, hit.cursor);
        hits->list[hits->count++] = hit;
    } else {
        search_hit_clear(&hit);
        memcpy(hits->next, hits->list[hits->count - 1].cursor,
               sizeof(hits->next));
        return false;
    }
    if (search_filter_is_spent(filter)) {
        write_cursor(search->matcher.sort, candidate->position, hits->next);
        return false;
    }
    return filter->index->sql.err == ASSAY_OK;
}

static bool count_hit(void *context, const struct search_candidate *candidate)
{
    struct search *search = context;
    struct search_hit hit = {.check = NULL};

    search->counted += is_hit(search, candidate, &hit);
    search_hit_clear(&hit);
    return search->counted < ENOUGH_HITS &&
           !search_filter_is_spent(&search->matcher.filter);
}

static bool wants_none(void *context)
{
    (void)context;
    return false;
}

/* A later page counts the hits of the earlier ones again. */
static bool wants_typos(void *context)
{
    struct search *search = context;

    if (search->after.key < (int)SEARCH_LOOSE_FORM + SEARCH_RANK_CLAIM) {
        return true;
    }
    search->counted = search->hits->count;
    if (search->counted < ENOUGH_HITS && search->after.key != INT64_MAX) {
        search->counted = 0;
        search_candidates_walk(&(struct search_candidates){
            &search->matcher, {INT64_MAX, 0}, count_hit, wants_none, search});
    }
    return search->counted < ENOUGH_HITS;
}

static void find(struct search_index *index, void *context)
{
    struct search *search = context;
    struct search_matcher *matcher = &search->matcher;
    const struct search_filter *filter = &matcher->filter;
    const struct search_candidates walk = {matcher, search->after, visit,
                                           wants_typos, search};

    search_hits_empty(search->hits);
    matcher->replaced = &search->hits->replaced;
    memset(matcher->judged, 0, sizeof(matcher->judged));
    search_filter_begin(&matcher->filter, index);
    search->hits->is_behind = search_index_read(
        index, filter->view, filter->asker->has_budget,
        filter->query->with_pages && matcher->pattern.wanted_count > 0);
    search_candidates_walk(&walk);
    (void)search_sql_ok(&index->sql,
                        assay_buffer_err(&matcher->pattern.scratch));
}

static enum assay_err read_query(struct search *search,
                                 const struct search_query *query)
{
    struct search_matcher *matcher = &search->matcher;
    const bool is_address =
        query->url.len == 0 && search_address_is(query->words);
    const struct assay_bytes url = is_address ? query->words : query->url;
    const enum assay_err err = search_pattern_read(
        &matcher->pattern, is_address ? ASSAY_BYTES_NONE : query->words,
        query->is_typing);

    if (url.len > 0) {
        search_address_key(url, matcher->address);
    }
    matcher->sort = query->sort;
    if (matcher->sort == SEARCH_SORT_BEST && url.len == 0 &&
        matcher->pattern.wanted_count == 0) {
        matcher->sort = SEARCH_SORT_NEWEST;
    }
    /* In another order, guesses would stand between the real hits. */
    matcher->loose.allows_typos = matcher->sort == SEARCH_SORT_BEST;
    matcher->loose.pattern = &matcher->pattern;
    return err == ASSAY_OK ? read_cursor(search, query->after) : err;
}

/* Signs alone, such as "???", find nothing. */
static bool can_match(const struct search_matcher *matcher,
                      struct assay_bytes words)
{
    while (words.len > 0 && words.data[words.len - 1] <= ' ') {
        words.len--;
    }
    return words.len == 0 || matcher->pattern.count > 0 ||
           matcher->address[0] != '\0';
}

enum assay_err search_claims(struct store_view *view,
                             const struct search_asker *asker,
                             const struct search_query *query,
                             struct search_hits **hits_out)
{
    struct search search = {
        .matcher.filter = {.view = view, .asker = asker, .query = query},
        .limit = query->limit == 0 ? SEARCH_LIMIT_DEFAULT : query->limit,
    };
    enum assay_err err = search_hits_new(query, search.limit, &search.hits);

    if (err == ASSAY_OK) {
        err = read_query(&search, query);
    }
    if (err == ASSAY_OK && can_match(&search.matcher, query->words)) {
        err = search_index_use(store_view_ledger(view),
                               asker->has_budget ? SEARCH_FALLBACK_QUICK
                                                 : SEARCH_FALLBACK_ANY,
                               find, &search);
    }
    search_pattern_clear(&search.matcher.pattern);
    if (err == ASSAY_OK) {
        err = store_view_err(view);
    }
    if (err == ASSAY_OK) {
        *hits_out = search.hits;
    } else {
        search_hits_free(search.hits);
    }
    return err;
}

bool search_sort_by_name(struct assay_bytes name, enum search_sort *sort_out)
{
    for (size_t i = 0; i < sizeof(sort_names) / sizeof(sort_names[0]); i++) {
        if (assay_bytes_equal(name, assay_bytes_of(sort_names[i]))) {
            *sort_out = (enum search_sort)i;
            return true;
        }
    }
    return false;
}

unsigned search_standings_by_name(struct assay_bytes name)
{
    for (enum assay_standing standing = ASSAY_STANDING_NONE;
         standing <= ASSAY_STANDING_CONTESTED; standing++) {
        if (assay_bytes_equal(name,
                              assay_bytes_of(assay_standing_name(standing)))) {
            return SEARCH_STANDING_BIT(standing);
        }
    }
    return assay_bytes_equal(name, assay_bytes_of("checked"))
               ? SEARCH_STANDINGS_CHECKED
               : 0;
}
