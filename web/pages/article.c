/* SPDX-License-Identifier: Apache-2.0 */
#include "article.h"

#include "../html/verdict_walk.h"
#include "../json/chain.h"

const struct store_chain_verdict *
web_article_verdict(const struct store_chain *whole)
{
    const struct store_chain_verdict *lead = whole->summary.lead;
    struct web_verdict_walk first = {.whole = whole, .first = lead};
    struct web_verdict_walk other = {.whole = whole};

    if (whole->state != STORE_STATE_RATED ||
        !web_verdict_next_current(&first)) {
        return NULL;
    }
    while (web_verdict_next(&other)) {
        if (other.verdict != first.verdict &&
            web_verdict_counts(other.verdict) &&
            (lead == NULL || web_verdicts_share_team(other.verdict, lead))) {
            return NULL;
        }
    }
    return first.verdict;
}
