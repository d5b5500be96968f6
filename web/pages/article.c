/* SPDX-License-Identifier: Apache-2.0 */
/*
 * On a desk's own site, a claim's page reads as that desk's article. In a room
 * of several desks, so does the page of a claim that only one desk has rated.
 * Its parts stand in this order:
 *
 * 1. the headline, and the claim with its rating;
 * 2. the date and the byline, with a link to the desk's page;
 * 3. the notice of a correction, and the ratings of up to three other desks,
 *    those that disagree first;
 * 4. the picture in which the claim was made, with its origin, and the reasons;
 * 5. the sources with their quotes, and where the claim was said;
 * 6. the verdicts of other desks, objections, and the history, which is folded.
 *
 * Any other page has the verdicts side by side in place of the reasons. The top
 * names other desks in these words:
 *
 * Each wording, and when it is used:
 *
 * - "Valley Facts disagrees": its rating differs in more than degree, as true
 *   does from false
 * - "Based on the check by Valley Facts": your verdict repeats theirs
 * - "Valley Facts agrees": it reached the same rating by itself
 * - "Valley Facts rates it": its rating differs only in degree, or it repeats
 *   another check. If your desk has no rating, the claim also stands under
 *   "Another desk, Valley Facts, rates this claim"
 *
 * Titles, link previews, lists, feeds and cards also have your rating, and name
 * a desk that disagrees. Lists show the picture in which a claim was made, with
 * your rating across it, if the claim's page shows that picture. A claim stands
 * in quotation marks only if the check quotes these very words from where they
 * were said.
 *
 * A claim's page has 100 entries of each list, with a link to the rest, and its
 * 24 newest events. Its first 32 quotes can be opened in their passages.
 */
#include "article.h"

#include "../html/verdict_walk.h"
#include "../json/chain.h"

/* Under a desk's name, readers would take another's article for its own. The
 * joint counts the verdicts on other pages of a long list, too. */
static bool may_tell_only_one(struct web_page *page,
                              const struct store_chain *whole)
{
    return web_visit_desk(page->visit) == NULL &&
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
            web_verdict_counts(other.verdict) &&
            web_verdicts_share_team(other.verdict, first.verdict)) {
            return NULL;
        }
    }
    return first.verdict;
}
