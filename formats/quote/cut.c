/* SPDX-License-Identifier: Apache-2.0 */
/*
 * In languages that are written without spaces, such as Chinese and Thai, only
 * cuts in numbers are noticed.
 */
#include "cut.h"

#include "protocol/text.h"

#include <unictype.h>

/* From the combining accents to Sinhala, all scripts set words apart. */
#define SPACED_FIRST 0x300
#define SPACED_LAST 0xdff

/* Digits between the separators of "1 500 000". */
#define GROUP_LEN 3

static bool is_digit(ucs4_t c)
{
    return uc_is_general_category(c, UC_DECIMAL_DIGIT_NUMBER);
}

static bool is_numeral(ucs4_t c)
{
    return is_digit(c) ||
           assay_text_is_in(c, U"〇零一二两兩三四五六七八九十百千万萬亿億兆");
}

static bool is_raised(ucs4_t c)
{
    return assay_text_is_in(c, U"⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻");
}

/* Counts up to one more than a group has. */
static size_t count_digits(const ucs4_t *side)
{
    size_t count = 0;

    while (count <= GROUP_LEN && is_digit(side[count])) {
        count++;
    }
    return count;
}

static bool is_in_word(ucs4_t c)
{
    return uc_is_property_cased(c) ||
           (c >= SPACED_FIRST && c <= SPACED_LAST &&
            uc_is_general_category_withtable(c, UC_CATEGORY_MASK_L |
                                                    UC_CATEGORY_MASK_M));
}

/* Whether a sign makes one word or number of its two sides. Each side has its
 * nearest character first. */
static bool joins(const ucs4_t *left, ucs4_t sign, const ucs4_t *right)
{
    if (is_digit(left[0]) && is_digit(right[0])) {
        return sign == '.' || sign == ',' ||
               (assay_text_is_in(sign, U" '\u00a0\u2009\u2019\u202f") &&
                count_digits(left) <= GROUP_LEN &&
                count_digits(right) == GROUP_LEN);
    }
    if (sign == '-') {
        return is_in_word(left[0]) && is_in_word(right[0]);
    }
    /* Other apostrophes, as in "Ann's" and "l'eau", deny nothing. */
    return assay_text_is_in(sign, U"'\u2019") && (left[0] | 0x20) == 'n' &&
           (right[0] | 0x20) == 't';
}

static bool is_minus(const ucs4_t *before)
{
    return assay_text_is_in(before[0], U"-\u2013\u2212") &&
           !is_digit(before[1]) && !assay_text_is_in(before[1], U"%$£€") &&
           !is_in_word(before[1]);
}

static bool is_cut_at(const struct assay_edge *edge)
{
    const ucs4_t *before = edge->before;
    const ucs4_t *after = edge->after;

    if (is_in_word(before[0]) && is_in_word(after[0])) {
        return !uc_is_property_lowercase(before[0]) ||
               !uc_is_property_uppercase(after[0]);
    }
    return (is_numeral(before[0]) && is_numeral(after[0])) ||
           ((is_digit(before[0]) || is_raised(before[0])) &&
            is_raised(after[0])) ||
           (is_minus(before) && is_digit(after[0])) ||
           joins(before + 1, before[0], after) ||
           joins(before, after[0], after + 1);
}

bool fmt_edges_cut(const struct assay_edge edges[2])
{
    return is_cut_at(&edges[0]) || is_cut_at(&edges[1]);
}

bool fmt_quote_is_cut(struct assay_bytes text, struct fmt_range quote)
{
    const struct assay_edge edges[] = {assay_sighting_edge(text, quote.begin),
                                       assay_sighting_edge(text, quote.end)};

    return fmt_edges_cut(edges);
}
