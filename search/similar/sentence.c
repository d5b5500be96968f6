/* SPDX-License-Identifier: Apache-2.0 */
#include "sentence.h"

#include "../words/spellings.h"
#include "../words/terms.h"
#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "system/array.h"

#include <stdio.h>
#include <unictype.h>
#include <unistr.h>

/* Folded: English, German, French, Spanish, Portuguese, Italian, Dutch, Polish,
 * Turkish, Indonesian, Russian, Arabic, Hindi, Chinese. */
static const char negations[] =
    " not no never none nobody nothing neither cannot nicht kein keine "
    "keinen keinem keiner nie niemals ne pas jamais aucun aucune "
    "nunca jamas ningun ninguna nao nenhum nenhuma non niet geen nooit nigdy "
    "degil tidak bukan "
    "не нет никогда "
    "لا لم لن ليس "
    "नहीं "
    "不 没 沒 未 ";

/* These can turn a sentence round, too, but don't deny what follows them. */
static const char weak_negations[] =
    " without ohne sans false fake untrue hoax myth falsch faux falso "
    "mythos mythe mito debunked ";

static const char numbers[] =
    " zero one two three four five six seven eight nine ten eleven twelve "
    "thirteen fourteen fifteen sixteen seventeen eighteen nineteen "
    "twenty thirty forty fifty sixty seventy eighty ninety hundred "
    "thousand million billion trillion hundreds "
    "thousands millions billions half third quarter twice double triple "
    "doubled tripled zwei drei vier funf sechs sieben "
    "acht neun zehn zwolf hundert tausend millionen milliarde milliarden "
    "deux trois quatre cinq milliard "
    "dix mille milliards dos tres cuatro cinco diez mil millones dois milhoes "
    "bilhoes lakh crore "
    "一 二 三 四 五 六 七 八 九 十 百 千 万 亿 ";

/* Takes the 't of "don't", "isn't" and so on into the word. */
static bool take_contraction(struct assay_bytes text, struct search_word *word)
{
    struct search_word next = *word;

    if (word->folded[word->len - 1] != 'n' || !search_word_next(text, &next) ||
        strcmp(next.folded, "t") != 0 || text.data[next.begin - 1] == ' ') {
        return false;
    }
    word->end = next.end;
    return true;
}

static bool is_negation(struct assay_bytes lang, const struct search_word *word)
{
    /* In Portuguese, "no" is "in the". */
    return search_word_is_in(word, negations) &&
           !(strcmp(word->folded, "no") == 0 && assay_ascii_has(lang, 0, "pt"));
}

static unsigned kind_of(struct assay_bytes lang, struct assay_bytes text,
                        struct search_word *word)
{
    size_t pos = word->begin;

    if (take_contraction(text, word) || is_negation(lang, word) ||
        search_word_is_in(word, weak_negations)) {
        return SEARCH_DIFFERS_NEGATION;
    }
    if (strpbrk(word->folded, "0123456789") != NULL ||
        search_word_is_in(word, numbers)) {
        return SEARCH_DIFFERS_NUMBER;
    }
    /* These common words can turn a sentence round. */
    if (search_terms_skip(word) &&
        !search_word_is_in(word, " after all by for from out than up ")) {
        return 0;
    }
    return uc_is_upper(assay_text_next(text, &pos)) ? SEARCH_DIFFERS_NAME
                                                    : SEARCH_DIFFERS_WORD;
}

/* "two" is "2". The list begins with the numbers up to twelve. */
static void write_as_digits(struct search_word *word)
{
    const char *at = numbers + 1;

    for (int value = 0; value <= 12; value++) {
        const size_t len = strcspn(at, " ");

        if (len == word->len && memcmp(at, word->folded, len) == 0) {
            word->len = (size_t)snprintf(word->folded, sizeof(word->folded),
                                         "%d", value);
        }
        at += len + 1;
    }
}

/* The bytes of a minus sign that begins a word, as in "by -5%". */
static size_t minus_before(struct assay_bytes text, size_t pos)
{
    size_t len = pos >= 1 && text.data[pos - 1] == '-';

    if (pos >= 3 && assay_ascii_has(text, pos - 3, "\u2212")) {
        len = 3;
    }
    if (len == 0 || pos == len) {
        return len;
    }
    size_t before = pos - len - 1;

    while (before > 0 && (text.data[before] & 0xc0U) == 0x80) {
        before--;
    }
    return search_space_len(text, before) > 0 ? len : 0;
}

/* Takes the rest of 2.5 or 2,5 into the word, and returns its hash. */
static uint64_t take_fraction(struct assay_bytes text, struct search_word *word)
{
    const int sign = assay_ascii_at(text, word->end);
    const int digit = assay_ascii_at(text, word->end + 1);
    struct search_word rest = *word;

    if ((sign != '.' && sign != ',') || digit < '0' || digit > '9' ||
        !search_word_next(text, &rest)) {
        return 0;
    }
    word->end = rest.end;
    return search_words_mix(0, rest.folded, rest.len);
}

static size_t space_in_line(struct assay_bytes text, size_t pos)
{
    return assay_ascii_at(text, pos) >= ' ' ? search_space_len(text, pos) : 0;
}

/* Takes the sign of "$40", "40$" or "40 €" into the mark. */
static void take_currency(struct assay_bytes text, struct search_token *token)
{
    struct search_mark *mark = &token->mark;
    const uint8_t *before =
        u8_prev(&token->currency, text.data + mark->begin, text.data);
    size_t end = mark->end + space_in_line(text, mark->end);

    if (before != NULL && uc_is_property_currency_symbol(token->currency)) {
        mark->begin = (size_t)(before - text.data);
        return;
    }
    token->currency = end < text.len ? assay_text_next(text, &end) : 0;
    if (uc_is_property_currency_symbol(token->currency) &&
        !uc_is_digit((ucs4_t)assay_ascii_at(text, end))) {
        mark->end = end;
    } else {
        token->currency = 0;
    }
}

static bool ends_clause(struct assay_bytes between)
{
    for (size_t pos = 0; pos < between.len;) {
        const uint32_t code = assay_text_next(between, &pos);

        if (code == '\n' || uc_is_property_terminal_punctuation(code)) {
            return true;
        }
    }
    return false;
}

static struct search_token token_of(struct search_stemmers *stemmers,
                                    struct assay_bytes lang, unsigned language,
                                    struct assay_bytes text,
                                    struct search_word *word)
{
    struct search_token token = {.kind = kind_of(lang, text, word)};

    token.mark = (struct search_mark){word->begin, word->end};
    token.denies = token.kind == SEARCH_DIFFERS_NEGATION &&
                   !search_word_is_in(word, weak_negations);
    if (token.kind == SEARCH_DIFFERS_NUMBER) {
        const uint64_t fraction = take_fraction(text, word);

        write_as_digits(word);
        token.mark.end = word->end;
        token.mark.begin -= minus_before(text, word->begin);
        token.stem = token.form =
            search_words_mix(fraction + (token.mark.begin < word->begin),
                             word->folded, word->len);
        take_currency(text, &token);
    } else if (token.kind != SEARCH_DIFFERS_NEGATION) {
        const struct assay_bytes stem =
            stemmers != NULL ? search_stem(stemmers, language, word)
                             : assay_bytes_of(word->folded);

        token.stem = search_words_mix(0, stem.data, stem.len);
        token.form = search_words_mix(0, word->folded, word->len);
        memcpy(token.letters, word->folded,
               word->len < sizeof(token.letters) ? word->len : 0);
        /* "14mm" is another number than "14nm". */
        if (search_unit_begins(text, word->begin)) {
            token.kind = SEARCH_DIFFERS_NUMBER;
        }
    }
    return token;
}

/* "#MayorLind" has two words. *is_tag tells whether the last was of a tag. */
static bool next_word(struct assay_bytes text, struct search_word *word,
                      bool *is_tag)
{
    const size_t last_end = word->end;

    if (!search_word_next(text, word)) {
        return false;
    }
    *is_tag =
        word->begin == last_end ? *is_tag : text.data[word->begin - 1] == '#';
    for (size_t pos = word->begin + 1; *is_tag && pos < word->end; pos++) {
        if (search_terms_tag_parts_at(text, pos)) {
            word->end = word->begin;
            return search_word_next(assay_ascii_slice(text, 0, pos), word);
        }
    }
    return true;
}

void search_sentence_read(struct search_stemmers *stemmers,
                          struct assay_bytes lang, struct assay_bytes text,
                          size_t count_max, struct assay_buffer *tokens)
{
    const unsigned language = search_stems_language(lang);
    struct search_word word = {.end = 0};
    bool is_tag = false;

    for (size_t count = 0, end = 0;
         count < count_max && next_word(text, &word, &is_tag); count++) {
        struct search_token token =
            token_of(stemmers, lang, language, text, &word);

        token.begins_clause =
            count == 0 || ends_clause(assay_ascii_slice(text, end, word.begin));
        SYSTEM_ARRAY_ADD(tokens, token);
        end = word.end;
    }
}
