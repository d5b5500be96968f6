/* SPDX-License-Identifier: Apache-2.0 */
/*
 * finding.h - what desks found on a claim, in the same words on pages, in
 * feeds and on cards.
 */
#ifndef ASSAY_WEB_HTML_FINDING_H
#define ASSAY_WEB_HTML_FINDING_H

#include "html.h"
#include "rater.h"

/* Where a headline is cut, except on its check's page. */
#define WEB_HEADLINE_LEN_MAX 240

/* Writes the names of the desks whose finding it is, with commas. */
void web_finding_desks(struct web_html *html, struct present_visit *visit,
                       const struct store_check *check);

/* Writes "3 desks: false", "False", "Desks differ", "Not checked yet". */
void web_finding_words(struct web_html *html,
                       const struct store_finding *finding);

/* The sentence for a claim on which no verdict counts. */
struct web_value web_finding_unrated(const struct store_check *check);

/* The class that gives a finding its colour and sign, such as "false". */
const char *web_finding_sign(const struct store_finding *finding);

/* Its words in an element that has the finding's colour and sign. */
void web_finding_badge(struct web_html *html,
                       const struct store_finding *finding);

/* The badge of one rating, in a desk's own word if there is one. */
void web_rating_badge(struct web_html *html, enum assay_rating rating,
                      struct assay_bytes word);

/* A verdict's rating as a plain word. */
struct web_value web_rating_word(const struct store_item *verdict);

/* Writes "Valley Facts disagrees". */
void web_finding_other(struct web_html *html, struct present_visit *visit,
                       const struct store_other *other);

/* Whether a claim is shown in quotation marks: one of its places quotes these
 * very words, which bring no marks of their own, and nothing is known of markup
 * that they lack. */
bool web_claim_needs_quotes(const struct store_statement *statement);

/* A sentence that stands for the reasons of a disputed claim. */
struct web_value web_finding_dispute(const struct store_check *check);

/* Writes the finding, its desks and then the claim, without elements: for
 * titles, link previews and feeds. A long claim is cut. */
void web_finding_title(struct web_html *html, struct present_visit *visit,
                       const struct store_check *check);

/* The same with a review or the last change. */
void web_finding_news(struct web_html *html, struct present_visit *visit,
                      const struct store_check *check);

/* The same as plain text: a present_headline_fn. */
void web_finding_plain(struct present_visit *visit,
                       const struct store_check *check, const char *lang,
                       struct assay_buffer *out);

/* The day of an event, in words. */
struct web_value web_event_day(const struct store_event *event);

/* The day on which a verdict was published, else that of signing. */
struct web_value web_verdict_date(const struct store_verdict *verdict);

/* Writes a change of a check with its day: "Corrected (our error), 3 May 2025".
 */
void web_event_words(struct web_html *html, const struct store_check *check,
                     const struct store_event *event);

/* Writes the notice of a check's parts: "A part was corrected, 3 May 2025". */
void web_part_event_words(struct web_html *html,
                          const struct store_event *event);

/* For the end of a line in a list: the check's notice, its last correction if
 * that is another event, and the notice of its parts. */
void web_finding_notices(struct web_html *html,
                         const struct store_check *check);

#endif
