/* SPDX-License-Identifier: Apache-2.0 */
/*
 * original.h - what readers get beside a borrowed check whose original has
 * changed (store/chain/original.h). It stands under the other desk's name, and
 * is no rating of the check.
 */
#ifndef ASSAY_WEB_HTML_ORIGINAL_H
#define ASSAY_WEB_HTML_ORIGINAL_H

#include "html.h"
#include "present/readers/visit.h"
#include "store/chain/original.h"

/* The items point to the rows, so it must not move. */
struct web_original {
    const struct store_chain_verdict *borrower;
    struct store_row verdict_row;
    struct store_row claim_row;
    struct store_item verdict; /* The original's current version. */
    struct store_item claim;
    struct assay_claim statement;
};

/* False unless the verdict that speaks for a check has such an original, and
 * the room shows its current version. Failures are noted in the visit. */
bool web_original_find(struct present_visit *visit,
                       const struct store_chain *whole,
                       struct web_original *original_out);

/* Writes the words and the speaker that it has rated, where the check has
 * others, as plain text: " – On this wording: The pier is sold." */
void web_original_statement(struct web_html *html,
                            const struct store_chain *whole,
                            const struct web_original *original);

/* Writes its notice as a paragraph, if it has one. */
void web_original_notice(struct web_html *html, struct present_visit *visit,
                         const struct web_original *original);

#endif
