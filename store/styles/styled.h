/* SPDX-License-Identifier: Apache-2.0 */
/*
 * styled.h - a page as its own styles show it. The rules for signed quotes are
 * frozen and know no style sheets. So this reading has the text of rule 1, and
 * only more marks than rule 3; hidden words are marked as reading aids, which
 * people are not shown either. It may change between versions. Not installed.
 */
#ifndef ASSAY_STORE_STYLES_STYLED_H
#define ASSAY_STORE_STYLES_STYLED_H

#include "protocol/reading/lines.h"
#include "protocol/rules/sighting.h"
#include "sheet.h"

/* Begin with zeros, and clear formulas in any case. */
struct store_styles {
    bool adds_marks;
    /* A struct assay_text_span of the text for each piece of a formula that
     * misleads there. */
    struct assay_buffer formulas;
};

/* Adds the rules of a page's own style sheets. parts has a struct assay_entity
 * for each file that a link may name. */
void store_styles_collect(struct assay_bytes page, bool is_xml,
                          struct assay_buffer *parts,
                          struct store_sheet *sheet);

/* As assay_reading_add. */
ASSAY_MUST_CHECK
enum assay_err store_styles_read(struct assay_bytes media_type,
                                 struct assay_bytes bytes,
                                 struct assay_lines *lines,
                                 struct store_styles *styles);

#endif
