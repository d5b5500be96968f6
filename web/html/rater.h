/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rater.h - whose rating a reader gets, and for which statement. A rating is
 * never printed apart from these two (finding.h).
 */
#ifndef ASSAY_WEB_HTML_RATER_H
#define ASSAY_WEB_HTML_RATER_H

#include "html.h"
#include "present/readers/visit.h"
#include "verdict_walk.h"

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

/* The same for the desk whose room this is. */
struct web_value web_rater_own_name(const struct web_html *html,
                                    struct present_visit *visit);

/* The verdict that leads: that of the desk whose list this is, or else that of
 * the room's desk. Its verdict is NULL if none does. */
struct web_verdict_walk web_rater_lead(const struct present_visit *visit,
                                       const struct store_chain *whole);

/* Whether a desk has extended its verdict from a claim with another speaker,
 * who must then be named. */
bool web_rater_has_other_speaker(const struct web_verdict_walk *at);

/* Writes "Claimed by Ada Roe · 1 May 2022". */
void web_rater_write_speaker(struct web_html *html,
                             const struct assay_claim *claim);

/* Write this after a claim's speaker: " (since corrected to Pete Example)", if
 * the claim's desk has done so. */
void web_rater_write_correction(struct web_html *html,
                                const struct store_chain *claim);

/* Writes " · Rated as claimed by Ada Roe", if there is such a speaker. */
void web_rater_write_other_speaker(struct web_html *html,
                                   const struct web_verdict_walk *at);

/* The same for the first few verdicts that apply, each after its desk. */
void web_rater_write_other_speakers(struct web_html *html,
                                    struct present_visit *visit,
                                    const struct store_chain *whole);

/* Writes a verdict with all that it belongs to: "False (Coast Check) The pier
 * is for sale. · Claimed by Ada Roe". */
void web_rater_write_related(struct web_html *html, struct present_visit *visit,
                             const struct web_verdict_walk *at);

#endif
