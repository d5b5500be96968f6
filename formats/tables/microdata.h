/* SPDX-License-Identifier: Apache-2.0 */
/*
 * microdata.h - ClaimReview in the attributes of a page's elements.
 */
#ifndef ASSAY_FORMATS_TABLES_MICRODATA_H
#define ASSAY_FORMATS_TABLES_MICRODATA_H

#include "claimreview_rows.h"
#include "protocol/reading/tokenizer.h"

/* Reads a token, with scripts and styles as one text each; false at the end. */
bool fmt_microdata_token(struct assay_html_tokenizer *tokenizer,
                         struct assay_html_token *token_out);

/* Adds the reviews of a page. False if the page ends inside a review. */
bool fmt_microdata_read(struct fmt_markup *markup, struct assay_bytes page);

#endif
