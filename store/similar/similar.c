/* SPDX-License-Identifier: Apache-2.0 */
#include "similar.h"

#include "../catalog/follow.h"
#include "../catalog/wording.h"
#include "../internal.h"
#include "../search/hits.h"
#include "../search/sieve.h"
#include "../words/address.h"
#include "../words/array.h"
#include "difference.h"
#include "ranking.h"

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
    struct store_hit hit;
    float scores[STORE_FAMILIES];
    float score;
    double share;
    bool is_same_text;
};

struct asking {
    struct store_sieve sieve;
    const struct assay_id *except;
    struct assay_bytes text;
    size_t limit;
    struct store_hits *hits;
    struct scored *scored;
    size_t count;
    struct store_ranking ranking;
    struct store_terms question;
    struct store_wording wording; /* These two are of one claim. */
    struct store_terms terms;
};

/* The index may have titles from drafts and from hidden records. */
static void read_wording(struct asking *asking, const struct store_chain *chain)
{
    store_wording_begin(&asking->wording, &chain->claim);
    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_chain_verdict *verdict = &chain->verdicts[i];

        if (store_sieve_reads(&asking->sieve, &verdict->item)) {
            store_wording_add_review(&asking->wording,
                                     verdict->verdict.review_url,
                                     verdict->verdict.rationale);
        }
    }
    for (size_t i = 0; i < chain->source_count; i++) {
        const struct assay_source *source = &chain->sources[i].source;

        if (source->check.desk.len > 0 &&
            store_sieve_reads(&asking->sieve, &chain->sources[i].item)) {
            store_wording_add_review(&asking->wording, source->place.url,
                                     source->note);
        }
    }
}

/* How many different pieces of some terms are among others. */
static double pieces_in(const struct store_terms *terms,
                        const struct store_terms *others)
{
    size_t count = 0;

    for (size_t i = 0; i < terms->count; i++) {
        const uint64_t hash = terms->list[i].hash;

        count += STORE_TERM_FAMILY(hash) == STORE_PIECES &&
                 (terms == others || store_terms_count(others, hash) > 0);
    }
    return (double)count;
}

/* Returns whether the claim is alike at all. */
static bool score(struct asking *asking, struct scored *scored)
{
    struct store_stemmers *stemmers = &asking->sieve.catalog->stemmers;
    const struct store_chain *chain = scored->hit.chain;
    struct store_terms *terms = &asking->terms;

    read_wording(asking, chain);
    store_terms_of(terms, stemmers, asking->wording.languages,
                   assay_buffer_bytes(&asking->wording.text));
    store_ranking_score(&asking->ranking, terms, scored->scores);
    store_terms_of(terms, stemmers, 0, chain->claim.text);
    const double shared = pieces_in(terms, &asking->question);
    if (shared > 0) {
        const double own = pieces_in(terms, terms);

        scored->share = shared / own;
        scored->hit.likeness =
            2 * shared /
            (own + pieces_in(&asking->question, &asking->question));
    }
    scored->is_same_text = store_words_equal(asking->text, chain->claim.text);
    return scored->scores[STORE_STEMS] > 0 ||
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
    struct store_sieve *sieve = &asking->sieve;
    struct store_row row;
    size_t unlike_count = 0;

    while (asking->count < asking->limit + SPARE && unlike_count < UNLIKE_MAX &&
           !store_sieve_is_spent(sieve)) {
        const uint64_t lsn = store_ranking_next(&asking->ranking);

        if (lsn == 0) {
            return;
        }
        if (!store_sieve_row(sieve, lsn, &row) ||
            (asking->except != NULL &&
             assay_id_equal(asking->except, &row.record.id))) {
            continue;
        }
        struct scored scored = {.hit.chain = store_sieve_chain(sieve, &row)};
        const bool passes = store_sieve_pass(sieve, &scored.hit) != 0 &&
                            !(sieve->query->is_joined_once &&
                              is_joined_to_one(asking, scored.hit.chain));
        if (passes && score(asking, &scored)) {
            asking->scored[asking->count++] = scored;
        } else {
            unlike_count += passes;
            store_hit_clear(&scored.hit);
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
    return store_array_order(a->hit.chain->item.row->lsn,
                             b->hit.chain->item.row->lsn);
}

static void sort(struct asking *asking)
{
    float best[STORE_FAMILIES] = {0};

    for (size_t i = 0; i < asking->count; i++) {
        store_ranking_raise(best, asking->scored[i].scores);
    }
    for (size_t i = 0; i < asking->count; i++) {
        asking->scored[i].score =
            store_ranking_sum(asking->scored[i].scores, best);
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
        struct store_hit *hit = &asking->scored[i].hit;

        if (i >= asking->limit) {
            store_hit_clear(hit);
            continue;
        }
        hit->snippet = (struct store_snippet){.field = STORE_FIELD_CLAIM,
                                              .text = hit->chain->claim.text};
        hit->differences = store_difference_find(
            &asking->sieve.catalog->stemmers, hit->chain->claim.lang,
            asking->text, &hit->snippet);
        hit->is_likely =
            i == 0 && hit->differences == 0 && is_first_likely(asking);
        asking->hits->list[asking->hits->count++] = *hit;
    }
    asking->count = 0;
}

static void find(struct store_catalog *catalog, void *context)
{
    struct asking *asking = context;
    struct assay_buffer *buffer = &asking->question.buffer;

    store_hits_empty(asking->hits);
    store_sieve_begin(&asking->sieve, catalog);
    asking->hits->is_similar = true;
    asking->hits->is_behind = store_catalog_read(
        catalog, asking->sieve.view, asking->sieve.asker->is_hurried, false);
    /* The question's language is not known: it may be any of the ledger's. */
    store_terms_of(&asking->question, &catalog->stemmers,
                   catalog->state.languages, asking->text);
    store_ranking_init(&asking->ranking, catalog, &asking->question);
    gather(asking);
    sort(asking);
    hand_over(asking);
    store_ranking_clear(&asking->ranking);
    assay_buffer_clear_for(&asking->wording.text, buffer);
    assay_buffer_clear_for(&asking->terms.buffer, buffer);
    (void)store_sql_ok(&catalog->sql, assay_buffer_err(buffer));
    assay_buffer_clear(buffer);
}

/* Returns no hits, NULL, if the address is not known. */
static enum assay_err find_address(const struct asking *asking,
                                   struct store_hits **hits_out)
{
    struct store_query query = *asking->sieve.query;
    struct store_hits *hits = NULL;

    query.sort = STORE_SORT_BEST;
    query.after = ASSAY_BYTES_NONE;
    query.with_pages = false;
    query.limit = asking->limit;
    const enum assay_err err =
        store_search(asking->sieve.view, asking->sieve.asker, &query, &hits);
    if (err != ASSAY_OK || hits->count == 0) {
        store_hits_free(hits);
        return err;
    }
    const enum store_field field = hits->list[0].snippet.field;
    hits->list[0].is_likely =
        field != STORE_FIELD_SOURCE &&
        (hits->count == 1 || hits->list[1].snippet.field != field);
    hits->next[0] = '\0';
    *hits_out = hits;
    return ASSAY_OK;
}

static enum assay_err find_text(struct asking *asking)
{
    const struct store_sieve *sieve = &asking->sieve;
    enum assay_err err =
        store_hits_new(sieve->query, asking->limit, &asking->hits);

    if (err == ASSAY_OK) {
        asking->scored = calloc(asking->limit + SPARE, sizeof(*asking->scored));
        err = asking->scored == NULL
                  ? ASSAY_E_NOMEM
                  : store_catalog_use(sieve->view->ledger,
                                      !sieve->asker->is_hurried, find, asking);
    }
    free(asking->scored);
    return err;
}

/* Whoever begins with a phrase or excludes a word wants exact matches. */
static bool is_sentence(struct assay_bytes text)
{
    struct store_word word = {.end = 0};
    size_t count = 0;
    bool excludes = false;

    while (store_word_next(text, &word)) {
        excludes |=
            word.begin >= 2 && memcmp(text.data + word.begin - 2, " -", 2) == 0;
        count++;
    }
    return count >= SENTENCE_WORDS && !store_address_is(text) &&
           (count > 3 * SENTENCE_WORDS || (!excludes && text.data[0] != '"'));
}

enum assay_err store_similar(struct store_view *view,
                             const struct store_asker *asker,
                             const struct store_query *query,
                             const struct assay_id *except,
                             struct store_hits **hits_out)
{
    struct asking asking = {
        .sieve = {.view = view, .asker = asker, .query = query},
        .except = except,
        .text = query->words,
        .limit = query->limit == 0 ? LIMIT_DEFAULT : query->limit,
    };
    enum assay_err err = ASSAY_OK;

    if (except == NULL && store_address_is(query->words)) {
        err = find_address(&asking, &asking.hits);
    }
    if (err == ASSAY_OK && asking.hits == NULL) {
        err = find_text(&asking);
    }
    if (err == ASSAY_OK) {
        *hits_out = asking.hits;
    } else {
        store_hits_free(asking.hits);
    }
    return err;
}

enum assay_err store_search_or_similar(struct store_view *view,
                                       const struct store_asker *asker,
                                       const struct store_query *query,
                                       struct store_hits **hits_out)
{
    struct store_query few = *query;
    struct store_hits *hits = NULL;
    const enum assay_err err = store_search(view, asker, query, &hits);
    const bool has_nothing =
        err == ASSAY_OK
            ? hits->count == 0 && hits->next[0] == '\0'
            : err == ASSAY_E_LIMIT && query->limit <= STORE_SEARCH_LIMIT_MAX;

    if (has_nothing && query->after.len == 0 && query->url.len == 0 &&
        is_sentence(query->words)) {
        store_hits_free(hits);
        few.limit = few.limit < LIMIT_DEFAULT ? few.limit : 0;
        return store_similar(view, asker, &few, NULL, hits_out);
    }
    if (err == ASSAY_OK) {
        *hits_out = hits;
    }
    return err;
}

const char *store_difference_name(enum store_difference difference)
{
    if (difference == STORE_DIFFERS_NUMBER) {
        return "number";
    }
    return difference == STORE_DIFFERS_NAME ? "name" : "negation";
}
