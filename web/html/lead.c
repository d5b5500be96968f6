/* SPDX-License-Identifier: Apache-2.0 */
#include "lead.h"

#include "store/chain/original.h"
#include "store/fact_check/state.h"
#include "verdict_walk.h"

static const struct assay_id *team_of(const struct store_chain_verdict *verdict)
{
    return &verdict->item.validity.authority->team;
}

/* The desk's own verdict may be on another page. */
static bool has_all_verdicts(const struct store_chain *whole)
{
    for (size_t i = 0; i <= whole->joined_count; i++) {
        if (store_chain_at(whole, i)->verdict_more.count > 0) {
            return false;
        }
    }
    return true;
}

/* A minor edit keeps the place of its verdict. */
static bool comes_before(const struct web_other *a, const struct web_other *b)
{
    if (a->agreement != b->agreement) {
        return a->agreement < b->agreement;
    }
    return assay_id_compare(store_item_origin(&a->verdict->item),
                            store_item_origin(&b->verdict->item)) < 0;
}

static void insert(struct web_others *others, struct web_other other)
{
    for (size_t i = 0; i < others->count; i++) {
        if (comes_before(&other, &others->list[i])) {
            const struct web_other displaced = others->list[i];

            others->list[i] = other;
            other = displaced;
        }
    }
    if (others->count < WEB_OTHERS_MAX) {
        others->list[others->count++] = other;
    } else {
        others->left_out++;
    }
}

size_t web_lead_count_outside(struct present_visit *visit,
                              const struct store_chain *whole)
{
    const struct assay_id *desk = present_visit_desk(visit);
    const struct assay_id *first = NULL;
    struct web_verdict_walk walk = {.whole = whole};
    size_t count = 0;

    if (desk == NULL || !has_all_verdicts(whole) ||
        whole->state != STORE_STATE_RATED) {
        return 0;
    }
    while (web_verdict_next_current(&walk)) {
        const struct assay_id *team = team_of(walk.verdict);

        if (assay_id_equal(team, desk)) {
            return 0;
        }
        if (first == NULL) {
            first = team;
            count = 1;
        } else if (!assay_id_equal(team, first)) {
            count = 2;
        }
    }
    return count;
}

static enum web_agreement agreement_of(const struct store_chain_verdict *lead,
                                       const struct store_chain_verdict *other)
{
    if (lead == NULL) {
        return WEB_RATES;
    }
    const enum assay_rating ours = lead->verdict.rating;
    const enum assay_rating theirs = other->verdict.rating;

    if (ours == theirs && lead->item.basis.is_repeat &&
        assay_id_equal(&lead->item.basis.team, team_of(other))) {
        return WEB_IS_BASIS;
    }
    if (ours == theirs) {
        const bool is_repeat =
            lead->item.basis.is_repeat || other->item.basis.is_repeat;

        return is_repeat ? WEB_RATES : WEB_AGREES;
    }
    const bool is_close = assay_rating_side(ours) != 0 &&
                          assay_rating_side(ours) == assay_rating_side(theirs);

    return is_close ? WEB_RATES : WEB_DISAGREES;
}

/* Where nothing leads, all ratings are on one side unless desks differ anyway.
 */
static void add_differing(struct web_others *others,
                          const struct store_chain *whole,
                          const struct store_chain_verdict *lead)
{
    struct web_verdict_walk first = {.whole = whole, .first = lead};
    struct web_verdict_walk walk = {.whole = whole};

    if ((lead == NULL &&
         whole->summary.applied.standing == ASSAY_STANDING_CONTESTED) ||
        !web_verdict_next_current(&first)) {
        return;
    }
    while (web_verdict_next_related(&walk)) {
        if (agreement_of(first.verdict, walk.verdict) == WEB_DISAGREES &&
            (lead == NULL || !web_verdicts_share_team(lead, walk.verdict))) {
            insert(others,
                   (struct web_other){walk.verdict, walk.chain, WEB_DIFFERS});
        }
    }
}

struct web_others web_lead_others(const struct store_chain *whole,
                                  const struct store_chain_verdict *lead)
{
    struct web_others others = {.count = 0};
    struct web_verdict_walk walk = {.whole = whole};

    while (web_verdict_next_current(&walk)) {
        /* Beside a lead, a desk's dissent shows even in one of two versions. */
        const bool is_named =
            lead == NULL ? !web_verdict_is_unsettled(&walk)
                         : !web_verdicts_share_team(lead, walk.verdict);

        if (is_named) {
            insert(&others,
                   (struct web_other){walk.verdict, walk.chain,
                                      agreement_of(lead, walk.verdict)});
        }
    }
    add_differing(&others, whole, lead);
    return others;
}

const char *web_lead_key(const struct store_chain *whole,
                         const struct web_other *other)
{
    static const char *const keys[] = {[WEB_DISAGREES] = "desk.disagrees",
                                       [WEB_DIFFERS] = "desk.differs",
                                       [WEB_IS_BASIS] = "desk.is-basis",
                                       [WEB_RATES] = "desk.rates",
                                       [WEB_AGREES] = "desk.agrees"};

    return other->agreement == WEB_DIFFERS &&
                   other->claim->current == whole->current
               ? "desk.differs.wording"
               : keys[other->agreement];
}
