/* SPDX-License-Identifier: Apache-2.0 */
/*
 * finding.h - what desks found on a claim, in the same words on pages, in
 * feeds and on cards.
 */
#ifndef ASSAY_WEB_HTML_FINDING_H
#define ASSAY_WEB_HTML_FINDING_H

#include "html.h"
#include "lead.h"
#include "rater.h"
#include "store/fact_check/history.h"
#include "store/fact_check/state.h"

/* Where a headline is cut, except on its check's page. */
#define WEB_HEADLINE_LEN_MAX 240

#define WEB_FINDING_DESKS_MAX 3

struct web_finding {
    enum store_state state;
    bool lacks_text; /* Of its only verdicts. */
    enum assay_standing standing;
    struct assay_summary summary;
    enum assay_rating rating; /* The first of those given; 0 without any. */
    enum assay_rating last_rating;
    struct assay_bytes word; /* A single desk's own word; may be none. */
    /* If a verdict leads, the finding is its rating; else its verdict is NULL.
     */
    struct web_verdict_walk lead;
    /* The first desk that disagrees or differs, unless its verdict is NULL. */
    struct web_other dissent;
    /* Whose rating it is, by their ids; of more desks, the first ones. None
     * if the room's desk has lost its rating, and is named for that. */
    const struct store_item *desks[WEB_FINDING_DESKS_MAX + 1];
    size_t desk_count;
    /* False only for the room's desk, while no other has rated. */
    bool is_named;
    struct present_visit *visit;
};

/* Over the verdicts that apply to a claim. Borrows from the chain's view. */
struct web_finding web_finding_of(struct present_visit *visit,
                                  const struct store_chain *chain);

/* Writes the desks' names, with commas. */
void web_finding_desks(struct web_html *html,
                       const struct web_finding *finding);

/* Writes " (Coast Check)", unless the finding needs no name. */
void web_finding_by(struct web_html *html, const struct web_finding *finding);

/* Writes "3 desks: false", "False", "Desks differ", "Not checked yet". */
void web_finding_words(struct web_html *html,
                       const struct web_finding *finding);

/* The sentence for a claim on which no verdict counts. */
struct web_value web_finding_unrated(const struct store_chain *whole);

/* The class that gives a finding its colour and sign, such as "false". */
const char *web_finding_sign(const struct web_finding *finding);

/* Its words in an element that has the finding's colour and sign. */
void web_finding_badge(struct web_html *html,
                       const struct web_finding *finding);

/* Writes "Valley Facts disagrees". The finding must have a dissent. */
void web_finding_dissent(struct web_html *html,
                         const struct web_finding *finding);

/* Whether a claim is shown in quotation marks: one of its places quotes these
 * very words, which bring no marks of their own, and the chain knows of no
 * markup that they lack. */
bool web_claim_needs_quotes(const struct store_chain *chain);

/* The verdict whose words say what is true; or NULL. In a room of several
 * desks, none speaks for those that contradict it. */
const struct store_chain_verdict *
web_finding_verdict(struct present_visit *visit,
                    const struct store_chain *chain);

/* The same, if its headline may go before the claim's words; else NULL. */
const struct store_chain_verdict *
web_finding_headline(struct present_visit *visit,
                     const struct store_chain *chain);

/* Whether the claim is contested, or a desk has two versions that differ. */
bool web_finding_is_disputed(const struct store_chain *chain);

/* A sentence that stands for the reasons of such a claim. */
struct web_value web_finding_dispute(const struct store_chain *chain);

/* The badge of one rating, in a desk's own word if there is one. */
void web_rating_badge(struct web_html *html, enum assay_rating rating,
                      struct assay_bytes word);

/* Writes the finding, its desks and then the claim, without elements: for
 * titles, link previews and feeds. A long claim is cut. */
void web_finding_title(struct web_html *html, struct present_visit *visit,
                       const struct store_chain *chain);

/* The same with a review or the last change. */
void web_finding_news(struct web_html *html, struct present_visit *visit,
                      const struct store_chain *chain);

/* The same as plain text: a present_headline_fn. */
void web_finding_plain(struct present_visit *visit,
                       const struct store_chain *chain, const char *lang,
                       struct assay_buffer *out);

/* The day of an event, in words. */
struct web_value web_event_day(const struct store_event *event);

/* Writes a change of a check with its day: "Corrected (our error), 3 May 2025".
 */
void web_event_words(struct web_html *html, const struct store_chain *whole,
                     const struct store_event *event);

/* For the end of a line in a list: the check's notice, its last correction if
 * that is another event, and the notice of its parts. */
void web_finding_notices(struct web_html *html,
                         const struct store_chain *whole);

#endif
