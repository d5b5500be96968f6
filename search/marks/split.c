/* SPDX-License-Identifier: Apache-2.0 */
#include "split.h"

#include "../words/words.h"
#include "byline.h"
#include "protocol/key.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "system/array.h"
#include "tail.h"

#include <unictype.h>

/* Lines without any full stop, such as automatic captions, are taken in pieces
 * if they have so many bytes together. A piece has at least the second. */
#define UNPUNCTUATED_MAX 300
#define PIECE_MIN 40

/* Words that may be abbreviations are no longer than "Gen.", "Supt." and,
 * before a number, "approx." */
#define ABBREVIATION_MAX 4
#define TITLE_MAX 5
#define BEFORE_NUMBER_MAX 7

/* Text without full stops, such as a transcript, is cut after so many bytes. */
#define SENTENCE_MAX 1000

/* Follows a sign that is drawn as a picture. */
#define EMOJI_FORM 0xfe0f

/* From here on, full stops need no space behind them. */
#define WIDE_STOPS_FROM 0x3000

static uint32_t char_at(struct assay_bytes text, size_t pos)
{
    return pos < text.len ? assay_text_next(text, &pos) : 0;
}

/* What stands between the last space before a position and that position. */
static struct assay_bytes run_before(struct assay_bytes text, size_t end)
{
    size_t begin = end;

    while (begin > 0 && !assay_ascii_is_space(text.data[begin - 1])) {
        begin--;
    }
    return assay_ascii_slice(text, begin, end);
}

/* Whether the white space at pos ends a paragraph, or the text. */
static bool is_paragraph_end(struct assay_bytes text, size_t pos)
{
    const size_t end = assay_ascii_skip_space(text, pos);
    const struct assay_bytes gap = assay_ascii_slice(text, pos, end);
    const size_t line_end = assay_ascii_until(gap, 0, "\n");

    return end == text.len || assay_ascii_until(gap, 0, "\f") < gap.len ||
           assay_ascii_until(gap, line_end + 1, "\n") < gap.len;
}

static bool is_small_word_at(struct assay_bytes text, size_t pos)
{
    return uc_is_lower(char_at(text, pos)) &&
           !assay_ascii_has(text, pos, "http");
}

/* The Italian title, which is a common word in English. */
static bool is_elided_on(struct assay_bytes run)
{
    return assay_ascii_contains(run, "l'on.") ||
           assay_ascii_contains(run, "l\u2019on.");
}

/* An initial, or a title that always has a name behind it, also as the end of
 * "l'avv." or "Dipl.-Ing.". Those of the second list are other words, or none,
 * if they are written otherwise. */
static bool is_abbreviation(struct assay_bytes run)
{
    struct search_word word = {.end = 0};
    size_t count = 0;

    while (word.end + 1 < run.len && search_word_next(run, &word)) {
        count++;
    }
    if (run.data[run.len - 1] != '.' || count == 0 || word.end + 1 != run.len) {
        return false;
    }
    return (count == 1 && word.len == 1 &&
            uc_is_upper(char_at(run, word.begin))) ||
           is_elided_on(run) ||
           search_word_is_in(
               &word,
               " avv dipl dr dra dres dott exma exmo gov ing mlle mme mr "
               "mrs ms prof profa rep sen sig sigg smt sr sra sras sres "
               "srta srs st vs ") ||
           search_word_is_written_in(
               &word,
               " Abg Adm Adv Amb Arq Atty Av Bpk Brig Capt Cdr Cel Cllr "
               "Cmdr Col Cpl Dep Des Det Dhr Dip Doç Dña Eng Fr Gen Gral "
               "Hj Hon Hr Insp Ir Lic Lt Mag Maj Me Mevr Mgr Min Mons On "
               "Pdte Pe Pr Pres Pvt Rev Sec Sgt Sh Sn Sta Sto Supt Ten "
               "Ver habil jur med nat phil rer "
               "डॉ डा प्रो पं श्री स्व मो ए बी सी डी एम एन एस आर पी जे वी د "
               "أ م ذ проф акад тов ");
}

static bool is_question_mark(uint32_t code)
{
    return assay_text_is_in(
        code, U"?\u061f\u1367\u203d\u2047\u2048\u2049\u2753\u2754\u2e2e");
}

static bool is_stop(uint32_t code)
{
    return code == 0x2026 || uc_is_property_sentence_terminal(code) ||
           (code > 0x2000 && is_question_mark(code));
}

static size_t skip_digits(struct assay_bytes text, size_t pos)
{
    while (uc_is_digit(char_at(text, pos))) {
        pos++;
    }
    return pos;
}

/* The bytes of a mark such as "[12]" at pos; 0 without one. */
static size_t footnote_len(struct assay_bytes text, size_t pos)
{
    if (assay_ascii_at(text, pos) != '[') {
        return 0;
    }
    const size_t end = skip_digits(text, pos + 1);

    return assay_ascii_at(text, end) == ']' ? end + 1 - pos : 0;
}

/* The bytes of the bullet or number with which a text begins; 0 without one. */
static size_t bullet_len(struct assay_bytes text)
{
    size_t pos = skip_digits(text, 0);
    const bool has_number = pos > 0;
    const uint32_t sign = pos < text.len ? assay_text_next(text, &pos) : 0;
    const bool is_number =
        has_number && (sign == ')' || sign == '.' || sign == '/');
    const bool is_bullet =
        !has_number && (sign == '-' || sign == '*' || sign == 0x2022);

    return (is_number || is_bullet) && assay_ascii_at(text, pos) == ' '
               ? pos + 1
               : 0;
}

static size_t skip_closing_signs(struct assay_bytes text, size_t pos)
{
    for (;;) {
        const uint32_t code = char_at(text, pos);

        if (footnote_len(text, pos) > 0) {
            pos += footnote_len(text, pos);
            continue;
        }
        const bool is_closing =
            uc_is_property_quotation_mark(code) &&
            !uc_is_general_category(code, UC_OPEN_PUNCTUATION);

        if (!is_stop(code) && code != ')' && code != '*' &&
            code != EMOJI_FORM && !is_closing) {
            return pos;
        }
        (void)assay_text_next(text, &pos);
    }
}

static size_t skip_dash(struct assay_bytes text, size_t pos)
{
    while (uc_is_property_dash(char_at(text, pos))) {
        (void)assay_text_next(text, &pos);
    }
    return assay_ascii_skip_space(text, pos);
}

/* Whether a sentence ends at pos, behind a full stop and its closing signs. */
static bool ends_at(struct assay_bytes text, size_t pos)
{
    const size_t next = assay_ascii_skip_space(text, pos);

    if (is_paragraph_end(text, pos) || fmt_is_unspaced(char_at(text, next))) {
        return true;
    }
    if (next == pos) {
        return false;
    }
    const struct assay_bytes run = run_before(text, pos);

    /* Not behind "U.S.", "so..." or a quotation. */
    if (is_small_word_at(text, skip_dash(text, next))) {
        return assay_ascii_until(run, 0, ".!?") == run.len - 1;
    }
    return !is_abbreviation(run);
}

/* Whether a sentence ends at the white space at pos without a full stop. A dash
 * begins an item only in a list, and in the same case as this one: wrapping can
 * put any dash first in its line. */
static bool is_edge(struct assay_bytes text, size_t pos, bool is_in_list)
{
    const size_t next = assay_ascii_skip_space(text, pos);
    const int last = assay_ascii_at(text, pos - 1);

    if (next == text.len) {
        return true;
    }
    if (is_paragraph_end(text, pos)) {
        return last != ',' && !is_small_word_at(text, next);
    }
    const size_t bullet = bullet_len(assay_ascii_slice(text, next, text.len));
    const bool goes_on = last != ':' && is_small_word_at(text, next + bullet) &&
                         !is_small_word_at(text, bullet_len(text));

    return (is_in_list || last == ':') && bullet > 0 && !goes_on &&
           assay_ascii_until(assay_ascii_slice(text, 0, next), pos, "\n") <
               next;
}

/* Whether a sentence ends at the white space at pos with an emoji, or with a
 * hashtag and its line. */
static bool ends_with_tail(struct assay_bytes text, size_t pos)
{
    const size_t next = assay_ascii_skip_space(text, pos);
    const uint32_t first = char_at(text, next);
    const struct assay_bytes gap = assay_ascii_slice(text, pos, next);

    if (!(uc_is_upper(first) || uc_is_digit(first)) ||
        (text.data[pos - 1] < 0x80 &&
         assay_ascii_until(gap, 0, "\n") == gap.len)) {
        return false;
    }
    const size_t tail = search_tail_begin(assay_ascii_slice(text, 0, pos));

    return tail > 0 && tail < pos;
}

struct end {
    size_t pos;
    enum search_ending ending;
};

/* What the word before a full stop says about it. next follows the space. */
static enum search_ending ending_of_word(struct assay_bytes run, uint32_t next)
{
    const size_t digit_count = skip_digits(run, 0);
    const bool is_ordinal =
        digit_count > 0 && digit_count <= 2 && digit_count == run.len - 1;
    const uint32_t first = char_at(run, 0);

    /* As in "der 1. Mai" and "max. 5". */
    if (is_ordinal || (run.len <= ABBREVIATION_MAX && uc_is_digit(next))) {
        return SEARCH_ENDING_OPEN;
    }
    const bool may_be_short_form =
        assay_ascii_is(run, "on.") ||
        (run.len <= ABBREVIATION_MAX && !uc_is_lower(first)) ||
        (run.len <= TITLE_MAX && uc_is_upper(first)) ||
        (run.len <= BEFORE_NUMBER_MAX && uc_is_digit(next));

    return may_be_short_form ? SEARCH_ENDING_LIKELY : SEARCH_ENDING_SURE;
}

static enum search_ending ending_of_stop(struct assay_bytes text, size_t stop,
                                         size_t end)
{
    if (char_at(text, stop) == 0x2026 || assay_ascii_has(text, stop, "..")) {
        return SEARCH_ENDING_OPEN;
    }
    if (text.data[stop] != '.' || is_paragraph_end(text, end)) {
        return SEARCH_ENDING_SURE;
    }
    return ending_of_word(run_before(text, end),
                          char_at(text, assay_ascii_skip_space(text, end)));
}

static struct end end_without_stop(struct assay_bytes text, struct end end)
{
    const size_t line_end = assay_ascii_until(
        assay_ascii_slice(text, 0, end.pos), PIECE_MIN, "\n\f");

    if (end.pos <= UNPUNCTUATED_MAX || line_end == end.pos) {
        return end;
    }
    return (struct end){line_end, SEARCH_ENDING_CUT};
}

/* Finds the end of the sentence with which a text begins. */
static struct end find_end(struct assay_bytes text, bool is_in_list)
{
    for (size_t pos = bullet_len(text); pos < text.len;) {
        const size_t at = pos;
        const uint32_t code = assay_text_next(text, &pos);

        if (assay_ascii_is_space((int)code)) {
            if (is_edge(text, at, is_in_list)) {
                return end_without_stop(text,
                                        (struct end){at, SEARCH_ENDING_LIKELY});
            }
            if (ends_with_tail(text, at)) {
                return (struct end){at, SEARCH_ENDING_OPEN};
            }
            if (at > SENTENCE_MAX) {
                return end_without_stop(text,
                                        (struct end){at, SEARCH_ENDING_CUT});
            }
            pos = assay_ascii_skip_space(text, at);
        } else if (is_stop(code)) {
            pos = skip_closing_signs(text, pos);
            if (code >= WIDE_STOPS_FROM || ends_at(text, pos)) {
                return (struct end){pos, ending_of_stop(text, at, pos)};
            }
        }
    }
    return end_without_stop(text, (struct end){text.len, SEARCH_ENDING_LIKELY});
}

/* Whether the first word from pos on is the first of its line. */
static bool begins_line(struct assay_bytes text, size_t pos)
{
    const size_t next = assay_ascii_skip_space(text, pos);

    return pos == 0 || assay_ascii_until(assay_ascii_slice(text, 0, next), pos,
                                         "\n\f") < next;
}

/* The text with ordinary spaces for each byte of any other space, so that all
 * offsets stay. Only a text that has such spaces is copied. */
static struct assay_bytes with_plain_spaces(struct assay_bytes text,
                                            struct assay_buffer *copy)
{
    for (size_t pos = 0; pos < text.len && !copy->has_failed; pos++) {
        const size_t len =
            text.data[pos] < 0x80 ? 0 : search_space_len(text, pos);

        if (len > 0 && copy->len == 0) {
            assay_buffer_add(copy, text);
        }
        if (len > 0 && !copy->has_failed) {
            memset(copy->data + pos, ' ', len);
        }
    }
    return copy->len > 0 ? assay_buffer_bytes(copy) : text;
}

/* Goes through a text. Begin with zeros and the text. */
struct splitter {
    struct assay_bytes text;
    struct fmt_range range; /* Of the present sentence. */
    enum search_ending ending;
    bool is_in_list;
};

static bool next_sentence(struct splitter *splitter)
{
    const struct assay_bytes text = splitter->text;
    const size_t begin = assay_ascii_skip_space(text, splitter->range.end);
    const struct assay_bytes rest = assay_ascii_slice(text, begin, text.len);

    if (is_paragraph_end(text, splitter->range.end)) {
        splitter->is_in_list = false;
    }
    splitter->is_in_list |=
        bullet_len(rest) > 0 && splitter->ending != SEARCH_ENDING_CUT;
    const size_t byline_len =
        begins_line(text, splitter->range.end) ? search_byline_len(rest) : 0;
    const struct end end = byline_len > 0
                               ? (struct end){byline_len, SEARCH_ENDING_LIKELY}
                               : find_end(rest, splitter->is_in_list);

    splitter->range = (struct fmt_range){begin, begin + end.pos};
    splitter->ending = end.ending;
    return rest.len > 0;
}

/* Whether a sign at either end of a sentence leaves its sense alone. */
static bool is_trimmed(uint32_t code, uint32_t next)
{
    if (is_stop(code)) {
        const bool is_ellipsis = code == 0x2026 || (code == '.' && next == '.');

        return !is_question_mark(code) && !is_ellipsis && !uc_is_digit(next);
    }
    return code == ' ' || code == '*' || code == '(' || code == ')' ||
           uc_is_property_quotation_mark(code);
}

/* Leaves out a bullet, the names to which a reply is sent, and a last link. */
static struct assay_bytes without_frame(struct assay_bytes text)
{
    const struct assay_bytes last = run_before(text, text.len);
    size_t begin = bullet_len(text);
    size_t pos = begin;

    while (assay_ascii_at(text, pos) == '@') {
        pos =
            assay_ascii_skip_space(text, assay_ascii_until(text, pos, " \n\f"));
    }
    /* In "@ann took the money", the name is a part of the sentence. */
    if (pos < text.len && !uc_is_lower(char_at(text, pos))) {
        begin = pos;
    }
    if (assay_ascii_has(last, 0, "http") && text.len - last.len > begin) {
        text.len -= last.len;
    }
    return assay_ascii_slice(text, begin, text.len);
}

static uint64_t key_of(struct fmt_folded *room, struct assay_bytes words)
{
    fmt_fold(room, without_frame(words));
    const struct assay_bytes folded = assay_buffer_bytes(&room->text);
    struct fmt_range kept = {0, 0};
    uint8_t hash[ASSAY_HASH_SIZE];
    uint64_t key = 0;

    for (size_t pos = 0; pos < folded.len;) {
        if (footnote_len(folded, pos) > 0) {
            pos += footnote_len(folded, pos);
            continue;
        }
        const uint32_t code = assay_text_next(folded, &pos);

        if (!is_trimmed(code, char_at(folded, pos))) {
            kept.end = pos;
        } else if (kept.begin == kept.end) {
            kept = (struct fmt_range){pos, pos};
        }
    }
    assay_hash(assay_ascii_slice(folded, kept.begin, kept.end), hash);
    memcpy(&key, hash, sizeof(key));
    return key;
}

/* Also where Markdown makes it bold. */
static bool ends_with_colon(struct assay_bytes text, size_t end)
{
    while (end > 1 &&
           (text.data[end - 1] == '*' || text.data[end - 1] == '_')) {
        end--;
    }
    return text.data[end - 1] == ':';
}

/* Whether the sentence that comes next, at pos, is introduced. */
static bool is_introduced(const struct search_sentences *sentences,
                          struct assay_bytes text, size_t pos)
{
    if (sentences->count == 0) {
        return false;
    }
    const struct search_sentence *last = &sentences->list[sentences->count - 1];
    const bool is_item = bullet_len(assay_ascii_slice(text, pos, text.len)) > 0;

    return ends_with_colon(text, last->range.end) ||
           (last->is_introduced && is_item);
}

/* A line may have been wrapped before the closing mark. */
static bool has_quote_mark(struct assay_bytes text, struct fmt_range range)
{
    const size_t next = assay_ascii_skip_space(text, range.end);
    size_t last = range.end - 1;

    while (last > range.begin && (text.data[last] & 0xc0U) == 0x80) {
        last--;
    }
    return uc_is_property_quotation_mark(char_at(text, range.begin)) ||
           uc_is_property_quotation_mark(char_at(text, last)) ||
           uc_is_general_category(char_at(text, next), UC_CLOSE_PUNCTUATION);
}

enum assay_err search_sentences_split(struct search_sentences *sentences,
                                      struct assay_bytes text)
{
    struct assay_buffer copy = {0};

    text = with_plain_spaces(text, &copy);
    struct splitter splitter = {.text = text};
    enum assay_err err = assay_buffer_err(&copy);

    sentences->count = 0;
    while (err == ASSAY_OK && next_sentence(&splitter)) {
        const struct fmt_range range = splitter.range;
        const struct assay_bytes words =
            assay_ascii_slice(text, range.begin, range.end);
        const struct assay_bytes bare = {words.data, search_tail_begin(words)};
        struct search_sentence sentence = {
            .range = range,
            .key = key_of(&sentences->folded, words),
            .ending = splitter.ending,
            .is_introduced = is_introduced(sentences, text, range.begin),
            .has_quote_mark = has_quote_mark(text, range),
            .ends_paragraph = is_paragraph_end(text, range.end)};

        sentence.bare_key = bare.len > 0 && bare.len < words.len
                                ? key_of(&sentences->folded, bare)
                                : sentence.key;
        err = assay_buffer_err(&sentences->folded.text);
        if (err == ASSAY_OK) {
            err =
                SYSTEM_ARRAY_PUSH(sentences->list, sentences->count, &sentence);
        }
    }
    assay_buffer_clear(&copy);
    return err;
}

void search_sentences_clear(struct search_sentences *sentences)
{
    free(sentences->list);
    fmt_folded_clear(&sentences->folded);
    *sentences = (struct search_sentences){.count = 0};
}

size_t search_sentences_count(struct assay_bytes text, size_t max)
{
    struct assay_buffer copy = {0};
    struct splitter splitter = {.text = with_plain_spaces(text, &copy)};
    size_t count = 0;

    while (count < max && next_sentence(&splitter)) {
        count++;
    }
    assay_buffer_clear(&copy);
    return count;
}

size_t search_sentences_at(const struct search_sentences *sentences, size_t pos)
{
    size_t low = 0;

    for (size_t high = sentences->count - 1; low < high;) {
        const size_t middle = low + (high - low) / 2;

        if (sentences->list[middle].range.end > pos) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    return low;
}

struct fmt_range
search_sentences_around(const struct search_sentences *sentences,
                        struct fmt_range range)
{
    const size_t begin =
        sentences->list[search_sentences_at(sentences, range.begin)]
            .range.begin;
    const size_t end =
        sentences->list[search_sentences_at(sentences, range.end - 1)]
            .range.end;

    return (struct fmt_range){begin < range.begin ? begin : range.begin,
                              end > range.end ? end : range.end};
}
