/* SPDX-License-Identifier: Apache-2.0 */
/*
 * If no claim has all of a reader's three or more words, those with more than
 * half of them are listed as the most similar. With a model, related claims
 * follow the matches of two or more words.
 *
 * A thread's address also finds the checks of its posts, but marks none as
 * likely the same claim.
 */
#include "similar.h"

#include "../model/model.h"
#include "../query/hits.h"
#include "../words/url_terms.h"
#include "../words/words.h"
#include "by_text.h"
#include "keywords.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "store/handle.h"
#include "store/url/split.h"

#include <unictype.h>

/* With fewer words, a search means just these words. A model also finds two
 * words in another language. */
#define SENTENCE_WORDS 4
#define MEANING_WORDS 2

/* So many words can state something. */
#define STATEMENT_WORDS 3

/* Addresses in a message that are looked up. */
#define ADDRESSES_MAX 4

struct asking {
    struct store_view *view;
    const struct search_asker *asker;
    struct search_query query;
    bool has_searched; /* For these very words, in vain. */
};

/* The first claim is the likely one if no other is known there in the same way.
 * A message may contradict its link, and a page that is only somebody's source
 * says too little there. */
static enum assay_err add_address(const struct asking *asking,
                                  struct assay_bytes address, bool is_alone,
                                  struct search_hits *hits)
{
    struct search_query query = asking->query;
    struct search_hits *found = NULL;

    query.words = address;
    query.limit += query.limit == 1; /* The second tells whether it is alone. */
    const enum assay_err err =
        search_claims(asking->view, asking->asker, &query, &found);

    for (size_t i = 0; err == ASSAY_OK && i < found->count; i++) {
        struct search_hit *hit = &found->list[i];
        const enum search_field field = hit->snippet.field;

        hit->is_likely = is_alone && i == 0 && field != SEARCH_FIELD_SOURCE &&
                         !hit->is_in_thread &&
                         (found->count == 1 || found->list[1].is_in_thread ||
                          found->list[1].snippet.field != field);
        hits->is_behind = found->is_behind;
        if (is_alone || field != SEARCH_FIELD_SOURCE) {
            search_hits_take(hits, asking->query.limit, hit);
        }
    }
    for (size_t i = 0; err == ASSAY_OK && i < found->replaced.count; i++) {
        search_replaced_add(&hits->replaced, &found->replaced.claims[i]);
    }
    search_hits_free(found);
    return err;
}

/* The bytes before the first sign beyond ASCII, such as “ or an emoji. */
static size_t len_before_sign(struct assay_bytes run)
{
    for (size_t pos = 0, next = 0; pos < run.len; pos = next) {
        const uint32_t code = assay_text_next(run, &next);

        if (code > INT8_MAX &&
            !uc_is_general_category_withtable(code, UC_CATEGORY_MASK_L |
                                                        UC_CATEGORY_MASK_M |
                                                        UC_CATEGORY_MASK_N)) {
            return pos;
        }
    }
    return run.len;
}

/* An address may stand right behind a word, and before a sentence's signs. */
static struct assay_bytes address_in(struct assay_bytes run)
{
    size_t begin = 0;

    while (begin < run.len && !store_url_begins(run, begin)) {
        begin++;
    }
    run = assay_ascii_slice(
        run, begin < run.len ? begin : run.len > 0 && run.data[0] == '(',
        run.len);
    run.len = len_before_sign(run);
    while (run.len > 0 &&
           strchr(".,;:!?'\"]>*", run.data[run.len - 1]) != NULL) {
        run.len--;
    }
    if (run.len > 0 && run.data[run.len - 1] == ')' &&
        memchr(run.data, '(', run.len) == NULL) {
        run.len--;
    }
    return search_address_is(run) ? run : ASSAY_BYTES_NONE;
}

static enum assay_err add_addresses(const struct asking *asking,
                                    struct search_hits *hits)
{
    const struct assay_bytes text = asking->query.words;
    enum assay_err err = ASSAY_OK;

    for (size_t pos = 0, count = 0;
         err == ASSAY_OK && pos < text.len && count < ADDRESSES_MAX;) {
        const size_t end = assay_ascii_until(text, pos, " \t\r\n");
        const struct assay_bytes address =
            address_in(assay_ascii_slice(text, pos, end));

        if (address.len > 0) {
            err = add_address(asking, address, false, hits);
            count++;
        }
        pos = end + 1;
    }
    return err;
}

/* Whoever begins with a phrase or excludes a word wants exact matches. */
static bool is_sentence(struct assay_bytes text, size_t words_min)
{
    struct search_word word = {.end = 0};
    size_t count = 0;
    bool excludes = false;

    while (search_word_next(text, &word)) {
        excludes |=
            word.begin >= 2 && memcmp(text.data + word.begin - 2, " -", 2) == 0;
        count++;
    }
    return count >= words_min && !search_address_is(text) &&
           (count > 3 * SENTENCE_WORDS || (!excludes && text.data[0] != '"'));
}

/* A claim that its address and the words find keeps its marks. */
static void keep_marks(struct search_hits *hits, struct search_hit *by_words)
{
    for (size_t i = 0; by_words->check != NULL && i < hits->count; i++) {
        struct search_hit *hit = &hits->list[i];

        if (hit->closeness == SEARCH_EXACT &&
            by_words->closeness == SEARCH_CLOSE &&
            by_words->asked.mark_count > 0 &&
            store_check_has(hit->check, &by_words->check->item->id)) {
            search_hit_clear(hit);
            *hit = *by_words;
            *by_words = (struct search_hit){.check = NULL};
        }
    }
}

/* Words that are mostly mistyped share too few pieces with their claim. */
static enum assay_err add_mistyped(const struct asking *asking,
                                   struct search_hits *hits)
{
    struct search_hits *found = NULL;
    struct search_stemmers stemmers = {0};
    struct search_compared_text asked = {.text = asking->query.words};
    struct search_comparison comparison;
    enum assay_err err =
        search_claims(asking->view, asking->asker, &asking->query, &found);

    for (size_t i = 0; err == ASSAY_OK && i < found->count; i++) {
        struct search_hit *hit = &found->list[i];

        if (hit->snippet.field == SEARCH_FIELD_CLAIM) {
            hit->closeness = SEARCH_CLOSE;
            err = search_difference_find(&stemmers, &asked, hit->check->claim,
                                         &comparison);
            err = err == ASSAY_OK ? search_difference_show(&comparison, hit)
                                  : err;
            search_hits_take(hits, asking->query.limit, hit);
        }
    }
    search_hits_free(found);
    assay_buffer_clear(&asked.tokens);
    search_stemmers_clear(&stemmers);
    return err == ASSAY_E_LIMIT ? ASSAY_OK : err;
}

/* What the words say about a claim comes before what an address does: a post
 * may link to the page that it contradicts. */
static enum assay_err add_message(const struct asking *asking,
                                  const struct assay_id *except,
                                  struct search_hits *hits)
{
    struct search_hits *found = NULL;
    enum assay_err err = search_by_text(asking->view, asking->asker,
                                        &asking->query, except, &found);

    if (err == ASSAY_OK && found->count > 0 &&
        (found->list[0].is_likely || found->list[0].differences != 0)) {
        search_hits_take(hits, asking->query.limit, &found->list[0]);
    }
    if (err == ASSAY_OK && except == NULL) {
        err = add_addresses(asking, hits);
    }
    if (err == ASSAY_OK && except == NULL && !asking->has_searched &&
        hits->count + search_hits_count_strong(found) == 0 &&
        is_sentence(asking->query.words, MEANING_WORDS)) {
        err = add_mistyped(asking, hits);
    }
    if (err == ASSAY_OK) {
        for (size_t i = 0; i < found->count; i++) {
            keep_marks(hits, &found->list[i]);
            search_hits_take(hits, asking->query.limit, &found->list[i]);
        }
        hits->is_similar = true;
        hits->is_behind = found->is_behind;
        hits->meaning = found->meaning;
    }
    search_hits_free(found);
    return err;
}

/* Matches in the reader's language must not hide a check in another. */
static enum assay_err add_related(const struct asking *asking, size_t limit,
                                  struct search_hits *hits)
{
    struct search_hits *found = NULL;
    const enum assay_err err = search_by_text(asking->view, asking->asker,
                                              &asking->query, NULL, &found);

    for (size_t i = 0; err == ASSAY_OK && i < found->count; i++) {
        if (found->list[i].closeness == SEARCH_RELATED) {
            search_hits_take(hits, limit, &found->list[i]);
        }
    }
    hits->meaning = err == ASSAY_OK ? found->meaning : hits->meaning;
    search_hits_free(found);
    return err;
}

/* All words of "A attacked B" are in "B attacked A", and in its denial. "Legal"
 * is found in "illegal". */
static enum assay_err warn_of_opposites(struct assay_bytes text,
                                        struct search_hits *hits)
{
    struct search_stemmers stemmers = {0};
    struct search_compared_text asked = {.text = text};
    struct search_comparison found;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < hits->count; i++) {
        struct search_hit *hit = &hits->list[i];

        if (hit->snippet.field != SEARCH_FIELD_CLAIM) {
            continue;
        }
        err = search_difference_find(&stemmers, &asked, hit->check->claim,
                                     &found);
        if (err == ASSAY_OK && found.differences != 0 &&
            (found.differences != SEARCH_DIFFERS_WORD ||
             found.asked.mark_count > 0)) {
            err = search_difference_show(&found, hit);
        }
    }
    assay_buffer_clear(&asked.tokens);
    search_stemmers_clear(&stemmers);
    return err;
}

static struct asking asking_of(struct store_view *view,
                               const struct search_asker *asker,
                               const struct search_query *query, size_t limit)
{
    struct asking asking = {view, asker, *query, false};

    asking.query.sort = SEARCH_SORT_BEST;
    asking.query.after = ASSAY_BYTES_NONE;
    asking.query.with_pages = false;
    asking.query.limit = limit == 0 ? SEARCH_SIMILAR_LIMIT_DEFAULT : limit;
    return asking;
}

static enum assay_err hand_over(enum assay_err err, struct search_hits *hits,
                                struct search_hits **hits_out)
{
    if (err == ASSAY_OK) {
        *hits_out = hits;
    } else {
        search_hits_free(hits);
    }
    return err;
}

/* A claim that lacks only a word such as "story" is no weak hit. */
static enum assay_err raise_named(struct assay_bytes words,
                                  struct search_hits *hits)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < hits->count; i++) {
        struct search_hit *hit = &hits->list[i];
        struct search_keywords keywords;

        err = search_keywords_count(words, &hit->check->item->row->record,
                                    &keywords);
        if (err == ASSAY_OK && keywords.conflict == 0 &&
            search_keywords_may_name(&keywords, hit)) {
            hit->closeness = SEARCH_CLOSE;
        }
    }
    return err;
}

static enum assay_err find_similar(const struct asking *asking,
                                   const struct assay_id *except,
                                   struct search_hits **hits_out)
{
    const struct search_query *query = &asking->query;
    struct search_hits *hits = NULL;
    enum assay_err err = search_hits_new(query, query->limit, &hits);

    if (err == ASSAY_OK && except == NULL && search_address_is(query->words)) {
        err = add_address(asking, query->words, true, hits);
    }
    if (err == ASSAY_OK && hits->count + hits->replaced.count == 0) {
        err = add_message(asking, except, hits);
    }
    if (err == ASSAY_OK && query->guesses &&
        search_hits_count_strong(hits) == 0) {
        err = raise_named(query->words, hits);
    }
    return hand_over(err, hits, hits_out);
}

enum assay_err search_similar(struct store_view *view,
                              const struct search_asker *asker,
                              const struct search_query *query,
                              const struct assay_id *except,
                              struct search_hits **hits_out)
{
    const struct asking asking = asking_of(view, asker, query, query->limit);

    return find_similar(&asking, except, hits_out);
}

enum assay_err search_or_similar(struct store_view *view,
                                 const struct search_asker *asker,
                                 const struct search_query *query,
                                 struct search_hits **hits_out)
{
    struct asking asking = asking_of(
        view, asker, query,
        query->limit < SEARCH_SIMILAR_LIMIT_DEFAULT ? query->limit : 0);
    const bool is_first_page = query->after.len == 0 && query->url.len == 0;
    const bool asks_model = is_first_page && !query->is_typing &&
                            is_sentence(query->words, MEANING_WORDS) &&
                            search_model_chosen(store_view_ledger(view)) != 0;
    const size_t words_min = query->guesses ? STATEMENT_WORDS : SENTENCE_WORDS;
    struct search_hits *hits = NULL;
    enum assay_err err = search_claims(view, asker, query, &hits);
    const bool is_whole = err == ASSAY_OK && hits->next[0] == '\0';
    const bool has_nothing =
        err == ASSAY_OK
            ? is_whole && hits->count == 0
            : err == ASSAY_E_LIMIT && query->limit <= SEARCH_LIMIT_MAX;

    if (has_nothing && (asks_model || (is_first_page &&
                                       is_sentence(query->words, words_min)))) {
        search_hits_free(hits);
        asking.has_searched = true;
        return find_similar(&asking, NULL, hits_out);
    }
    if (err == ASSAY_OK && is_sentence(query->words, STATEMENT_WORDS)) {
        err = warn_of_opposites(query->words, hits);
    }
    if (err == ASSAY_OK && is_whole && asks_model &&
        query->sort == SEARCH_SORT_BEST) {
        err = add_related(
            &asking, query->limit == 0 ? SEARCH_LIMIT_DEFAULT : query->limit,
            hits);
    }
    return hand_over(err, hits, hits_out);
}
