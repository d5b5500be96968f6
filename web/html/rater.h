/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rater.h - whose rating a reader gets, and for which statement. A rating is
 * never printed apart from these two (finding.h).
 */
#ifndef ASSAY_WEB_HTML_RATER_H
#define ASSAY_WEB_HTML_RATER_H

#include "html.h"
#include "present/readers/visit.h"

/* A desk's name. If the room has another desk of that name, the beginning of
 * its id follows; only the room's own desk never needs that. It lasts as long
 * as the visit. */
struct assay_bytes web_rater_label(struct present_visit *visit,
                                   const struct assay_id *team,
                                   struct assay_bytes name);

/* The same for a record's desk, in words also if it has no name. */
struct web_value web_rater_name(const struct web_html *html,
                                struct present_visit *visit,
                                const struct store_item *item);

/* The same for a desk that the room shows. */
struct web_value web_rater_name_of(const struct web_html *html,
                                   struct present_visit *visit,
                                   const struct assay_id *desk);

/* Write this after a check's address. Another desk's list keeps a wording that
 * the page has left behind, so its links lead to that desk's verdict. */
void web_rater_write_anchor(struct web_html *html, struct present_visit *visit,
                            const struct store_check *check);

/* Writes "Claimed by Ada Roe · 1 May 2022". */
void web_rater_write_speaker(struct web_html *html,
                             const struct assay_claim *claim);

/* Write this after a claim's speaker: " (since corrected to Pete Example)", if
 * the claim's desk has done so. */
void web_rater_write_correction(struct web_html *html,
                                const struct store_statement *statement);

/* Writes " · Rated as claimed by Ada Roe", if the verdict is extended from a
 * claim with another speaker. */
void web_rater_write_other_speaker(struct web_html *html,
                                   const struct store_verdict *verdict);

/* The same for the first few verdicts that apply, each after its desk. */
void web_rater_write_other_speakers(struct web_html *html,
                                    struct present_visit *visit,
                                    const struct store_check *check);

/* Writes a verdict with all that it belongs to: "False (Coast Check) The pier
 * is for sale. · Claimed by Ada Roe". */
void web_rater_write_related(struct web_html *html, struct present_visit *visit,
                             const struct store_verdict *verdict);

/* Writes the words and the speaker that a lender has rated, where the check has
 * others, as plain text: " – On this wording: The pier is sold." */
void web_lender_write_statement(struct web_html *html,
                                const struct store_lender *lender);

/* Writes its notice as a paragraph, if it has one. */
void web_lender_write_notice(struct web_html *html, struct present_visit *visit,
                             const struct store_lender *lender);

#endif
