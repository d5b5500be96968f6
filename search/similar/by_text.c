/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A hit is likely the same claim if it has nearly the same text, or a clear
 * lead over its rivals. A short text never gets that answer if it replaces
 * words of the claim or adds a negation.
 *
 * If nearly all other words are the same, the answer names the difference:
 *
 * - a number or a name: each text has a number or a capitalised word that the
 *   other lacks;
 * - a negation: only one text has "not", "never", "false" or the like, in 14
 *   languages;
 * - the order: two words have changed sides, as in "A attacked B";
 * - a word: any other difference, also of just one word or ending.
 *
 * If all hits are only a little alike, assay similar begins with "Nothing
 * found", but exits with 0, since it lists claims.
 *
 * Stems follow the claim's language in 28 languages, and English otherwise. In
 * a ledger with more than 16,384 claims, the commonest pieces are scored only
 * for the best dozen claims. With a model, if the best hits are all in one
 * language, the fifth is a related claim in another. A claim that is linked as
 * a translation-of another shows the verdicts on that original.
 */
#include "by_text.h"

#include "../index/update.h"
#include "../query/hits.h"
#include "difference.h"
#include "scoring.h"
#include "store/handle.h"
#include "store/inputs.h"
#include "store/rows.h"

#include <stdlib.h>

/* Claims beyond the limit that are scored again. The first one is compared with
 * the mean of RIVALS others. */
#define SPARE 7
#define RIVALS 5

/* The search ends after this many claims that are not alike at all. */
#define UNLIKE_MAX 100

/* The first claim is the likely one if it is nearly the same text; or if it has
 * this lead over its rivals, and the question has this share of its pieces. */
#define LIKENESS_SURE 0.85
#define LEAD_MIN 1.5
#define SHARE_MIN 0.35

/* Claims that are so alike are wordings of one rumour, and no rivals. */
#define TWIN_LIKENESS 0.7

/* A hit is close from this share of its own pieces or of the question's weight,
 * or with this lead. */
#define CLOSE_SHARE 0.3
#define CLOSE_LEAD 1.35

/* One of so many places is kept for another language. */
#define PLACES 5

struct asking {
    struct search_scoring scoring;
    size_t limit;
    struct search_hits *hits;
};

static bool has_room(const struct search_scoring *scoring, size_t count_max)
{
    return scoring->count < count_max &&
           !search_filter_is_spent(&scoring->filter);
}

static uint64_t next_by_words(struct search_scoring *scoring)
{
    const uint64_t claim = search_ranking_next(&scoring->ranking);

    if (claim != 0 && scoring->meaning.count < SEARCH_MEANING_WORDED) {
        search_meaning_add(&scoring->meaning, claim);
    }
    return claim;
}

static void gather_by_words(struct search_scoring *scoring, size_t count_max)
{
    size_t unlike_count = 0;
    uint64_t claim = 0;

    while (has_room(scoring, count_max) && unlike_count < UNLIKE_MAX &&
           (claim = next_by_words(scoring)) != 0) {
        unlike_count +=
            search_scoring_add(scoring, claim, false) == SEARCH_UNLIKE;
    }
    search_scoring_sort(scoring, 0, false);
}

static uint8_t language_at(const struct search_scoring *scoring, size_t at)
{
    return search_vectors_language(scoring->list[at].hit.check->claim->lang);
}

static void move_up(struct search_scoring *scoring, size_t from, size_t to)
{
    const struct search_scored moved = scoring->list[from];

    memmove(&scoring->list[to + 1], &scoring->list[to],
            (from - to) * sizeof(moved));
    scoring->list[to] = moved;
}

/* Goes on through the related claims until one is in another language. */
static void gather_other_language(struct search_scoring *scoring, size_t from)
{
    const struct search_meaning *meaning = &scoring->meaning;
    const size_t count = scoring->count;

    for (size_t i = from; i < meaning->count && has_room(scoring, count + 1);
         i++) {
        if (meaning->list[i].nearness >= scoring->meaning.related_min &&
            search_scoring_add(scoring, meaning->list[i].claim, true) ==
                SEARCH_ADDED &&
            language_at(scoring, count) == language_at(scoring, 0)) {
            search_scored_clear(&scoring->list[--scoring->count]);
        }
    }
}

/* Claims in the question's language share its words, and would fill the list.
 */
static void keep_place_for_other_language(struct search_scoring *scoring,
                                          size_t limit, size_t next)
{
    const size_t place = (limit < PLACES ? limit : PLACES) - 1;

    for (size_t i = 1;
         place > 0 && i <= scoring->count && scoring->count > place; i++) {
        if (i == scoring->count) {
            gather_other_language(scoring, next);
            search_scoring_sort(scoring, scoring->count, true);
        }
        if (i < scoring->count &&
            language_at(scoring, i) != language_at(scoring, 0) &&
            scoring->list[i].hit.nearness >= scoring->meaning.related_min) {
            move_up(scoring, i, i < place ? i : place);
            return;
        }
    }
}

/* The likely claim stays the first. */
static void gather_by_meaning(struct search_scoring *scoring, size_t limit,
                              bool keeps_first)
{
    struct search_meaning *meaning = &scoring->meaning;
    const size_t count_max = scoring->count + limit + SPARE;
    size_t next = 0;

    while (meaning->count < SEARCH_MEANING_WORDED &&
           !search_filter_is_spent(&scoring->filter) &&
           next_by_words(scoring) != 0) {
    }
    search_meaning_rank(meaning, &scoring->ranking);
    for (; next < meaning->count && has_room(scoring, count_max); next++) {
        (void)search_scoring_add(scoring, meaning->list[next].claim,
                                 meaning->list[next].nearness >=
                                     scoring->meaning.listed_min);
    }
    search_scoring_sort(scoring, keeps_first, true);
    keep_place_for_other_language(scoring, limit, next);
}

static struct search_comparison compare(struct search_scoring *scoring,
                                        size_t at)
{
    const struct assay_claim *claim = scoring->list[at].hit.check->claim;
    struct search_index *index = scoring->filter.index;
    struct search_comparison comparison = {.differences = 0};

    (void)search_sql_ok(
        &index->sql, search_difference_find(&index->stemmers, &scoring->asked,
                                            claim, &comparison));
    return comparison;
}

static bool is_twin(const struct search_scoring *scoring, size_t at)
{
    return search_scored_compare(&scoring->list[0], &scoring->list[at]) >=
           TWIN_LIKENESS;
}

/* A lead means little among a handful of claims, so the share must be larger.
 */
static bool stands_out(struct search_scoring *scoring)
{
    struct search_scored *first = &scoring->list[0];
    double rivals = 0;
    size_t count = 0;

    for (size_t i = 1; count < RIVALS && i < scoring->count; i++) {
        if (!is_twin(scoring, i)) {
            rivals += scoring->list[i].score;
            count++;
        }
    }
    first->is_ahead =
        count == RIVALS && first->score * RIVALS >= CLOSE_LEAD * rivals;
    return first->hit.likeness >= LIKENESS_SURE ||
           (first->score * (double)count >= LEAD_MIN * rivals &&
            first->share >= (count < RIVALS ? LEAD_MIN : 1) * SHARE_MIN);
}

/* If the first differs, a twin that is in the question word for word takes its
 * place. */
static bool find_likely(struct search_scoring *scoring)
{
    if (scoring->count == 0 || !stands_out(scoring)) {
        return false;
    }
    for (size_t i = 0; i < scoring->count && i <= SPARE; i++) {
        if (i == 0 || is_twin(scoring, i)) {
            const struct search_comparison found = compare(scoring, i);

            if (!found.is_doubtful && (i == 0 || found.is_literal)) {
                move_up(scoring, i, 0);
                return scoring->list[0].hit.is_likely = true;
            }
        }
    }
    return false;
}

static enum search_closeness closeness_of(const struct search_scoring *scoring,
                                          const struct search_scored *scored)
{
    if (scored->hit.is_likely || scored->is_ahead ||
        scored->share >= CLOSE_SHARE ||
        (scored->scores[SEARCH_PIECES] > 0 &&
         scored->scores[SEARCH_PIECES] >=
             CLOSE_SHARE * scoring->ranking.total)) {
        return SEARCH_CLOSE;
    }
    return scored->hit.nearness >= scoring->meaning.related_min ? SEARCH_RELATED
                                                                : SEARCH_WEAK;
}

/* Of a claim in other words, nearly every word would be marked. */
static void describe(struct search_scoring *scoring, size_t at)
{
    struct search_hit *hit = &scoring->list[at].hit;

    hit->snippet = (struct search_snippet){.field = SEARCH_FIELD_CLAIM,
                                           .text = hit->check->claim->text};
    search_filter_complete(&scoring->filter, hit);
    if (hit->closeness != SEARCH_CLOSE) {
        return;
    }
    const struct search_comparison found = compare(scoring, at);

    (void)search_sql_ok(&scoring->filter.index->sql,
                        search_difference_show(&found, hit));
}

/* The order is more reliable than the closeness. So no hit is weak if a later
 * one of its five is not; by fives, a longer list begins the same. */
static void hand_over(struct asking *asking)
{
    struct search_scoring *scoring = &asking->scoring;
    struct search_hits *hits = asking->hits;
    enum search_closeness later = SEARCH_WEAK;

    hits->count =
        scoring->count < asking->limit ? scoring->count : asking->limit;
    const size_t end = (hits->count + PLACES - 1) / PLACES * PLACES;

    for (size_t i = end < scoring->count ? end : scoring->count; i-- > 0;) {
        struct search_hit *hit = &scoring->list[i].hit;

        hit->closeness = closeness_of(scoring, &scoring->list[i]);
        if (hit->closeness == SEARCH_WEAK && later != SEARCH_WEAK &&
            (i + 1) % PLACES != 0) {
            hit->closeness = scoring->list[i].scores[SEARCH_STEMS] > 0 ||
                                     hit->nearness < scoring->meaning.listed_min
                                 ? SEARCH_CLOSE
                                 : SEARCH_RELATED;
        }
        later = hit->closeness;
    }
    for (size_t i = 0; i < hits->count; i++) {
        describe(scoring, i);
        hits->list[i] = scoring->list[i].hit;
        scoring->list[i].hit = (struct search_hit){.check = NULL};
    }
}

static void find(struct search_index *index, void *context)
{
    struct asking *asking = context;
    struct search_scoring *scoring = &asking->scoring;
    struct search_filter *filter = &scoring->filter;
    uint64_t own_lsn = 0;

    search_hits_empty(asking->hits);
    search_filter_begin(filter, index);
    asking->hits->is_similar = true;
    store_inputs_note(STORE_INPUT_ANY);
    asking->hits->is_behind = search_index_read(
        index, filter->view, filter->asker->has_budget, false);
    if (scoring->except != NULL) {
        (void)search_index_found(
            index, store_lsn_of(filter->view, scoring->except, &own_lsn));
    }
    search_meaning_begin(&scoring->meaning, filter, own_lsn);
    search_scoring_begin(scoring);
    gather_by_words(scoring, asking->limit + SPARE);
    const bool has_likely = find_likely(scoring);

    if (scoring->meaning.question.count > 0) {
        gather_by_meaning(scoring, asking->limit, has_likely);
    }
    asking->hits->meaning = scoring->meaning.state;
    hand_over(asking);
    search_scoring_end(scoring);
    search_meaning_end(&scoring->meaning);
}

enum assay_err search_by_text(struct store_view *view,
                              const struct search_asker *asker,
                              const struct search_query *query,
                              const struct assay_id *except,
                              struct search_hits **hits_out)
{
    struct asking asking = {
        .scoring = {.filter = {.view = view, .asker = asker, .query = query},
                    .except = except},
        .limit = query->limit};
    enum assay_err err = search_hits_new(query, asking.limit, &asking.hits);

    if (err == ASSAY_OK) {
        asking.scoring.list = calloc(2 * (asking.limit + SPARE) + 1,
                                     sizeof(*asking.scoring.list));
        err = asking.scoring.list == NULL
                  ? ASSAY_E_NOMEM
                  : search_index_use(store_view_ledger(view),
                                     asker->has_budget ? SEARCH_FALLBACK_QUICK
                                                       : SEARCH_FALLBACK_ANY,
                                     find, &asking);
    }
    free(asking.scoring.list);
    if (err == ASSAY_OK) {
        *hits_out = asking.hits;
    } else {
        search_hits_free(asking.hits);
    }
    return err;
}
