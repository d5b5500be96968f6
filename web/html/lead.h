/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lead.h - on a desk's own site, its verdict leads, and the other desks agree
 * or disagree with it. A room of several desks has no leading verdict.
 * verify/view/expected/lead.js has the same rules.
 */
#ifndef ASSAY_WEB_HTML_LEAD_H
#define ASSAY_WEB_HTML_LEAD_H

#include "present/readers/visit.h"

/* As many as fit on a phone's first screen. */
#define WEB_OTHERS_MAX 3

enum web_agreement {
    WEB_DISAGREES,
    WEB_DIFFERS,  /* The same, but it has rated a related statement. */
    WEB_IS_BASIS, /* The leading verdict repeats this desk's. */
    WEB_RATES, /* Nearly the same rating, a repeated one, or nothing leads. */
    WEB_AGREES
};

struct web_other {
    const struct store_chain_verdict *verdict;
    const struct store_chain *claim;
    enum web_agreement agreement;
};

/* The current verdicts beside the leading one: by agreement, then by id. */
struct web_others {
    struct web_other list[WEB_OTHERS_MAX];
    size_t count;
    size_t left_out;
};

/* How many other desks rate a claim, up to 2, if the room's desk doesn't. 0 in
 * any other case, and in a room of several desks. */
size_t web_lead_count_outside(struct present_visit *visit,
                              const struct store_chain *whole);

/* lead may be NULL. */
struct web_others web_lead_others(const struct store_chain *whole,
                                  const struct store_chain_verdict *lead);

/* The key of the message that says how another desk stands to the rating. */
const char *web_lead_key(const struct store_chain *whole,
                         const struct web_other *other);

#endif
