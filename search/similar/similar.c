/* SPDX-License-Identifier: Apache-2.0 */
#include "similar.h"

#include "../index/update.h"
#include "../index/wording.h"
#include "../query/filter.h"
#include "../query/hits.h"
#include "../words/url_terms.h"
#include "difference.h"
#include "ranking.h"
#include "store/internal.h"
#include "system/array.h"

#define LIMIT_DEFAULT 5

/* Claims beyond the limit that are scored again. The first one is compared with
 * the mean of RIVALS others. */
#define SPARE 7
#define RIVALS 5

/* The search ends after this many claims that are not alike at all. */
#define UNLIKE_MAX 100

/* A claim without a word in common needs this likeness to be listed. */
#define LIKENESS_MIN 0.3

/* The first claim is the likely one if it is nearly the same text; or if it has
 * this lead over its rivals, and the question has this share of its pieces. */
#define LIKENESS_SURE 0.85
#define LEAD_MIN 1.5
#define SHARE_MIN 0.35

/* With fewer words, a search means just these words. */
#define SENTENCE_WORDS 4

struct scored {
    struct search_hit hit;
    float scores[SEARCH_FAMILIES];
    float score;
    double share;
    bool is_same_text;
};

struct asking {
    struct search_filter filter;
    const struct assay_id *except;
    struct assay_bytes text;
    size_t limit;
    struct search_hits *hits;
    struct scored *scored;
    size_t count;
    struct search_ranking ranking;
    struct search_terms question;
    struct search_wording wording; /* These two are of one claim. */
    struct search_terms terms;
};

/* The index may have titles from drafts and from hidden records. */
static void read_wording(struct asking *asking, const struct store_chain *chain)
{
    search_wording_begin(&asking->wording, &chain->claim);
    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_chain_verdict *verdict = &chain->verdicts[i];

        if (search_filter_reads(&asking->filter, &verdict->item)) {
            search_wording_add_review(
                &asking->wording, verdict->verdict.review_url,
                verdict->verdict.headline.len > 0 ? verdict->verdict.headline
                                                  : verdict->verdict.rationale);
        }
    }
    for (size_t i = 0; i < chain->source_count; i++) {
        const struct assay_source *source = &chain->sources[i].source;

        if (source->check.desk.len > 0 &&
            search_filter_reads(&asking->filter, &chain->sources[i].item)) {
            search_wording_add_review(&asking->wording, source->place.url,
                                      source->note);
        }
    }
}

/* How many different pieces of some terms are among others. */
static double pieces_in(const struct search_terms *terms,
                        const struct search_terms *others)
{
    size_t count = 0;

    for (size_t i = 0; i < terms->count; i++) {
        const uint64_t hash = terms->list[i].hash;

        count += SEARCH_TERM_FAMILY(hash) == SEARCH_PIECES &&
                 (terms == others || search_terms_count(others, hash) > 0);
    }
    return (double)count;
}

/* Returns whether the claim is alike at all. */
static bool score(struct asking *asking, struct scored *scored)
{
    struct search_stemmers *stemmers = &asking->filter.index->stemmers;
    const struct store_chain *chain = scored->hit.chain;
    struct search_terms *terms = &asking->terms;

    read_wording(asking, chain);
    search_terms_of(terms, stemmers, asking->wording.languages,
                    assay_buffer_bytes(&asking->wording.text));
    search_ranking_score(&asking->ranking, terms, scored->scores);
    search_terms_of(terms, stemmers, 0, chain->claim.text);
    const double shared = pieces_in(terms, &asking->question);
    if (shared > 0) {
        const double own = pieces_in(terms, terms);

        scored->share = shared / own;
        scored->hit.likeness =
            2 * shared /
            (own + pieces_in(&asking->question, &asking->question));
    }
    scored->is_same_text = search_words_equal(asking->text, chain->claim.text);
    return scored->scores[SEARCH_STEMS] > 0 ||
           scored->hit.likeness >= LIKENESS_MIN;
}

static bool is_joined_to_one(const struct asking *asking,
                             const struct store_chain *chain)
{
    for (size_t i = 0; i < asking->count; i++) {
        for (size_t n = 0; n < chain->joined_count; n++) {
            if (assay_id_equal(&chain->joined[n].item.id,
                               &asking->scored[i].hit.record)) {
                return true;
            }
        }
    }
    return false;
}

static void gather(struct asking *asking)
{
    struct search_filter *filter = &asking->filter;
    struct store_row row;
    size_t unlike_count = 0;

    while (asking->count < asking->limit + SPARE && unlike_count < UNLIKE_MAX &&
           !search_filter_is_spent(filter)) {
        const uint64_t lsn = search_ranking_next(&asking->ranking);

        if (lsn == 0) {
            return;
        }
        if (!search_filter_row(filter, lsn, &row) ||
            (asking->except != NULL &&
             assay_id_equal(asking->except, &row.record.id))) {
            continue;
        }
        struct scored scored = {.hit.chain = search_filter_chain(filter, &row)};
        const bool passes = search_filter_pass(filter, &scored.hit) != 0 &&
                            !(filter->query->is_joined_once &&
                              is_joined_to_one(asking, scored.hit.chain));
        if (passes && score(asking, &scored)) {
            asking->scored[asking->count++] = scored;
        } else {
            unlike_count += passes;
            search_hit_clear(&scored.hit);
        }
    }
}

/* Of claims that score the same, the older one comes first. */
static int compare_scored(const void *left, const void *right)
{
    const struct scored *a = left;
    const struct scored *b = right;

    if (a->is_same_text != b->is_same_text) {
        return a->is_same_text ? -1 : 1;
    }
    if (a->score != b->score) {
        return a->score > b->score ? -1 : 1;
    }
    return system_array_order(a->hit.chain->item.row->lsn,
                              b->hit.chain->item.row->lsn);
}

static void sort(struct asking *asking)
{
    float best[SEARCH_FAMILIES] = {0};

    for (size_t i = 0; i < asking->count; i++) {
        search_ranking_raise(best, asking->scored[i].scores);
    }
    for (size_t i = 0; i < asking->count; i++) {
        asking->scored[i].score =
            search_ranking_sum(asking->scored[i].scores, best);
    }
    qsort(asking->scored, asking->count, sizeof(*asking->scored),
          compare_scored);
}

/* A lead means little among a handful of claims, so the share must be larger.
 */
static bool is_first_likely(const struct asking *asking)
{
    const struct scored *first = &asking->scored[0];
    double rivals = 0;
    size_t count = 0;

    while (count < RIVALS && count + 1 < asking->count) {
        rivals += asking->scored[++count].score;
    }
    return first->hit.likeness >= LIKENESS_SURE ||
           (first->score * (double)count >= LEAD_MIN * rivals &&
            first->share >= (count < RIVALS ? LEAD_MIN : 1) * SHARE_MIN);
}

static void hand_over(struct asking *asking)
{
    for (size_t i = 0; i < asking->count; i++) {
        struct search_hit *hit = &asking->scored[i].hit;

        if (i >= asking->limit) {
            search_hit_clear(hit);
            continue;
        }
        hit->snippet = (struct search_snippet){.field = SEARCH_FIELD_CLAIM,
                                               .text = hit->chain->claim.text};
        hit->differences = search_difference_find(
            &asking->filter.index->stemmers, hit->chain->claim.lang,
            asking->text, &hit->snippet);
        hit->is_likely =
            i == 0 && hit->differences == 0 && is_first_likely(asking);
        asking->hits->list[asking->hits->count++] = *hit;
    }
    asking->count = 0;
}

static void find(struct search_index *index, void *context)
{
    struct asking *asking = context;
    struct assay_buffer *buffer = &asking->question.buffer;

    search_hits_empty(asking->hits);
    search_filter_begin(&asking->filter, index);
    asking->hits->is_similar = true;
    asking->hits->is_behind = search_index_read(
        index, asking->filter.view, asking->filter.asker->has_budget, false);
    /* The question's language is not known: it may be any of the ledger's. */
    search_terms_of(&asking->question, &index->stemmers, index->state.languages,
                    asking->text);
    search_ranking_init(&asking->ranking, index, &asking->question);
    gather(asking);
    sort(asking);
    hand_over(asking);
    search_ranking_clear(&asking->ranking);
    assay_buffer_clear_for(&asking->wording.text, buffer);
    assay_buffer_clear_for(&asking->terms.buffer, buffer);
    (void)search_sql_ok(&index->sql, assay_buffer_err(buffer));
    assay_buffer_clear(buffer);
}

/* Returns no hits, NULL, if the address is not known. */
static enum assay_err find_address(const struct asking *asking,
                                   struct search_hits **hits_out)
{
    struct search_query query = *asking->filter.query;
    struct search_hits *hits = NULL;

    query.sort = SEARCH_SORT_BEST;
    query.after = ASSAY_BYTES_NONE;
    query.with_pages = false;
    query.limit = asking->limit;
    const enum assay_err err =
        search_claims(asking->filter.view, asking->filter.asker, &query, &hits);
    if (err != ASSAY_OK || hits->count == 0) {
        search_hits_free(hits);
        return err;
    }
    const enum search_field field = hits->list[0].snippet.field;
    hits->list[0].is_likely =
        field != SEARCH_FIELD_SOURCE &&
        (hits->count == 1 || hits->list[1].snippet.field != field);
    hits->next[0] = '\0';
    *hits_out = hits;
    return ASSAY_OK;
}

static enum assay_err find_text(struct asking *asking)
{
    const struct search_filter *filter = &asking->filter;
    enum assay_err err =
        search_hits_new(filter->query, asking->limit, &asking->hits);

    if (err == ASSAY_OK) {
        asking->scored = calloc(asking->limit + SPARE, sizeof(*asking->scored));
        err = asking->scored == NULL
                  ? ASSAY_E_NOMEM
                  : search_index_use(filter->view->ledger,
                                     filter->asker->has_budget
                                         ? SEARCH_FALLBACK_QUICK
                                         : SEARCH_FALLBACK_ANY,
                                     find, asking);
    }
    free(asking->scored);
    return err;
}

/* Whoever begins with a phrase or excludes a word wants exact matches. */
static bool is_sentence(struct assay_bytes text)
{
    struct search_word word = {.end = 0};
    size_t count = 0;
    bool excludes = false;

    while (search_word_next(text, &word)) {
        excludes |=
            word.begin >= 2 && memcmp(text.data + word.begin - 2, " -", 2) == 0;
        count++;
    }
    return count >= SENTENCE_WORDS && !search_address_is(text) &&
           (count > 3 * SENTENCE_WORDS || (!excludes && text.data[0] != '"'));
}

enum assay_err search_similar(struct store_view *view,
                              const struct search_asker *asker,
                              const struct search_query *query,
                              const struct assay_id *except,
                              struct search_hits **hits_out)
{
    struct asking asking = {
        .filter = {.view = view, .asker = asker, .query = query},
        .except = except,
        .text = query->words,
        .limit = query->limit == 0 ? LIMIT_DEFAULT : query->limit,
    };
    enum assay_err err = ASSAY_OK;

    if (except == NULL && search_address_is(query->words)) {
        err = find_address(&asking, &asking.hits);
    }
    if (err == ASSAY_OK && asking.hits == NULL) {
        err = find_text(&asking);
    }
    if (err == ASSAY_OK) {
        *hits_out = asking.hits;
    } else {
        search_hits_free(asking.hits);
    }
    return err;
}

enum assay_err search_or_similar(struct store_view *view,
                                 const struct search_asker *asker,
                                 const struct search_query *query,
                                 struct search_hits **hits_out)
{
    struct search_query few = *query;
    struct search_hits *hits = NULL;
    const enum assay_err err = search_claims(view, asker, query, &hits);
    const bool has_nothing =
        err == ASSAY_OK
            ? hits->count == 0 && hits->next[0] == '\0'
            : err == ASSAY_E_LIMIT && query->limit <= SEARCH_LIMIT_MAX;

    if (has_nothing && query->after.len == 0 && query->url.len == 0 &&
        is_sentence(query->words)) {
        search_hits_free(hits);
        few.limit = few.limit < LIMIT_DEFAULT ? few.limit : 0;
        return search_similar(view, asker, &few, NULL, hits_out);
    }
    if (err == ASSAY_OK) {
        *hits_out = hits;
    }
    return err;
}

const char *search_difference_name(enum search_difference difference)
{
    if (difference == SEARCH_DIFFERS_NUMBER) {
        return "number";
    }
    return difference == SEARCH_DIFFERS_NAME ? "name" : "negation";
}
