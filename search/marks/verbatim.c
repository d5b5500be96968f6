/* SPDX-License-Identifier: Apache-2.0 */
#include "verbatim.h"

#include "../words/words.h"
#include "elsewhere.h"
#include "formats/quote/cut.h"
#include "formats/quote/lost_markup.h"
#include "formats/quote/matches.h"
#include "formats/quote/signed_words.h"
#include "protocol/reading/ascii.h"
#include "store/captures/remote_marks.h"
#include "store/handle.h"
#include "store/url/posts.h"
#include "surroundings.h"
#include "system/array.h"

/* A quote with fewer words, such as "That is what he did", means something else
 * in another place. */
#define WORDS_MIN 7

/* A place of a claim, with its saved copy if the asker gets that. */
struct origin {
    uint64_t lsn;
    const struct assay_claim *claim;
    const struct assay_place *place;
    struct assay_text_quote quote;
    struct assay_capture capture; /* Zeros without one. */
    bool is_post;
    bool lacks_markup; /* It is the present post's copy, but for its markup. */
};

static bool is_same_address(struct assay_bytes a, struct assay_bytes b)
{
    if (a.len == 0 || b.len == 0) {
        return false;
    }
    const struct assay_id keys[] = {store_url_post_key(a),
                                    store_url_post_key(b)};

    return assay_id_equal(&keys[0], &keys[1]);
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

/* Whether a copy was made from this post of this file, and lacks its markup. */
static bool lacks_markup(const struct search_marking *marking,
                         const struct origin *origin)
{
    const struct assay_capture *copy = &origin->capture;
    const struct fmt_post *post = marking->post;
    struct store_ledger *ledger = store_view_ledger(marking->marks->view);
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    struct assay_buffer runs = {0};

    if (!origin->is_post || copy->size >= post->text.len ||
        !is_of_this_file(marking, origin->place) ||
        !is_same_address(copy->url, post->url) ||
        store_marks_have(ledger, copy->sha256) ||
        store_captures_read(ledger, copy->sha256, &bytes) != ASSAY_OK) {
        return false;
    }
    const bool lacks = fmt_lost_markup_find(bytes, post->text, &runs);

    assay_buffer_clear(&runs);
    store_captures_release(bytes);
    return lacks;
}

static struct origin origin_of(struct search_marking *marking,
                               const struct search_candidate *candidate,
                               const struct assay_place *place)
{
    struct origin origin = {.lsn = candidate->row.lsn,
                            .claim = &candidate->claim,
                            .place = place,
                            .quote = fmt_signed_words(place)};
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
        origin.lacks_markup = lacks_markup(marking, &origin);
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

static bool has_same_text(const struct search_marking *marking,
                          const struct origin *origin)
{
    return origin->lacks_markup ||
           (origin->quote.rule != 0 && memcmp(origin->quote.root, marking->root,
                                              sizeof(marking->root)) == 0);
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
               fmt_author_has_name(post->author, origin->capture.author);
    }
    if (is_of_this_file(marking, origin->place) ||
        is_same_address(url, thread_url) ||
        is_same_address(origin->capture.url, thread_url)) {
        /* A link to the whole thread does not say which post is meant. */
        return origin->quote.rule != 0 || post->author.len == 0 ||
               search_words_equal(post->author, origin->claim->speaker) ||
               fmt_author_has_name(post->author, origin->claim->speaker);
    }
    const bool is_at_other_address =
        url.len > 0 && thread_url.len + post->url.len > 0;
    const bool is_more_than_quote = post->text.len > origin->quote.exact.len;

    return !is_at_other_address && is_more_than_quote &&
           has_same_text(marking, origin);
}

static bool has_phrase_from(const struct search_marking *marking, size_t first)
{
    const struct search_sentences *phrase = &marking->phrase;
    bool has = first + phrase->count <= marking->sentences.count;

    for (size_t i = 0; has && i < phrase->count; i++) {
        const struct search_sentence *own = &marking->sentences.list[first + i];

        has = phrase->list[i].key == own->key ||
              phrase->list[i].key == own->bare_key;
    }
    return has;
}

/* Finds words as whole sentences of the post, among which is a given one. */
static bool find_sentences(struct search_marking *marking,
                           const struct assay_claim *claim,
                           struct assay_bytes words, size_t sentence,
                           struct search_span *span_out)
{
    const struct search_sentences *phrase = &marking->phrase;

    search_marking_is_ok(marking,
                         search_sentences_split(&marking->phrase, words));
    for (size_t i = 0; i < phrase->count && i <= sentence; i++) {
        const bool has_own_marks =
            phrase->list[0].has_quote_mark ||
            phrase->list[phrase->count - 1].has_quote_mark;

        *span_out = (struct search_span){sentence - i,
                                         sentence - i + phrase->count - 1};
        if (has_phrase_from(marking, span_out->first) &&
            search_elsewhere_is_bounded(marking, claim, *span_out,
                                        has_own_marks)) {
            return true;
        }
    }
    return false;
}

static struct search_claim_mark
mark_of_span(const struct search_marking *marking,
             const struct assay_claim *claim, struct search_span span)
{
    const struct search_sentence *list = marking->sentences.list;
    const struct fmt_range range = {list[span.first].range.begin,
                                    list[span.last].range.end};

    return (struct search_claim_mark){
        .range = range,
        .degree = search_elsewhere_degree(marking, claim, span, range)};
}

/* Finds a signed quote in a part of a post. The words around it may be missing
 * in a transcript, whose file has the speakers' names between the turns. */
static struct fmt_matches find_quote(struct search_marking *marking,
                                     struct assay_bytes text,
                                     const struct assay_place *place)
{
    const struct assay_text_quote quote = fmt_signed_words(place);
    struct assay_place sought = {
        .exact = quote.exact, .prefix = quote.prefix, .suffix = quote.suffix};
    struct fmt_folded *folded = &marking->folded;
    struct fmt_matches matches = {.count = 0};

    if (folded->original.data != text.data ||
        folded->original.len != text.len) {
        fmt_fold(folded, text);
    }
    search_marking_is_ok(marking, fmt_matches_find(folded, &sought, &matches));
    if (matches.count == 0 && marking->marks->thread->is_transcript &&
        is_of_this_file(marking, place)) {
        sought = (struct assay_place){.exact = quote.exact};
        search_marking_is_ok(marking,
                             fmt_matches_find(folded, &sought, &matches));
    }
    if (matches.count > FMT_MATCHES_MAX) {
        matches.count = FMT_MATCHES_MAX;
    }
    return matches;
}

static bool has_only_this_sentence(struct search_marking *marking,
                                   const struct assay_place *place,
                                   uint64_t key)
{
    const struct fmt_thread *thread = marking->marks->thread;
    struct search_sentences sentences = {.count = 0};
    bool is_alike = true;

    for (size_t i = 0; is_alike && i < thread->post_count; i++) {
        const struct fmt_post *post = &thread->posts[i];
        const struct fmt_matches matches =
            find_quote(marking, post->text, place);

        if (matches.count == 0 || matches.are_cut) {
            continue;
        }
        is_alike = search_marking_is_ok(
            marking, search_sentences_split(&sentences, post->layout));
        for (size_t n = 0; is_alike && n < matches.count; n++) {
            is_alike = search_surroundings_key(&sentences, post->text,
                                               matches.list[n].exact) == key;
        }
    }
    search_sentences_clear(&sentences);
    return is_alike;
}

/* A copy of a chat's message doesn't say which message it was. That doesn't
 * matter if the file has these words in no other sentence. */
static bool is_only_sentence(struct search_marking *marking,
                             const struct origin *origin, uint64_t key)
{
    struct search_sought_quote *sought =
        SEARCH_CLAIM_ENTRY(marking->sought, origin->lsn);

    if (origin->is_post || !is_of_this_file(marking, origin->place)) {
        return false;
    }
    if (sought->lsn != origin->lsn ||
        sought->quote != origin->quote.exact.data) {
        *sought = (struct search_sought_quote){
            origin->lsn, origin->quote.exact.data,
            has_only_this_sentence(marking, origin->place, key)};
    }
    return sought->is_alike;
}

/* The degree of a signed quote that was found in a range of the post. */
static enum search_degree degree_of_quote(struct search_marking *marking,
                                          const struct origin *origin,
                                          struct fmt_range quote)
{
    const struct search_sentences *sentences = &marking->sentences;
    const struct search_span span = {
        search_sentences_at(sentences, quote.begin),
        search_sentences_at(sentences, quote.end - 1)};
    const uint64_t key =
        search_surroundings_key(sentences, marking->post->text, quote);
    const bool is_this_place = is_here(marking, origin);
    const bool is_this_text = has_same_text(marking, origin);
    /* Of such a post, the desk has saved only the quoted words. */
    const bool is_excerpt = origin->is_post && marking->post->is_for_signed_in;

    if (is_this_place && (is_this_text || is_excerpt ||
                          is_only_sentence(marking, origin, key))) {
        return SEARCH_DEGREE_HERE;
    }
    if (!is_this_place &&
        !stands_alone(search_marking_text(marking, span.first, span.last))) {
        return SEARCH_DEGREE_NONE;
    }
    const bool is_part = quote.begin > sentences->list[span.first].range.begin;

    if (!search_elsewhere_is_bounded(marking, origin->claim, span, is_part) ||
        !(is_this_text || search_surroundings_are_saved(
                              store_view_ledger(marking->marks->view),
                              &origin->capture, origin->place, key))) {
        return is_this_place ? SEARCH_DEGREE_RELATED : SEARCH_DEGREE_NONE;
    }
    return is_this_place
               ? SEARCH_DEGREE_HERE
               : search_elsewhere_degree(marking, origin->claim, span, quote);
}

/* Finds "106" of an older copy of the post where the post has 10⁶. */
static struct fmt_matches find_raised(struct search_marking *marking,
                                      const struct search_candidate *candidate,
                                      struct assay_bytes text,
                                      const struct assay_place *place)
{
    const struct assay_text_quote quote = fmt_signed_words(place);
    const struct assay_place sought = {
        .exact = quote.exact, .prefix = quote.prefix, .suffix = quote.suffix};
    struct fmt_folded level = {.drops_heights = true};
    struct fmt_matches matches = {.count = 0};

    if (marking->has_heights &&
        origin_of(marking, candidate, place).lacks_markup) {
        fmt_fold(&level, text);
        search_marking_is_ok(marking,
                             fmt_matches_find(&level, &sought, &matches));
        fmt_folded_clear(&level);
    }
    matches.count = matches.count > 0;
    return matches;
}

/* Looks for a signed quote that touches a range of the post. */
static void mark_quote(struct search_marking *marking,
                       const struct search_candidate *candidate,
                       const struct assay_place *place, struct fmt_range near)
{
    const struct assay_bytes text = marking->post->text;
    const struct assay_text_quote quote = fmt_signed_words(place);

    if (quote.exact.len == 0) {
        return;
    }
    const struct fmt_range part = fmt_range_widen(
        text, near, quote.prefix.len + quote.exact.len + quote.suffix.len);
    const struct assay_bytes words =
        assay_ascii_slice(text, part.begin, part.end);
    struct fmt_matches matches = find_quote(marking, words, place);

    if (matches.count == 0) {
        matches = find_raised(marking, candidate, words, place);
    }
    for (size_t i = 0; i < matches.count; i++) {
        const struct fmt_range found = matches.list[i].exact;
        const struct origin origin = origin_of(marking, candidate, place);
        struct search_claim_mark mark = {
            .range = {part.begin + found.begin, part.begin + found.end}};

        if (fmt_quote_is_cut(text, mark.range) &&
            !has_same_text(marking, &origin)) {
            continue;
        }
        mark.degree = degree_of_quote(marking, &origin, mark.range);
        if (mark.degree != SEARCH_DEGREE_NONE) {
            search_marking_add(marking, &candidate->row, mark);
        }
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
    struct search_span span;

    mark_quote(marking, candidate, place,
               marking->sentences.list[sentence].range);
    if (!find_sentences(marking, claim, words, sentence, &span)) {
        return;
    }
    const struct origin origin = origin_of(marking, candidate, place);
    struct search_claim_mark mark = mark_of_span(marking, claim, span);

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
    struct search_span span;

    if (find_sentences(marking, claim, claim->text, sentence, &span)) {
        search_marking_add(marking, &candidate->row,
                           mark_of_span(marking, claim, span));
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
