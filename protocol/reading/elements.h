/* SPDX-License-Identifier: Apache-2.0 */
/*
 * elements.h - the groups of HTML elements that RECORDS 11.4 lists. Not
 * installed.
 */
#ifndef ASSAY_PROTOCOL_READING_ELEMENTS_H
#define ASSAY_PROTOCOL_READING_ELEMENTS_H

#include "tokenizer.h"

enum assay_element_group {
    ASSAY_EL_VOID = 1 << 0,
    ASSAY_EL_UNSEEN = 1 << 1,
    ASSAY_EL_BLOCK = 1 << 2,
    ASSAY_EL_SCOPE = 1 << 3,
    ASSAY_EL_HEADING = 1 << 4,
    ASSAY_EL_FOREIGN = 1 << 5,
    ASSAY_EL_RUBY = 1 << 6,
    ASSAY_EL_CONTAINER = 1 << 7, /* Blocks but for address, div and p. */
    ASSAY_EL_PARAGRAPH = 1 << 8,
    ASSAY_EL_LIST = 1 << 9,
    ASSAY_EL_ITEM = 1 << 10,
    ASSAY_EL_DEFINITION = 1 << 11,
    ASSAY_EL_TEMPLATE = 1 << 12,
    ASSAY_EL_TABLE = 1 << 13,
    ASSAY_EL_SECTION = 1 << 14, /* Of a table. */
    ASSAY_EL_ROW = 1 << 15,
    ASSAY_EL_CELL = 1 << 16,
    ASSAY_EL_CAPTION = 1 << 17, /* And colgroup. */
    ASSAY_EL_PAGE = 1 << 18,    /* html and body. */
    ASSAY_EL_TABLE_PART =
        ASSAY_EL_SECTION | ASSAY_EL_ROW | ASSAY_EL_CELL | ASSAY_EL_CAPTION
};

struct assay_element {
    char name[16];
    unsigned groups;
    enum assay_html_mode content; /* The tokenizer's state inside it. */
};

/* The static row for a name in any case; one of zeros for other elements. */
const struct assay_element *assay_element_find(struct assay_bytes name);

#endif
