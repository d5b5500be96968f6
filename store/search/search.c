/* SPDX-License-Identifier: Apache-2.0 */
#include "search.h"

#include "../catalog/follow.h"
#include "../internal.h"
#include "candidates.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define LIMIT_DEFAULT 20

/* Claims whose position is remembered, since each is proposed several times. */
#define JUDGED_MAX 512

/* A cursor is the letter of its order, then key-tie in hexadecimal. */
static const char sort_letters[] = "rnws";
static const char *const sort_names[] = {"best", "newest", "spread", "speaker"};

struct judged {
    uint64_t lsn;
    struct store_position position;
};

struct search {
    struct store_judge judge;
    struct store_position after;
    struct store_position last; /* Of the last hit. */
    size_t limit;
    struct store_hits *hits;
    struct judged judged[JUDGED_MAX];
};

static void write_cursor(enum store_sort sort, struct store_position position,
                         char *out)
{
    (void)snprintf(out, STORE_SEARCH_CURSOR_SIZE, "%c%" PRIx64 "-%" PRIx64,
                   sort_letters[sort], position.key, position.tie);
}

static enum assay_err read_cursor(struct search *search,
                                  struct assay_bytes cursor)
{
    char text[STORE_SEARCH_CURSOR_SIZE] = {0};
    char *end = NULL;

    search->after = (struct store_position){INT64_MAX, 0};
    if (cursor.len == 0) {
        return ASSAY_OK;
    }
    if (cursor.len + 2 > sizeof(text)) {
        return ASSAY_E_MALFORMED;
    }
    memcpy(text, cursor.data, cursor.len);
    search->after.key = strtoull(text + 1, &end, 16) & INT64_MAX;
    search->after.tie = strtoull(end + 1, NULL, 16) & STORE_LSN_MAX;
    write_cursor(search->judge.sort, search->after, text);
    return assay_bytes_equal(cursor, assay_bytes_of(text)) ? ASSAY_OK
                                                           : ASSAY_E_MALFORMED;
}

/* By date and by speaker, a tie has only one key: that of the index. */
static bool is_at(const struct search *search, struct store_position found,
                  struct store_position proposed)
{
    const enum store_sort sort = search->judge.sort;

    return found.tie != 0 && found.tie == proposed.tie &&
           (found.key == proposed.key || sort == STORE_SORT_NEWEST ||
            sort == STORE_SORT_SPEAKER);
}

/* Most rationales repeat the words of their claim, which has come before. */
static bool has_words_itself(struct store_judge *judge,
                             const struct store_row *claim)
{
    struct store_fields fields;

    store_fields_of(&claim->record, &fields);
    return store_pattern_match(&judge->pattern, &fields) != STORE_MATCH_NONE;
}

static bool is_hit(struct search *search,
                   const struct store_candidate *candidate,
                   struct store_hit *hit)
{
    const struct store_position proposed = candidate->position;
    struct store_judge *judge = &search->judge;
    struct store_row row;

    if (!store_sieve_row(&judge->sieve, candidate->lsn, &row) ||
        !store_judge_subject(judge, &row)) {
        return false;
    }
    if (row.record.payload.kind == ASSAY_KIND_CAPTURE) {
        const bool by_text = proposed.key == STORE_MATCH_KEY(STORE_MATCH_RECORD,
                                                             STORE_RANK_PAGE);

        return judge->sort == STORE_SORT_BEST &&
               is_at(search, store_judge_capture(judge, &row, by_text, hit),
                     proposed);
    }
    if (row.lsn != candidate->lsn && has_words_itself(judge, &row)) {
        return false;
    }
    struct judged *judged = &search->judged[row.lsn % JUDGED_MAX];
    if (judged->lsn != row.lsn || is_at(search, judged->position, proposed)) {
        *judged = (struct judged){row.lsn, store_judge_claim(judge, &row, hit)};
    }
    return is_at(search, judged->position, proposed);
}

/* A page has a next one only if another hit follows. Otherwise the cursor would
 * tell of matches that the asker must not see. */
static bool visit(void *context, const struct store_candidate *candidate)
{
    struct search *search = context;
    struct store_sieve *sieve = &search->judge.sieve;
    struct store_hits *hits = search->hits;
    struct store_hit hit = {.chain = NULL};

    if (!is_hit(search, candidate, &hit)) {
        store_hit_clear(&hit);
    } else if (hits->count < search->limit) {
        hits->list[hits->count++] = hit;
        search->last = candidate->position;
    } else {
        store_hit_clear(&hit);
        write_cursor(search->judge.sort, search->last, hits->next);
        return false;
    }
    if (store_sieve_is_spent(sieve)) {
        write_cursor(search->judge.sort, candidate->position, hits->next);
        return false;
    }
    return sieve->catalog->sql.err == ASSAY_OK;
}

static void find(struct store_catalog *catalog, void *context)
{
    struct search *search = context;
    struct store_judge *judge = &search->judge;
    const struct store_sieve *sieve = &judge->sieve;
    const struct store_candidates walk = {judge, search->after, visit, search};

    store_hits_empty(search->hits);
    memset(search->judged, 0, sizeof(search->judged));
    store_sieve_begin(&judge->sieve, catalog);
    search->hits->is_behind = store_catalog_read(
        catalog, sieve->view, sieve->asker->is_hurried,
        sieve->query->with_pages && judge->pattern.wanted_count > 0);
    store_candidates_walk(&walk);
    (void)store_sql_ok(&catalog->sql,
                       assay_buffer_err(&judge->pattern.scratch));
}

static enum assay_err read_query(struct search *search,
                                 const struct store_query *query)
{
    struct store_judge *judge = &search->judge;
    const bool is_address =
        query->url.len == 0 && store_address_is(query->words);
    const struct assay_bytes url = is_address ? query->words : query->url;
    const enum assay_err err = store_pattern_read(
        &judge->pattern, is_address ? ASSAY_BYTES_NONE : query->words,
        query->is_typing);

    if (url.len > 0) {
        store_address_key(url, judge->address);
    }
    judge->sort = query->sort;
    if (judge->sort == STORE_SORT_BEST && url.len == 0 &&
        judge->pattern.wanted_count == 0) {
        judge->sort = STORE_SORT_NEWEST;
    }
    return err == ASSAY_OK ? read_cursor(search, query->after) : err;
}

/* Signs alone, such as "???", find nothing. */
static bool can_match(const struct store_judge *judge, struct assay_bytes words)
{
    while (words.len > 0 && words.data[words.len - 1] <= ' ') {
        words.len--;
    }
    return words.len == 0 || judge->pattern.count > 0 ||
           judge->address[0] != '\0';
}

enum assay_err store_search(struct store_view *view,
                            const struct store_asker *asker,
                            const struct store_query *query,
                            struct store_hits **hits_out)
{
    struct search search = {
        .judge.sieve = {.view = view, .asker = asker, .query = query},
        .limit = query->limit == 0 ? LIMIT_DEFAULT : query->limit,
    };
    enum assay_err err = store_hits_new(query, search.limit, &search.hits);

    if (err == ASSAY_OK) {
        err = read_query(&search, query);
    }
    if (err == ASSAY_OK && can_match(&search.judge, query->words)) {
        err =
            store_catalog_use(view->ledger, !asker->is_hurried, find, &search);
    }
    store_pattern_clear(&search.judge.pattern);
    if (err == ASSAY_OK) {
        *hits_out = search.hits;
    } else {
        store_hits_free(search.hits);
    }
    return err;
}

bool store_sort_by_name(struct assay_bytes name, enum store_sort *sort_out)
{
    for (size_t i = 0; i < sizeof(sort_names) / sizeof(sort_names[0]); i++) {
        if (assay_bytes_equal(name, assay_bytes_of(sort_names[i]))) {
            *sort_out = (enum store_sort)i;
            return true;
        }
    }
    return false;
}

unsigned store_standings_by_name(struct assay_bytes name)
{
    for (enum assay_standing standing = ASSAY_STANDING_NONE;
         standing <= ASSAY_STANDING_CONTESTED; standing++) {
        if (assay_bytes_equal(name,
                              assay_bytes_of(assay_standing_name(standing)))) {
            return STORE_STANDING_BIT(standing);
        }
    }
    return assay_bytes_equal(name, assay_bytes_of("checked"))
               ? STORE_STANDINGS_CHECKED
               : 0;
}
