/* SPDX-License-Identifier: Apache-2.0 */
#include "succession.h"

#include "../chain/version_list.h"
#include "../fact_check/wordings.h"
#include "../teams/counted.h"
#include "../view_rules.h"

/* A team's verdicts on one claim that are looked at. */
#define VERDICTS_MAX 1000

/* Leaves other teams' verdicts out of a chain, so that a page has all of ours.
 */
static bool picks_own(void *context, const struct store_row *row)
{
    struct store_act *act = context;
    const struct assay_authority *by = NULL;

    if (row->record.payload.kind != ASSAY_KIND_VERDICT) {
        return row->record.payload.kind != ASSAY_KIND_SOURCE;
    }
    return store_view_authority(store_act_view(act), &row->record.payload.auth,
                                &by) == ASSAY_OK &&
           by != NULL && assay_id_equal(&by->team, &act->by.team);
}

/* Whether the team has put its own claim in the place of another team's. */
static bool takes_over(const struct store_act *act,
                       const struct store_chain *ours,
                       const struct store_chain *theirs)
{
    for (size_t i = 0; i < ours->link_count; i++) {
        const struct store_link *link = &ours->links[i];

        if (link->relation != ASSAY_REL_REPLACES || !link->is_outward ||
            !store_item_is_live(&link->item) ||
            !store_act_is_own(act, &link->item)) {
            continue;
        }
        for (size_t n = 0; n < ours->joined_count; n++) {
            if (assay_id_equal(&ours->joined[n].item.id, &link->other.id) &&
                !store_act_is_own(act, &ours->joined[n].item) &&
                !ours->joined[n].item.is_waiting &&
                ours->joined[n].current == theirs->current) {
                return true;
            }
        }
    }
    return false;
}

/* The latest ones take the place of others when the list is full. */
static void add(struct store_succession *succession,
                const struct store_verdict *verdict)
{
    size_t at = succession->count;

    if (at < STORE_SUCCESSION_MAX) {
        succession->count++;
    } else if (store_succession_is_latest(verdict)) {
        do {
            at--;
        } while (at > 0 && store_succession_is_latest(succession->open[at]));
    }
    if (at < STORE_SUCCESSION_MAX) {
        succession->open[at] = verdict;
    }
}

/* Another desk's draft is no wording of a check yet, and members can't read it.
 */
static bool is_others_draft(const struct store_act *act,
                            const struct store_chain *claim)
{
    return claim->item.is_waiting && !store_act_is_own(act, &claim->item);
}

/* It stays withheld, and the black-out's copy is the version to edit. */
static bool has_missed_black_out(struct store_act *act,
                                 const struct store_chain *claim,
                                 const struct store_verdict *verdict)
{
    return claim->item.is_blacked_out && verdict->part != ASSAY_PART_NONE &&
           assay_record_about(&verdict->item.row->record,
                              ASSAY_REL_MINOR_EDIT_OF) != NULL &&
           store_act_is_covered_alone(act, &verdict->item);
}

static void add_claim(struct store_act *act,
                      struct store_succession *succession,
                      const struct store_chain *claim)
{
    const bool is_same_check = store_wordings_have(succession->chain, claim) ||
                               takes_over(act, succession->chain, claim);

    if (claim != succession->chain &&
        (is_others_draft(act, claim) ||
         is_others_draft(act, succession->chain))) {
        return;
    }
    for (size_t i = 0; i < claim->verdict_count; i++) {
        const struct store_verdict *verdict = &claim->verdicts[i];

        if (verdict->item.validity.state != ASSAY_STANDS ||
            verdict->item.is_retracted || verdict->is_superseded ||
            verdict->item.is_overtaken ||
            has_missed_black_out(act, claim, verdict)) {
            continue;
        }
        if (is_same_check) {
            add(succession, verdict);
        } else if (verdict->is_latest && verdict->part != ASSAY_PART_NONE) {
            succession->joined = verdict;
        }
    }
}

/* The desk's pages follow its partners' rewordings, so its edits must, too. */
static bool find_chain(struct store_act *act, const struct assay_id *claim,
                       struct store_chain **chain_out)
{
    struct store_teams counted = {NULL, 0};

    if (store_act_has(act, claim, ASSAY_KIND_CLAIM) &&
        store_act_ok(act, store_counted_by_desk(store_act_view(act),
                                                &act->by.team, &counted))) {
        const struct store_check_options options = {.page_max = VERDICTS_MAX,
                                                    .own_teams = counted.ids,
                                                    .own_team_count =
                                                        counted.count,
                                                    .filter = {picks_own, act}};

        (void)store_act_ok(act, store_chain_walk(store_act_view(act), NULL,
                                                 claim, &options, chain_out));
    }
    store_teams_clear(&counted);
    return act->err == ASSAY_OK;
}

static const struct store_verdict *
find_past(const struct store_succession *succession)
{
    const struct store_chain *chain = succession->chain;

    for (size_t i = 0; i < succession->count; i++) {
        if (store_succession_is_public(succession->open[i])) {
            return NULL;
        }
    }
    for (size_t i = chain->version_count; i-- > 0;) {
        const struct store_version *version = &chain->versions[i];

        if (version->is_public && version->is_of_check &&
            !store_version_is_retraction(version)) {
            return version->verdict;
        }
    }
    return NULL;
}

bool store_succession_find(struct store_act *act, const struct assay_id *claim,
                           struct store_succession *succession_out)
{
    *succession_out = (struct store_succession){.chain = NULL};
    if (!find_chain(act, claim, &succession_out->chain)) {
        return false;
    }
    /* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): it was found. */
    for (size_t at = 0; at <= succession_out->chain->joined_count; at++) {
        add_claim(act, succession_out,
                  store_chain_at(succession_out->chain, at));
    }
    succession_out->past = find_past(succession_out);
    return true;
}

void store_succession_clear(struct store_succession *succession)
{
    store_chain_free(succession->chain);
    *succession = (struct store_succession){.chain = NULL};
}

const struct store_verdict *
store_succession_verdict(const struct store_succession *succession,
                         const struct assay_id *id)
{
    const struct store_chain *chain = succession->chain;

    for (size_t i = 0; i < chain->version_count; i++) {
        if (assay_id_equal(&chain->versions[i].verdict->item.id, id)) {
            return chain->versions[i].verdict;
        }
    }
    return NULL;
}

bool store_succession_is_latest(const struct store_verdict *verdict)
{
    return !verdict->is_superseded &&
           (!verdict->is_latest || verdict->part != ASSAY_PART_NONE);
}

bool store_succession_is_public(const struct store_verdict *verdict)
{
    return verdict->is_published && !verdict->item.is_waiting &&
           verdict->is_latest && verdict->part != ASSAY_PART_NONE;
}
