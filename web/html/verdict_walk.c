/* SPDX-License-Identifier: Apache-2.0 */
#include "verdict_walk.h"

#include "present/json/chain.h"
#include "store/fact_check/date.h"
#include "store/fact_check/state.h"

static bool next_in_order(struct web_verdict_walk *walk)
{
    while (walk->chain_index <= walk->whole->joined_count) {
        walk->chain = store_chain_at(walk->whole, walk->chain_index);
        if (walk->index == walk->chain->verdict_count) {
            walk->chain_index++;
            walk->index = 0;
            continue;
        }
        walk->verdict = &walk->chain->verdicts[walk->index++];
        if (walk->verdict->is_published &&
            !walk->verdict->item.is_blacked_out &&
            walk->verdict->item.validity.state == ASSAY_STANDS) {
            return true;
        }
    }
    return false;
}

static bool move_to_first(struct web_verdict_walk *walk)
{
    struct web_verdict_walk search = {.whole = walk->whole};

    while (next_in_order(&search)) {
        if (search.verdict == walk->first) {
            walk->chain = search.chain;
            walk->verdict = search.verdict;
            return true;
        }
    }
    return false;
}

bool web_verdict_next(struct web_verdict_walk *walk)
{
    if (walk->verdict == NULL && walk->first != NULL && move_to_first(walk)) {
        return true;
    }
    while (next_in_order(walk)) {
        if (walk->verdict != walk->first) {
            return true;
        }
    }
    return false;
}

bool web_verdict_next_current(struct web_verdict_walk *walk)
{
    while (web_verdict_next(walk)) {
        if (present_verdict_counts(walk->verdict) && walk->verdict->applies) {
            return true;
        }
    }
    return false;
}

bool web_verdict_next_related(struct web_verdict_walk *walk)
{
    while (walk->whole->joined_count > 0 && web_verdict_next(walk)) {
        if (store_state_is_related(walk->whole, walk->chain, walk->verdict)) {
            return true;
        }
    }
    return false;
}

static bool counts_concurrently(const struct store_chain_verdict *verdict)
{
    return verdict->item.is_concurrent && present_verdict_counts(verdict);
}

bool web_verdict_next_concurrent(struct web_verdict_walk *walk,
                                 const struct web_verdict_walk *of)
{
    while (counts_concurrently(of->verdict) && web_verdict_next(walk)) {
        if (counts_concurrently(walk->verdict) &&
            web_verdicts_share_team(walk->verdict, of->verdict) &&
            walk->chain->current == of->chain->current) {
            return true;
        }
    }
    return false;
}

bool web_verdict_is_unsettled(const struct web_verdict_walk *of)
{
    struct web_verdict_walk other = {.whole = of->whole};

    while (web_verdict_next_concurrent(&other, of)) {
        if (other.verdict->item.rating != of->verdict->item.rating) {
            return true;
        }
    }
    return false;
}

bool web_verdicts_have_unsettled(const struct store_chain *whole)
{
    struct web_verdict_walk walk = {.whole = whole};

    while (web_verdict_next_current(&walk)) {
        if (web_verdict_is_unsettled(&walk)) {
            return true;
        }
    }
    return false;
}

bool web_verdicts_share_team(const struct store_chain_verdict *a,
                             const struct store_chain_verdict *b)
{
    return assay_id_equal(&a->item.validity.authority->team,
                          &b->item.validity.authority->team);
}

size_t web_verdict_teams(const struct store_chain *chain, size_t max,
                         const struct store_chain_verdict **verdicts_out)
{
    struct web_verdict_walk walk = {.whole = chain,
                                    .first = chain->summary.lead};
    size_t count = 0;
    while (count < max && web_verdict_next_current(&walk)) {
        const struct assay_id *team =
            &walk.verdict->item.validity.authority->team;
        size_t i = 0;
        while (i < count &&
               !assay_id_equal(
                   team, &verdicts_out[i]->item.validity.authority->team)) {
            i++;
        }
        if (i == count) {
            verdicts_out[count++] = walk.verdict;
        }
    }
    return count;
}

struct web_value web_verdict_date(const struct store_chain_verdict *verdict)
{
    const struct store_date date = store_date_of(&verdict->item);

    return date.stated.len > 0 ? web_date(date.stated) : web_day(date.time_s);
}
