/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sheet.h - the rules of a page's style sheets that strike out, raise or hide
 * words. Not installed.
 *
 * Only a rule that holds on every screen has such an effect. The cascade
 * decides between rules, as in a browser. A rule with a condition, such as
 * :hover or a width, can only show hidden words again, since some reader may
 * then see them. Scripts open tabs and menus by the classes of ancestors. So a
 * rule with ancestors strikes out and raises, but counts as a condition for
 * hiding.
 */
#ifndef ASSAY_STORE_STYLES_SHEET_H
#define ASSAY_STORE_STYLES_SHEET_H

#include "selector.h"

enum store_effect {
    STORE_EFFECT_GONE = 1 << 0,
    STORE_EFFECT_INVISIBLE = 1 << 1,
    STORE_EFFECT_SIZELESS = 1 << 2,
    STORE_EFFECT_TRANSPARENT = 1 << 3,
    STORE_EFFECT_ANIMATED = 1 << 4,
    STORE_EFFECT_STRUCK = 1 << 5,
    STORE_EFFECT_RAISED = 1 << 6,
    STORE_EFFECT_LOWERED = 1 << 7,
    STORE_EFFECT_COLOURLESS = 1 << 8,
    STORE_EFFECT_FILLED = 1
                          << 9, /* The background shows through the letters. */
    STORE_EFFECT_RELATIVE = 1 << 10,
    STORE_EFFECT_LIFTED = 1 << 11, /* If it is relative. */
    STORE_EFFECT_SMALL = 1 << 12,
    STORE_EFFECT_AT_TOP = 1 << 13 /* If it is small, too. */
};

/* From the surest to the least sure. */
enum store_sheet_reach {
    STORE_SHEET_ALWAYS,
    STORE_SHEET_PERHAPS,
    STORE_SHEET_NEVER
};

/* Begin with zeros. Without memory, rules fails. */
struct store_sheet {
    struct assay_buffer rules;
    struct assay_buffer scratch;
    struct store_path path; /* Begins with html and body. */
    size_t parsed_len;      /* Of selectors. */
    bool is_sorted;
};

struct store_effects {
    unsigned present;
    unsigned decided; /* Those about which a rule says yes or no. */
};

/* Where the rules for a list of media hold. */
enum store_sheet_reach store_sheet_reach_of(struct assay_bytes media);

/* Adds the rules of some CSS. Any bytes will do. */
void store_sheet_add(struct store_sheet *sheet, struct assay_bytes css,
                     enum store_sheet_reach reach);

/* What the rules and a start tag's own style do to its element. The body's
 * children have depth 1, and a tag's ancestors must have come before it. */
struct store_effects store_sheet_apply(struct store_sheet *sheet,
                                       const struct assay_html_token *tag,
                                       size_t depth);

void store_sheet_clear(struct store_sheet *sheet);

#endif
