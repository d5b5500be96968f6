/* SPDX-License-Identifier: Apache-2.0 */
#include "cut.h"

#include <unictype.h>

/* From the combining accents to Sinhala, all scripts set words apart. */
#define SPACED_FIRST 0x300
#define SPACED_LAST 0xdff

static bool is_digit(ucs4_t c)
{
    return uc_is_general_category(c, UC_DECIMAL_DIGIT_NUMBER);
}

/* Whether a number goes on with two characters, the nearer one first. */
static bool goes_on(const ucs4_t side[2])
{
    return is_digit(side[0]) ||
           ((side[0] == '.' || side[0] == ',') && is_digit(side[1]));
}

static bool is_in_word(ucs4_t c)
{
    return uc_is_property_cased(c) ||
           (c >= SPACED_FIRST && c <= SPACED_LAST &&
            uc_is_general_category_withtable(c, UC_CATEGORY_MASK_L |
                                                    UC_CATEGORY_MASK_M));
}

static bool is_cut_at(const struct assay_edge *edge)
{
    const ucs4_t *before = edge->before;
    const ucs4_t *after = edge->after;

    if (is_in_word(before[0]) && is_in_word(after[0])) {
        return !uc_is_property_lowercase(before[0]) ||
               !uc_is_property_uppercase(after[0]);
    }
    return (is_digit(before[0]) && goes_on(after)) ||
           (is_digit(after[0]) && goes_on(before));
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
