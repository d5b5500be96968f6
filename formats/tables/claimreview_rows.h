/* SPDX-License-Identifier: Apache-2.0 */
/*
 * claimreview_rows.h - makes rows of ClaimReview and of answers of Google's
 * fact-check API. The table gets a column for each field.
 */
#ifndef ASSAY_FORMATS_TABLES_CLAIMREVIEW_ROWS_H
#define ASSAY_FORMATS_TABLES_CLAIMREVIEW_ROWS_H

#include "lenient_json.h"
#include "table.h"

#define FMT_MARKUP_CUT                                                         \
    "is cut off: it ends in the middle of its markup. Get the file again."

/* Identifies a CorrectionComment that admits no error. */
#define FMT_MARKUP_UPDATE "assay:new-facts"

struct fmt_markup {
    struct fmt_table *table;
    struct fmt_nodes nodes;
    const uint8_t *review;  /* Where the one begins that is being read. */
    bool is_unclear;        /* An "@id" in it has several meanings. */
    const uint8_t *counted; /* Lines are counted up to here. */
    size_t line;
    size_t budget; /* Bytes that cells may still take. */
    struct assay_buffer list;
};

/* text is the whole file, in which all reviews lie. */
void fmt_markup_init(struct fmt_markup *markup, struct fmt_table *table,
                     struct assay_bytes text);
void fmt_markup_clear(struct fmt_markup *markup);

void fmt_markup_add(struct fmt_markup *markup,
                    const struct fmt_lenient_json_review *review);

/* Notes what has an "@id" in a piece of JSON. Do that for all pieces first: a
 * review may point to an author or rating that comes after it. */
void fmt_markup_read_nodes(struct fmt_markup *markup, struct assay_bytes json);

/* Adds the reviews in a piece of JSON. False if the piece is cut off. */
bool fmt_markup_read(struct fmt_markup *markup, struct assay_bytes json);

#endif
