/* SPDX-License-Identifier: Apache-2.0 */
/*
 * markup.h - makes rows of ClaimReview and of answers of Google's fact-check
 * API. The table gets a column for each field.
 */
#ifndef ASSAY_CLI_TABLES_MARKUP_H
#define ASSAY_CLI_TABLES_MARKUP_H

#include "loose.h"
#include "table.h"

struct cli_markup {
    struct cli_table *table;
    const char *page_url; /* For reviews without an address; or NULL. */
    json_t *nodes;
    const uint8_t *counted; /* Lines are counted up to here. */
    size_t line;
    size_t budget; /* Bytes that cells may still take. */
    struct assay_buffer list;
};

/* text is the whole file, in which all reviews lie. */
void cli_markup_init(struct cli_markup *markup, struct cli_table *table,
                     struct assay_bytes text);
void cli_markup_clear(struct cli_markup *markup);

void cli_markup_add(struct cli_markup *markup,
                    const struct cli_loose_review *review);

/* Adds the reviews in a piece of JSON. False if the piece is cut off. */
bool cli_markup_read(struct cli_markup *markup, struct assay_bytes json);

#endif
