/* SPDX-License-Identifier: Apache-2.0 */
#include "article.h"

#include "../html/verdict_walk.h"
#include "present/json/chain.h"
#include "verdict.h"

/* Under a desk's name, readers would take another's article for its own. The
 * joint counts the verdicts on other pages of a long list, too. */
static bool may_tell_only_one(struct web_page *page,
                              const struct store_chain *whole)
{
    return present_visit_desk(page->visit) == NULL &&
           whole->joint.team_count == 1 &&
           whole->joint.standing == ASSAY_STANDING_SINGLE;
}

const struct store_chain_verdict *
web_article_verdict(struct web_page *page, const struct store_chain *whole)
{
    const struct store_chain_verdict *lead = whole->summary.lead;
    struct web_verdict_walk first = {.whole = whole, .first = lead};
    struct web_verdict_walk other = {.whole = whole};

    if (whole->state != STORE_STATE_RATED ||
        (lead == NULL && !may_tell_only_one(page, whole)) ||
        !web_verdict_next_current(&first)) {
        return NULL;
    }
    while (web_verdict_next(&other)) {
        if (other.verdict != first.verdict &&
            present_verdict_counts(other.verdict) &&
            !web_verdict_is_of_joined(&other) &&
            web_verdicts_share_team(other.verdict, first.verdict)) {
            return NULL;
        }
    }
    return first.verdict;
}
