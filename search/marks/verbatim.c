/* SPDX-License-Identifier: Apache-2.0 */
#include "verbatim.h"

#include "../similar/sentence.h"
#include "formats/quote/signed_words.h"
#include "formats/url/posts.h"
#include "protocol/reading/ascii.h"
#include "protocol/rules/quote.h"
#include "store/handle.h"
#include "surroundings.h"
#include "system/array.h"

/* A quote with fewer words, such as "That is what he did", means something else
 * in another place. */
#define WORDS_MIN 7

/* Of one quote in one look; each searches the rest of the text again. */
#define OCCURRENCES_MAX 8

/* A place of a claim, with its saved copy if the asker gets that. */
struct origin {
    const struct assay_claim *claim;
    const struct assay_place *place;
    struct assay_text_quote quote;
    struct assay_capture capture; /* Zeros without one. */
    bool is_post;
};

static struct origin origin_of(struct search_marking *marking,
                               const struct assay_claim *claim,
                               const struct assay_place *place)
{
    struct origin origin = {
        .claim = claim, .place = place, .quote = fmt_signed_words(place)};
    struct store_row row;

    if (place->has_capture &&
        search_marking_is_ok(
            marking,
            store_view_by_id(marking->marks->view, &place->capture, &row)) &&
        row.record.payload.kind == ASSAY_KIND_CAPTURE &&
        row.record.body.data != NULL &&
        assay_capture_read(row.record.body, &origin.capture, NULL) ==
            ASSAY_OK) {
        origin.is_post =
            assay_record_about(&row.record, ASSAY_REL_POST_OF) != NULL;
    }
    return origin;
}

static bool stands_alone(struct assay_bytes text)
{
    struct search_word word = {.end = 0};
    size_t halves = 0; /* A letter of Chinese is about half a word. */

    while (halves / 2 < WORDS_MIN && search_word_next(text, &word)) {
        halves += word.is_unspaced ? 1 : 2;
    }
    return halves / 2 >= WORDS_MIN;
}

static bool is_same_address(struct assay_bytes a, struct assay_bytes b)
{
    if (a.len == 0 || b.len == 0) {
        return false;
    }
    const struct assay_id keys[] = {fmt_url_post_key(a), fmt_url_post_key(b)};

    return assay_id_equal(&keys[0], &keys[1]);
}

static bool has_same_text(const struct search_marking *marking,
                          const struct origin *origin)
{
    return origin->quote.rule != 0 && memcmp(origin->quote.root, marking->root,
                                             sizeof(marking->root)) == 0;
}

static bool is_of_this_file(const struct search_marking *marking,
                            const struct assay_place *place)
{
    return place->has_capture &&
           system_array_has_id(system_array_items(&marking->own_captures),
                               marking->own_captures.len /
                                   sizeof(struct assay_id),
                               &place->capture);
}

static bool may_be_speaker(const struct search_marking *marking,
                           const struct assay_claim *claim)
{
    return marking->post->author.len == 0 ||
           search_words_equal(marking->post->author, claim->speaker);
}

/* Whether a place is the present post. Another person may post the same text.
 */
static bool is_here(const struct search_marking *marking,
                    const struct origin *origin)
{
    const struct fmt_post *post = marking->post;
    const struct assay_bytes thread_url = marking->marks->thread->url;
    const struct assay_bytes url =
        origin->place->url.len > 0 ? origin->place->url : origin->capture.url;

    if (is_same_address(url, post->url)) {
        return true;
    }
    if (origin->is_post) {
        return (url.len == 0 || post->url.len == 0) &&
               has_same_text(marking, origin) &&
               assay_bytes_equal(origin->capture.author, post->author);
    }
    if (is_of_this_file(marking, origin->place) ||
        is_same_address(url, thread_url) ||
        is_same_address(origin->capture.url, thread_url)) {
        /* A link to the whole thread does not say which post is meant. */
        return origin->quote.rule != 0 ||
               may_be_speaker(marking, origin->claim);
    }
    const bool is_at_other_address =
        url.len > 0 && thread_url.len + post->url.len > 0;
    const bool is_more_than_quote = post->text.len > origin->quote.exact.len;

    return !is_at_other_address && is_more_than_quote &&
           has_same_text(marking, origin);
}

static bool has_negation(struct search_marking *marking,
                         struct assay_bytes lang, struct assay_bytes text)
{
    struct assay_buffer tokens = {0};
    bool has = false;

    search_sentence_read(&marking->filter.index->stemmers, lang, text, SIZE_MAX,
                         &tokens);
    const struct search_token *list = system_array_items(&tokens);

    for (size_t i = 0; i < tokens.len / sizeof(*list); i++) {
        has |= list[i].kind == SEARCH_DIFFERS_NEGATION;
    }
    search_marking_is_ok(marking, assay_buffer_err(&tokens));
    assay_buffer_clear(&tokens);
    return has;
}

/* As with "Myth:" in the line above, or "It is false that U.S." before a name.
 */
static bool is_denied_before(struct search_marking *marking,
                             struct assay_bytes lang, size_t sentence)
{
    return sentence > 0 && marking->sentences.list[sentence - 1].may_go_on &&
           has_negation(
               marking, lang,
               search_marking_text(marking, sentence - 1, sentence - 1));
}

static bool has_phrase_from(const struct search_marking *marking, size_t first)
{
    const struct search_sentences *phrase = &marking->phrase;
    bool has = first + phrase->count <= marking->sentences.count;

    for (size_t i = 0; has && i < phrase->count; i++) {
        has = phrase->list[i].key == marking->sentences.list[first + i].key;
    }
    return has;
}

/* As in: "The bridge fell." Lind falsely claimed. */
static bool is_reported(const struct search_marking *marking, size_t first)
{
    const struct search_sentence *list = marking->sentences.list;
    const size_t end = list[first + marking->phrase.count - 1].range.end;

    return list[first].is_in_quotes && !marking->phrase.list[0].is_in_quotes &&
           assay_ascii_at(marking->post->text, end) == ' ';
}

/* Finds words as whole sentences of the post, among which is a given one. */
static bool find_sentences(struct search_marking *marking,
                           struct assay_bytes lang, struct assay_bytes words,
                           size_t sentence, struct fmt_range *range_out)
{
    const struct search_sentence *list = marking->sentences.list;

    search_marking_is_ok(marking,
                         search_sentences_split(&marking->phrase, words));
    for (size_t i = 0; i < marking->phrase.count && i <= sentence; i++) {
        const size_t first = sentence - i;

        if (has_phrase_from(marking, first) && !is_reported(marking, first) &&
            !is_denied_before(marking, lang, first)) {
            range_out->begin = list[first].range.begin;
            range_out->end = list[first + marking->phrase.count - 1].range.end;
            return true;
        }
    }
    return false;
}

/* "I" and "we" mean somebody else in another person's post. */
static bool is_of_other_speaker(const struct search_marking *marking,
                                const struct assay_claim *claim,
                                struct assay_bytes words)
{
    struct search_word word = {.end = 0};

    while (!may_be_speaker(marking, claim) && search_word_next(words, &word)) {
        if (search_word_is_in(
                &word, " i my we our ich mein meine wir je nous yo mi ")) {
            return true;
        }
    }
    return false;
}

/* The degree of whole sentences that were checked in another place. */
static enum search_degree degree_elsewhere(const struct search_marking *marking,
                                           const struct assay_claim *claim,
                                           struct fmt_range range)
{
    const struct search_sentences *sentences = &marking->sentences;
    const struct assay_bytes words =
        assay_ascii_slice(marking->post->text, range.begin, range.end);

    if (sentences->list[search_sentences_at(sentences, range.begin)]
            .is_introduced ||
        is_of_other_speaker(marking, claim, words)) {
        return SEARCH_DEGREE_RELATED;
    }
    return SEARCH_DEGREE_SAME;
}

static uint64_t saved_key(const struct search_marking *marking,
                          const struct origin *origin)
{
    return search_surroundings_saved(store_view_ledger(marking->marks->view),
                                     &origin->capture, origin->place);
}

/* The degree of a signed quote that was found in a range of the post. */
static enum search_degree degree_of_quote(struct search_marking *marking,
                                          const struct origin *origin,
                                          struct fmt_range quote)
{
    const struct assay_bytes text = marking->post->text;
    const struct fmt_range whole =
        search_sentences_around(&marking->sentences, quote);
    const bool is_this_place = is_here(marking, origin);

    if (!is_this_place &&
        !stands_alone(assay_ascii_slice(text, whole.begin, whole.end))) {
        return SEARCH_DEGREE_NONE;
    }
    if (!has_same_text(marking, origin) &&
        (is_denied_before(
             marking, origin->claim->lang,
             search_sentences_at(&marking->sentences, quote.begin)) ||
         search_surroundings_key(text, whole, quote) !=
             saved_key(marking, origin))) {
        return is_this_place ? SEARCH_DEGREE_RELATED : SEARCH_DEGREE_NONE;
    }
    return is_this_place ? SEARCH_DEGREE_HERE
                         : degree_elsewhere(marking, origin->claim, whole);
}

/* Looks for a signed quote that touches a range of the post. */
static void mark_quote(struct search_marking *marking,
                       const struct search_candidate *candidate,
                       const struct assay_place *place, struct fmt_range near)
{
    const struct assay_text_quote quote = fmt_signed_words(place);
    const struct assay_place sought = {
        .exact = quote.exact, .prefix = quote.prefix, .suffix = quote.suffix};
    const size_t reach = quote.prefix.len + quote.exact.len + quote.suffix.len;
    size_t pos = near.begin > reach ? near.begin - reach : 0;

    for (size_t i = 0; i < OCCURRENCES_MAX; i++) {
        const struct assay_quote_result found = assay_quote_find(
            assay_ascii_slice(marking->post->text, pos, near.end + reach),
            &sought, false);

        if (found.count == 0) {
            return;
        }
        const struct origin origin =
            origin_of(marking, &candidate->claim, place);
        struct search_claim_mark mark = {.range.begin =
                                             pos + (size_t)found.offset};

        mark.range.end = mark.range.begin + quote.exact.len;
        mark.degree = degree_of_quote(marking, &origin, mark.range);
        if (mark.degree != SEARCH_DEGREE_NONE) {
            search_marking_add(marking, &candidate->row, mark);
        }
        pos = mark.range.end;
    }
}

/* A place without a quote stands for the claim's own words. */
static void mark_place(struct search_marking *marking,
                       const struct search_candidate *candidate,
                       const struct assay_place *place, size_t sentence)
{
    const struct assay_claim *claim = &candidate->claim;
    const struct assay_text_quote quote = fmt_signed_words(place);
    const struct assay_bytes words =
        quote.exact.len > 0 ? quote.exact : claim->text;
    struct search_claim_mark mark = {.post = 0};

    mark_quote(marking, candidate, place,
               marking->sentences.list[sentence].range);
    if (!find_sentences(marking, claim->lang, words, sentence, &mark.range)) {
        return;
    }
    const struct origin origin = origin_of(marking, &candidate->claim, place);

    mark.degree = degree_elsewhere(marking, claim, mark.range);
    /* With a prefix or suffix, the desk has chosen one of several places. */
    if (quote.prefix.len + quote.suffix.len == 0 && is_here(marking, &origin)) {
        mark.degree = SEARCH_DEGREE_HERE;
    }
    if (mark.degree == SEARCH_DEGREE_HERE || stands_alone(words)) {
        search_marking_add(marking, &candidate->row, mark);
    }
}

void search_verbatim_near(struct search_marking *marking,
                          const struct search_candidate *candidate,
                          size_t sentence)
{
    const struct assay_claim *claim = &candidate->claim;
    struct search_claim_mark mark = {.post = 0};

    if (find_sentences(marking, claim->lang, claim->text, sentence,
                       &mark.range)) {
        mark.degree = degree_elsewhere(marking, claim, mark.range);
        search_marking_add(marking, &candidate->row, mark);
    }
    for (size_t i = 0; i < claim->place_count; i++) {
        mark_place(marking, candidate, &claim->places[i], sentence);
    }
}

void search_verbatim_quotes(struct search_marking *marking,
                            const struct search_candidate *candidate)
{
    for (size_t i = 0; i < candidate->claim.place_count; i++) {
        mark_quote(marking, candidate, &candidate->claim.places[i],
                   (struct fmt_range){0, marking->post->text.len});
    }
}
