/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lead.h - on a desk's own site, its verdict leads, and the other desks agree
 * or disagree with it. A room of several desks has no leading verdict.
 * verify/view/expected/lead.js has the same rules.
 */
#ifndef ASSAY_WEB_HTML_LEAD_H
#define ASSAY_WEB_HTML_LEAD_H

#include "../room/visit.h"

/* As many as fit on a phone's first screen. */
#define WEB_OTHERS_MAX 3

enum web_agreement {
    WEB_DISAGREES,
    WEB_IS_BASIS, /* The leading verdict repeats this desk's. */
    WEB_RATES, /* Nearly the same rating, a repeated one, or nothing leads. */
    WEB_AGREES
};

/* The current verdicts beside the leading one: by agreement, then by id. */
struct web_others {
    const struct store_chain_verdict *list[WEB_OTHERS_MAX];
    size_t count;
    size_t left_out;
};

/* How many other desks rate a claim, up to 2, if the room's desk doesn't. 0 in
 * any other case, and in a room of several desks. */
size_t web_lead_count_outside(struct web_visit *visit,
                              const struct store_chain *whole);

/* In both, lead may be NULL. */
enum web_agreement web_lead_agreement(const struct store_chain_verdict *lead,
                                      const struct store_chain_verdict *other);
struct web_others web_lead_others(const struct store_chain *whole,
                                  const struct store_chain_verdict *lead);

#endif
