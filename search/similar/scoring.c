/* SPDX-License-Identifier: Apache-2.0 */
#include "scoring.h"

#include "../query/hits.h"
#include "system/array.h"

/* A claim without a word in common needs this likeness to be listed. */
#define LIKENESS_MIN 0.3

/* The index may have titles from drafts and from hidden records. */
static void read_wording(struct search_scoring *scoring,
                         const struct store_check *check)
{
    search_wording_begin(&scoring->wording, check->claim);
    for (size_t i = 0; i < check->statements->verdict_count; i++) {
        const struct store_verdict *verdict = &check->statements->verdicts[i];

        if (search_filter_reads(&scoring->filter, &verdict->item)) {
            search_wording_add_review(
                &scoring->wording, verdict->verdict.review_url,
                verdict->verdict.headline.len > 0 ? verdict->verdict.headline
                                                  : verdict->verdict.rationale);
        }
    }
    for (size_t i = 0; i < check->statements->source_count; i++) {
        const struct assay_source *source =
            &check->statements->sources[i].source;

        if (source->check.desk.len > 0 &&
            search_filter_reads(&scoring->filter,
                                &check->statements->sources[i].item)) {
            search_wording_add_review(&scoring->wording, source->place.url,
                                      source->note);
        }
    }
}

static double count_pieces(const struct search_terms *terms)
{
    size_t count = 0;

    for (size_t i = 0; i < terms->count; i++) {
        count += SEARCH_TERM_FAMILY(terms->list[i].hash) == SEARCH_PIECES;
    }
    return (double)count;
}

static double count_shared_pieces(const struct search_terms *a,
                                  const struct search_terms *b)
{
    struct search_shared shared = {0};
    size_t count = 0;

    while (search_terms_next_shared(a, b, &shared)) {
        count += SEARCH_TERM_FAMILY(a->list[shared.in_a].hash) == SEARCH_PIECES;
    }
    return (double)count;
}

static double likeness_of(const struct search_terms *a,
                          const struct search_terms *b, double shared)
{
    return shared > 0 ? 2 * shared / (count_pieces(a) + count_pieces(b)) : 0;
}

/* Returns whether the claim is alike at all. */
static bool score(struct search_scoring *scoring, struct search_scored *scored)
{
    struct search_stemmers *stemmers = &scoring->filter.index->stemmers;
    const struct store_check *check = scored->hit.check;
    struct search_terms *terms = &scoring->terms;
    struct search_terms *own = &scored->terms;

    read_wording(scoring, check);
    if (scoring->wording.text.has_failed) {
        return false;
    }
    /* A wording's first line is the claim's text. */
    search_terms_with_head(terms, stemmers, scoring->wording.languages,
                           assay_buffer_bytes(&scoring->wording.text),
                           check->claim->text.len, own);
    search_ranking_score(&scoring->ranking, terms, scored->scores);
    (void)search_sql_ok(&scoring->filter.index->sql,
                        assay_buffer_err(&own->buffer));
    const double shared = count_shared_pieces(own, &scoring->question);

    scored->share = shared > 0 ? shared / count_pieces(own) : 0;
    scored->hit.likeness = likeness_of(own, &scoring->question, shared);
    scored->is_same_text =
        search_words_equal(scoring->filter.query->words, check->claim->text);
    return scored->scores[SEARCH_STEMS] > 0 ||
           scored->hit.likeness >= LIKENESS_MIN;
}

static bool is_joined_to_one(const struct search_scoring *scoring,
                             const struct store_check *check)
{
    for (size_t i = 0; i < scoring->count; i++) {
        for (size_t n = 1; n < check->statement_count; n++) {
            if (assay_id_equal(&check->statements[n].item->id,
                               &scoring->list[i].hit.record)) {
                return true;
            }
        }
    }
    return false;
}

static bool is_listed(const struct search_scoring *scoring, uint64_t claim)
{
    for (size_t i = 0; i < scoring->count; i++) {
        if (scoring->list[i].hit.check->item->row->lsn == claim) {
            return true;
        }
    }
    return false;
}

/* Of claims that score the same, the older one comes first. */
static int compare_scored(const void *left, const void *right)
{
    const struct search_scored *a = left;
    const struct search_scored *b = right;

    if (a->is_same_text != b->is_same_text) {
        return a->is_same_text ? -1 : 1;
    }
    if (a->score != b->score) {
        return a->score > b->score ? -1 : 1;
    }
    return system_array_order(a->hit.check->item->row->lsn,
                              b->hit.check->item->row->lsn);
}

void search_scoring_begin(struct search_scoring *scoring)
{
    struct search_index *index = scoring->filter.index;

    scoring->asked.text = scoring->filter.query->words;
    /* The question's language is not known: it may be any of the ledger's. */
    search_terms_of(&scoring->question, &index->stemmers,
                    index->state.languages, scoring->filter.query->words);
    search_ranking_init(&scoring->ranking, index, &scoring->question);
}

void search_scoring_end(struct search_scoring *scoring)
{
    struct assay_buffer *buffer = &scoring->question.buffer;

    while (scoring->count > 0) {
        search_scored_clear(&scoring->list[--scoring->count]);
    }
    search_ranking_clear(&scoring->ranking);
    assay_buffer_clear(&scoring->asked.tokens);
    assay_buffer_clear_for(&scoring->wording.text, buffer);
    assay_buffer_clear_for(&scoring->terms.buffer, buffer);
    (void)search_sql_ok(&scoring->filter.index->sql, assay_buffer_err(buffer));
    assay_buffer_clear(buffer);
}

enum search_outcome search_scoring_add(struct search_scoring *scoring,
                                       uint64_t claim, bool is_near)
{
    struct search_filter *filter = &scoring->filter;
    struct store_row row;

    if (is_listed(scoring, claim) || !search_filter_row(filter, claim, &row) ||
        (scoring->except != NULL &&
         assay_id_equal(scoring->except, &row.record.id))) {
        return SEARCH_LEFT_OUT;
    }
    struct search_scored scored = {.hit.check =
                                       search_filter_brief_check(filter, &row)};
    const bool passes = search_filter_pass(filter, &scored.hit) != 0 &&
                        !(filter->query->is_joined_once &&
                          is_joined_to_one(scoring, scored.hit.check));

    if (passes && (score(scoring, &scored) || is_near)) {
        scoring->list[scoring->count++] = scored;
        return SEARCH_ADDED;
    }
    search_scored_clear(&scored);
    return passes ? SEARCH_UNLIKE : SEARCH_LEFT_OUT;
}

void search_scoring_sort(struct search_scoring *scoring, size_t from,
                         bool by_meaning)
{
    struct search_best best = {};

    for (size_t i = 0; i < scoring->count; i++) {
        struct search_scored *one = &scoring->list[i];

        if (by_meaning && one->fit == 0 && scoring->meaning.fit.asked.len > 0) {
            read_wording(scoring, one->hit.check);
            one->fit =
                search_fit_of(&scoring->meaning.fit,
                              assay_buffer_bytes(&scoring->wording.text));
        }
        search_ranking_raise(best.words, one->scores);
        best.fit = one->fit > best.fit ? one->fit : best.fit;
    }
    for (size_t i = 0; i < scoring->count; i++) {
        struct search_scored *one = &scoring->list[i];
        struct search_neighbour near = search_meaning_of(
            &scoring->meaning, one->hit.check->item->row->lsn);

        one->hit.nearness = near.nearness;
        near.fit = one->fit;
        one->score = by_meaning ? search_meaning_score(&scoring->meaning,
                                                       &scoring->ranking, &near,
                                                       one->scores, &best)
                                : search_ranking_sum(one->scores, best.words);
    }
    qsort(scoring->list + from, scoring->count - from, sizeof(*scoring->list),
          compare_scored);
}

double search_scored_compare(const struct search_scored *a,
                             const struct search_scored *b)
{
    return likeness_of(&a->terms, &b->terms,
                       count_shared_pieces(&a->terms, &b->terms));
}

void search_scored_clear(struct search_scored *scored)
{
    search_hit_clear(&scored->hit);
    assay_buffer_clear(&scored->terms.buffer);
}
