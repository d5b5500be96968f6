/* SPDX-License-Identifier: Apache-2.0 */
#include "proposals.h"

#include "../index/wording.h"
#include "../similar/ranking.h"
#include "protocol/text.h"
#include "verbatim.h"

#include <math.h>
#include <stdlib.h>
#include <unictype.h>

/* Claims that are scored for a sentence; the last is the others' rival. More
 * are read while they have all its words, or are not for the asker. */
#define SCORED_MAX 10
#define READ_MAX 40

#define RELATED_MAX 3

/* A score is the weight of the shared words times the lead over the rival. A
 * word that only one claim has weighs 1. The score rises with the share of the
 * claim, and falls with the sentence's length, since each word is another
 * chance for a match. The values are from trials with the training posts of
 * tests/bench/bench_thread.py, and with speeches of the 1990s. */
#define LEAD_MAX 3.0F
#define LENGTH_MIN 8.0F
#define SCORE_RELATED 2.15F
#define SCORE_WEAK 1.35F

/* Some claim of a large ledger has any two words, however rare they are. */
#define SHARED_MIN 3

/* A word that the text keeps using is its subject, and says less about one
 * sentence. After so many uses, it has half its weight. */
#define USES_MAX 4
#define RECENT_TERMS_MAX 4096

/* In a small ledger all words look rare, and there are no rivals. So a word
 * weighs 1 only from so many bits on, and the rival has at least this weight.
 */
#define UNIT_MIN 6.0F
#define RIVAL_MIN 1.0F

/* Words are no rarer in a huge ledger than in a large one. */
#define UNIT_MAX 13.5F

/* With these shares of a claim's words, their weight doesn't matter. */
#define SHARE_RELATED 0.7F
#define SHARE_WEAK 0.5F

struct proposal {
    uint64_t lsn;
    float rank;   /* By BM25. */
    float weight; /* Of the shared words; names count twice. */
    size_t shared_count;
    float share;
    float score;
};

struct asking {
    struct search_marking *marking;
    struct search_terms question;
    struct search_ranking ranking;
    struct search_wording wording; /* These two are of one claim. */
    struct search_terms terms;
    struct proposal list[SCORED_MAX];
    size_t count;
};

struct overlap {
    size_t count;
    float weight;
};

static uint8_t *uses_of(struct asking *asking, size_t term)
{
    struct search_recent_terms *recent = &asking->marking->recent;

    return &recent->counts[(asking->question.list[term].hash >> 16) %
                           sizeof(recent->counts)];
}

static void note_uses(struct asking *asking)
{
    struct search_recent_terms *recent = &asking->marking->recent;

    if (recent->total > RECENT_TERMS_MAX) {
        memset(recent, 0, sizeof(*recent));
    }
    recent->total += asking->question.count;
    for (size_t i = 0; i < asking->question.count; i++) {
        if (*uses_of(asking, i) < USES_MAX) {
            ++*uses_of(asking, i);
        }
    }
}

/* Reads a text's terms, and finds those that the question has, too. */
static struct overlap overlap_with(struct asking *asking,
                                   struct assay_bytes text)
{
    struct overlap overlap = {0, 0};

    search_terms_of(&asking->terms, &asking->ranking.index->stemmers,
                    asking->wording.languages, text);
    for (size_t i = 0; i < asking->question.count; i++) {
        if (search_terms_count(&asking->terms, asking->question.list[i].hash) >
            0) {
            overlap.count++;
            overlap.weight += asking->ranking.weights[i] * USES_MAX /
                              (float)(USES_MAX + *uses_of(asking, i));
        }
    }
    return overlap;
}

/* Numbers count as names. */
static float weigh_names(struct asking *asking, struct assay_bytes text)
{
    struct assay_buffer names = {0};
    struct search_word word = {.end = 0};

    while (search_word_next(text, &word)) {
        size_t pos = word.begin;
        const uint32_t first = assay_text_next(text, &pos);

        if (uc_is_upper(first) || uc_is_digit(first)) {
            assay_buffer_add(&names, word.written);
            assay_buffer_add_byte(&names, ' ');
        }
    }
    const float weight =
        overlap_with(asking, assay_buffer_bytes(&names)).weight;

    assay_buffer_clear_for(&names, &asking->terms.buffer);
    return weight;
}

/* The index may have words of drafts, so only the claim itself is weighed. */
static struct proposal weigh(struct asking *asking,
                             const struct search_candidate *candidate)
{
    const struct assay_bytes text = candidate->claim.text;
    struct proposal proposal = {.lsn = candidate->row.lsn};
    float ranks[SEARCH_FAMILIES];

    search_wording_begin(&asking->wording, &candidate->claim);
    const struct overlap all =
        overlap_with(asking, assay_buffer_bytes(&asking->wording.text));

    search_ranking_score(&asking->ranking, &asking->terms, ranks);
    proposal.rank = ranks[SEARCH_STEMS];
    proposal.shared_count = all.count;
    if (all.count >= 2) {
        const size_t own_count = overlap_with(asking, text).count;

        if (own_count > 0) {
            proposal.share = (float)own_count / (float)asking->terms.count;
        }
        proposal.weight = all.weight + weigh_names(asking, text);
    }
    return proposal;
}

/* The many wordings of one check must not crowd out the claims that count. */
static uint64_t next_claim(struct asking *asking)
{
    uint64_t lsn;

    do {
        lsn = search_ranking_next(&asking->ranking);
    } while (lsn != 0 && search_marking_rules_out(asking->marking, lsn));
    return lsn;
}

static void read_claims(struct asking *asking, size_t sentence,
                        size_t word_count)
{
    struct search_candidate candidate;

    for (size_t i = 0; i < READ_MAX; i++) {
        const uint64_t lsn = next_claim(asking);

        if (lsn == 0) {
            return;
        }
        if (!search_marking_read(asking->marking, lsn, &candidate)) {
            continue;
        }
        const struct proposal proposal = weigh(asking, &candidate);
        const bool has_all =
            word_count > 1 && proposal.shared_count >= word_count;

        search_verbatim_near(asking->marking, &candidate, sentence);
        if (asking->count < SCORED_MAX) {
            asking->list[asking->count++] = proposal;
        }
        if (asking->count == SCORED_MAX && !has_all) {
            return;
        }
    }
}

static int compare_scores(const void *left, const void *right)
{
    const struct proposal *a = left;
    const struct proposal *b = right;

    if (a->score != b->score) {
        return a->score > b->score ? -1 : 1;
    }
    return (a->lsn > b->lsn) - (a->lsn < b->lsn);
}

static void score_all(struct asking *asking, size_t word_count)
{
    const float chances = sqrtf(fmaxf((float)word_count, LENGTH_MIN));
    const float rarest = search_ranking_weight(&asking->ranking, 1);
    const float unit = fminf(fmaxf(rarest, UNIT_MIN), UNIT_MAX);
    const float rival =
        fmaxf(asking->list[SCORED_MAX - 1].rank, RIVAL_MIN * unit);

    for (size_t i = 0; i < asking->count; i++) {
        struct proposal *proposal = &asking->list[i];
        const float lead = proposal->rank / rival;

        proposal->score = proposal->weight / unit * fminf(lead, LEAD_MAX) *
                          (1 + proposal->share) / chances;
        if (proposal->share >= SHARE_RELATED) {
            proposal->score += SCORE_RELATED;
        } else if (proposal->shared_count < SHARED_MIN) {
            proposal->score = fminf(proposal->score, SCORE_WEAK);
        } else if (proposal->share >= SHARE_WEAK) {
            proposal->score = fmaxf(proposal->score, SCORE_WEAK);
        }
    }
    qsort(asking->list, asking->count, sizeof(*asking->list), compare_scores);
}

static void mark_related(struct asking *asking, struct fmt_range range)
{
    struct search_marking *marking = asking->marking;
    size_t count = 0;

    for (size_t i = 0; i < asking->count && count < RELATED_MAX; i++) {
        const float score = asking->list[i].score;
        const struct search_claim_mark mark = {
            .range = range,
            .degree = score >= SCORE_RELATED ? SEARCH_DEGREE_RELATED
                                             : SEARCH_DEGREE_WEAK,
            .score = score};
        struct store_row row;

        if (score >= SCORE_WEAK &&
            search_filter_row(&marking->filter, asking->list[i].lsn, &row) &&
            search_marking_add(marking, &row, mark)) {
            count++;
        }
    }
}

void search_proposals_mark(struct search_marking *marking, size_t sentence)
{
    struct search_index *index = marking->filter.index;
    const struct assay_bytes text =
        search_marking_text(marking, sentence, sentence);
    struct asking asking = {.marking = marking,
                            .question.skips_pieces = true,
                            .terms.skips_pieces = true};

    /* A word has a stem for each language of the ledger, so one counts them. */
    search_terms_of(&asking.terms, &index->stemmers, 1, text);
    const size_t word_count = asking.terms.count;

    search_terms_of(&asking.question, &index->stemmers, index->state.languages,
                    text);
    if (word_count > 0) {
        search_ranking_init(&asking.ranking, index, &asking.question);
        read_claims(&asking, sentence, word_count);
        score_all(&asking, word_count);
        mark_related(&asking, marking->sentences.list[sentence].range);
        note_uses(&asking);
        search_ranking_clear(&asking.ranking);
    }
    assay_buffer_clear_for(&asking.wording.text, &asking.question.buffer);
    assay_buffer_clear_for(&asking.terms.buffer, &asking.question.buffer);
    search_marking_is_ok(marking, assay_buffer_err(&asking.question.buffer));
    assay_buffer_clear(&asking.question.buffer);
}
