/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A sure boundary is a sentence's punctuation, or the edge of a post, turn,
 * paragraph or list item. A line break is not enough, since the next line may
 * deny the words. So a heading in a plain text needs an empty line below it,
 * unless it has only a post's author or date. Captions without punctuation get
 * only "perhaps related".
 *
 * No rating from elsewhere goes on a question, a part of a longer sentence or
 * number, a sentence with a denying emoji, or one that is quoted within a
 * paragraph or follows a colon or an ellipsis, or has struck-out words. A
 * sentence with "I" gets one only if its author is known to be the claim's
 * speaker. These are not noticed: irony, an emoji after the full stop, a denial
 * in the next sentence, and the middle of a long quotation. A rare abbreviation
 * can pass for the end of a sentence.
 */
#include "elsewhere.h"

#include "../similar/sentence.h"
#include "formats/threads/turn_survey.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/markup.h"
#include "protocol/text.h"
#include "system/array.h"

#include <unictype.h>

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

/* Whether a sentence of one turn may go on in a later one. */
static bool runs_on(const struct fmt_post *turn, const struct fmt_post *later)
{
    size_t pos = 0;

    if (fmt_turn_line_is_closed(turn->text) || later->text.len == 0) {
        return false;
    }
    if ((turn->author.len == 0) != (later->author.len == 0)) {
        return true;
    }
    return assay_bytes_equal(turn->author, later->author) &&
           !uc_is_upper(assay_text_next(later->text, &pos));
}

/* A cue without a name, or somebody's "Hm", can cut a sentence in two turns. */
static bool is_cut_by_turns(const struct search_marking *marking,
                            struct search_span span)
{
    const struct fmt_thread *thread = marking->marks->thread;
    const size_t at = marking->post_index;
    bool is_cut = false;

    for (size_t step = 1; thread->is_transcript && step <= 2; step++) {
        is_cut |= span.first == 0 && at >= step &&
                  runs_on(&thread->posts[at - step], marking->post);
        is_cut |= span.last + 1 == marking->sentences.count &&
                  at + step < thread->post_count &&
                  runs_on(marking->post, &thread->posts[at + step]);
    }
    return is_cut;
}

/* Not behind "It is false that U.S.", or a heading that says "Not true". */
static bool has_sure_beginning(struct search_marking *marking,
                               struct assay_bytes lang, size_t first)
{
    if (first == 0) {
        return true;
    }
    const enum search_ending before = marking->sentences.list[first - 1].ending;

    return before == SEARCH_ENDING_SURE ||
           (before == SEARCH_ENDING_LIKELY &&
            !has_negation(marking, lang,
                          search_marking_text(marking, first - 1, first - 1)));
}

bool search_elsewhere_is_bounded(struct search_marking *marking,
                                 const struct assay_claim *claim,
                                 struct search_span span, bool has_own_marks)
{
    const struct search_sentence *first = &marking->sentences.list[span.first];
    const struct search_sentence *last = &marking->sentences.list[span.last];
    /* As in: "The bridge fell." Lind falsely claimed. */
    const bool is_reported = (first->has_quote_mark || last->has_quote_mark) &&
                             !has_own_marks && !last->ends_paragraph;

    return !is_reported && last->ending != SEARCH_ENDING_CUT &&
           !is_cut_by_turns(marking, span) &&
           has_sure_beginning(marking, claim->lang, span.first);
}

/* A transcript has "BIRCH" for Ann Birch. */
static bool is_same_name(struct assay_bytes a, struct assay_bytes b)
{
    struct assay_buffer names[2] = {0};

    search_words_fold(a, &names[0]);
    search_words_fold(b, &names[1]);
    const size_t shorter = names[1].len < names[0].len;
    const struct assay_bytes part = assay_buffer_bytes(&names[shorter]);
    const struct assay_bytes whole = assay_buffer_bytes(&names[1 - shorter]);
    const bool is_same =
        part.len > 0 &&
        assay_bytes_equal(
            part, assay_ascii_slice(whole, whole.len - part.len, whole.len));

    assay_buffer_clear(&names[0]);
    assay_buffer_clear(&names[1]);
    return is_same;
}

bool search_elsewhere_may_be_speaker(const struct search_marking *marking,
                                     const struct assay_claim *claim)
{
    const struct assay_bytes author = marking->post->author;

    return author.len == 0 || claim->speaker.len == 0 ||
           search_words_equal(author, claim->speaker) ||
           fmt_author_has_name(author, claim->speaker) ||
           (marking->marks->thread->is_transcript &&
            is_same_name(author, claim->speaker));
}

static bool may_be_in(struct assay_bytes lang, const char *code)
{
    return lang.len == 0 || assay_ascii_has(lang, 0, code);
}

/* In Italian, "i" is an article, and in Spanish, "mes" a month. */
static bool means_i(struct assay_bytes lang, const struct search_word *word)
{
    return (may_be_in(lang, "en") && search_word_is_in(word, " i ")) ||
           (may_be_in(lang, "fr") && search_word_is_in(word, " je mes ")) ||
           search_word_is_in(word, " me my myself ich mich mir mein meine "
                                   "meinen meinem meiner yo mi meu meus minha "
                                   "minhas mio mia ik mijn ") ||
           search_word_is_written_in(
               word, " eu Eu io Io j J mon Mon mis Mis मैं मैंने मुझे मेरा मेरी मेरे "
                     "أنا انا وأنا إني إنني أنني لي я Я мой Мой моя Моя ");
}

static bool means_we(const struct search_word *word)
{
    return search_word_is_in(word, " we our wir uns unser unsere nous notre "
                                   "nosotros nuestro nuestra nosso nossa noi "
                                   "wij ") ||
           search_word_is_written_in(word,
                                     " nós Nós हम हमने हमें हमारा हमारी "
                                     "हमारे نحن ونحن إننا أننا لنا мы Мы ");
}

/* Whether the word after a gap is in a quotation that began within the text. A
 * gap without a space has at most an apostrophe. */
static bool is_quoted_after(struct assay_bytes gap, bool is_quoted)
{
    const size_t space = assay_ascii_until(gap, 0, " \n");

    for (size_t pos = 0; space < gap.len && pos < gap.len;) {
        if (uc_is_property_quotation_mark(assay_text_next(gap, &pos))) {
            is_quoted = pos > space && pos == gap.len;
        }
    }
    return is_quoted;
}

/* Whether words are about their author, who may not be the claim's speaker. In
 * a speech, "we" is mostly a country or a town, whoever says it. */
static bool may_mean_another_person(const struct search_marking *marking,
                                    const struct assay_claim *claim,
                                    struct assay_bytes text)
{
    const bool has_author = marking->post->author.len > 0;
    const bool is_speech = !has_author || marking->marks->thread->is_transcript;
    const bool we_counts = claim->speaker.len > 0 || !is_speech;
    struct search_word word = {.end = 0};
    bool is_quoted = false;

    if (has_author && claim->speaker.len > 0 &&
        search_elsewhere_may_be_speaker(marking, claim)) {
        return false;
    }
    for (size_t end = 0; search_word_next(text, &word); end = word.end) {
        is_quoted = is_quoted_after(assay_ascii_slice(text, end, word.begin),
                                    is_quoted);
        if (!is_quoted &&
            (means_i(claim->lang, &word) || (we_counts && means_we(&word)))) {
            return true;
        }
    }
    return false;
}

enum search_degree search_elsewhere_degree(const struct search_marking *marking,
                                           const struct assay_claim *claim,
                                           struct search_span span,
                                           struct fmt_range words)
{
    if (marking->sentences.list[span.first].is_introduced ||
        assay_markup_has_stroke(
            search_marking_text(marking, span.first, span.last)) ||
        may_mean_another_person(
            marking, claim,
            assay_ascii_slice(marking->post->text, words.begin, words.end))) {
        return SEARCH_DEGREE_RELATED;
    }
    return search_elsewhere_may_be_speaker(marking, claim)
               ? SEARCH_DEGREE_SAME
               : SEARCH_DEGREE_EARLIER;
}
