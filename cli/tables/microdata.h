/* SPDX-License-Identifier: Apache-2.0 */
/*
 * microdata.h - ClaimReview in the attributes of a page's elements.
 */
#ifndef ASSAY_CLI_TABLES_MICRODATA_H
#define ASSAY_CLI_TABLES_MICRODATA_H

#include "markup.h"
#include "protocol/reading/tokenizer.h"

/* Reads a token, with scripts and styles as one text each; false at the end. */
bool cli_microdata_token(struct assay_html_tokenizer *tokenizer,
                         struct assay_html_token *token_out);

/* Adds the reviews of a page. False if the page ends inside a review. */
bool cli_microdata_read(struct cli_markup *markup, struct assay_bytes page);

#endif
