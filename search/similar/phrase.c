/* SPDX-License-Identifier: Apache-2.0 */
#include "phrase.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"
#include "sentence.h"

#include <unictype.h>

/* The strings have a space on both sides of each folded word. */
struct forms {
    struct assay_buffer words;
    struct assay_buffer with_signs;
    size_t negation_count;
};

/* Percent, per mille and currencies count as words. */
static void add_units(struct assay_bytes gap, struct assay_buffer *out)
{
    for (size_t pos = 0; pos < gap.len;) {
        const size_t begin = pos;
        const uint32_t code = assay_text_next(gap, &pos);

        if (code == '%' || code == 0x2030 ||
            uc_is_property_currency_symbol(code)) {
            assay_buffer_add_byte(out, ' ');
            assay_buffer_add(out, assay_ascii_slice(gap, begin, pos));
        }
    }
}

/* Signs such as a minus stick to the next word. A hyphen, as in COVID-19, is
 * none. */
static void add_operators(struct assay_bytes gap, bool may_be_minus,
                          struct assay_buffer *out)
{
    for (size_t pos = 0; pos < gap.len;) {
        const size_t begin = pos;
        const uint32_t code = assay_text_next(gap, &pos);

        if (may_be_minus && uc_is_property_dash(code)) {
            assay_buffer_add_byte(out, '-');
        } else if (uc_is_property_math(code)) {
            assay_buffer_add(out, assay_ascii_slice(gap, begin, pos));
        }
    }
}

static void add_gap(struct assay_bytes gap, const struct search_word *last,
                    const struct search_word *next, struct assay_buffer *out)
{
    const bool is_number = uc_is_digit((uint8_t)next->folded[0]);
    const bool joins = gap.len == 1 && gap.data[0] != ' ' && last->len > 0 &&
                       !last->is_unspaced;

    if (joins && is_number && uc_is_digit((uint8_t)last->folded[0])) {
        assay_buffer_add(out, gap); /* 2.5 and 1/2 are one word. */
        return;
    }
    add_units(gap, out);
    assay_buffer_add_byte(out, ' ');
    add_operators(gap, is_number && !joins, out);
}

static void fold_with_signs(struct assay_bytes text, struct assay_buffer *out)
{
    struct search_word last = {.end = 0};
    struct search_word word = {.end = 0};

    while (search_word_next(text, &word)) {
        add_gap(assay_ascii_slice(text, last.end, word.begin), &last, &word,
                out);
        assay_buffer_add(out, assay_bytes_of(word.folded));
        last = word;
    }
    add_units(assay_ascii_slice(text, last.end, text.len), out);
}

static enum assay_err read_forms(struct assay_bytes text,
                                 struct assay_bytes lang, struct forms *forms)
{
    const struct assay_bytes ending = {(const uint8_t *)" ", 2};
    struct search_stemmers stemmers = {0};
    struct assay_buffer tokens = {0};

    search_words_fold(text, &forms->words);
    assay_buffer_add(&forms->words, ending);
    fold_with_signs(text, &forms->with_signs);
    assay_buffer_add(&forms->with_signs, ending);
    search_sentence_read(&stemmers, lang, text, SIZE_MAX, &tokens);
    const struct search_token *list = (const void *)tokens.data;

    for (size_t i = 0; i < tokens.len / sizeof(*list); i++) {
        forms->negation_count += list[i].kind == SEARCH_DIFFERS_NEGATION;
    }
    search_stemmers_clear(&stemmers);
    assay_buffer_clear_for(&tokens, &forms->words);
    return forms->with_signs.has_failed ? ASSAY_E_NOMEM
                                        : assay_buffer_err(&forms->words);
}

static bool contains(const struct assay_buffer *text,
                     const struct assay_buffer *piece)
{
    return strstr((const char *)text->data, (const char *)piece->data) != NULL;
}

static enum search_phrase compare(const struct forms *typed,
                                  const struct forms *claim)
{
    if (!contains(&claim->words, &typed->words)) {
        return SEARCH_PHRASE_ABSENT;
    }
    if (!contains(&claim->with_signs, &typed->with_signs)) {
        return SEARCH_PHRASE_OTHER_SIGN;
    }
    if (claim->negation_count != typed->negation_count) {
        return SEARCH_PHRASE_NEGATED;
    }
    return claim->with_signs.len == typed->with_signs.len ? SEARCH_PHRASE_WHOLE
                                                          : SEARCH_PHRASE_PIECE;
}

static void clear_forms(struct forms *forms)
{
    assay_buffer_clear(&forms->words);
    assay_buffer_clear(&forms->with_signs);
}

enum assay_err search_phrase_find(struct assay_bytes typed,
                                  const struct assay_claim *claim,
                                  enum search_phrase *phrase_out)
{
    struct forms of_typed = {.negation_count = 0};
    struct forms of_claim = {.negation_count = 0};

    if (!search_stems_load()) {
        return ASSAY_E_LIBRARY;
    }
    enum assay_err err = read_forms(typed, claim->lang, &of_typed);

    if (err == ASSAY_OK) {
        err = read_forms(claim->text, claim->lang, &of_claim);
    }
    if (err == ASSAY_OK) {
        *phrase_out = compare(&of_typed, &of_claim);
    }
    clear_forms(&of_typed);
    clear_forms(&of_claim);
    return err;
}
