/* SPDX-License-Identifier: Apache-2.0 */
/* Links, challenges, answers and reviews. */
#include "planner.h"

#include "../chain/links.h"
#include "../chain/wordings.h"
#include "../public/cover.h"
#include "protocol/kind_row.h"
#include "publish.h"

/* The chain's longest page. Verdicts that count come first. */
#define VERDICTS_MAX 4096

static bool find_for_editor(struct store_act *act, const struct assay_id *id,
                            struct store_target *verdict_out)
{
    return store_act_find(act, id, ASSAY_KIND_VERDICT, verdict_out) &&
           store_act_need(act,
                          store_act_is_own(act, &verdict_out->item) &&
                              act->by.role == ASSAY_ROLE_EDITOR,
                          STORE_REFUSAL_NEEDS_EDITOR, id);
}

/* Readers would not see the mark on any other verdict. */
static void need_current(struct store_act *act, const struct store_item *item)
{
    const struct store_check_options options = {.page_max = VERDICTS_MAX,
                                                .own_teams = &act->by.team,
                                                .own_team_count = 1};
    const struct assay_id *claim =
        assay_record_about(&item->row->record, ASSAY_REL_ON);
    struct store_chain *chain = NULL;

    if (!store_act_need(act, claim != NULL, STORE_REFUSAL_WRONG_KIND,
                        &item->id) ||
        !store_act_ok(act, store_chain_walk(store_act_view(act), NULL, claim,
                                            &options, &chain))) {
        return;
    }
    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_verdict *verdict = &chain->verdicts[i];

        if (assay_id_equal(&verdict->item.id, &item->id)) {
            (void)store_act_need(act, !item->is_retracted,
                                 STORE_REFUSAL_DROPPED, &item->id);
            (void)store_act_need(act, !verdict->is_superseded,
                                 STORE_REFUSAL_SUPERSEDED, &item->id);
            (void)store_act_need(act, verdict->is_published,
                                 STORE_REFUSAL_NOT_PUBLISHED, &item->id);
        }
    }
    store_chain_free(chain);
}

/* Sets a wording apart from each of the others to which it is linked. */
static void part_wording(struct store_act *act, const struct assay_id *wording,
                         const struct assay_joined *others,
                         struct assay_bytes note)
{
    struct assay_id other;
    struct store_row row;
    uint64_t lsn = 0;

    while (
        act->err == ASSAY_OK &&
        store_act_found(act, store_links_next(store_act_view(act), wording,
                                              ASSAY_REL_SAME_AS, &lsn, &row))) {
        if (assay_joining_relation(&row.record, wording, &other) != 0 &&
            assay_joining_index(others, &other) < others->count) {
            struct store_draft link = store_draft_on(ASSAY_KIND_LINK, wording);

            store_act_name(act, &link, ASSAY_REL_APART, &other);
            store_act_put_once(act, &link, note);
        }
    }
}

/* An apart link cuts only the two wordings that it names. A link between
 * earlier ones would go on lending their ratings, even corrected ones. */
static void part_earlier(struct store_act *act, const struct assay_id *from,
                         const struct assay_id *to, struct assay_bytes note)
{
    struct store_wordings ours;
    struct store_wordings theirs;

    if (!store_act_ok(act, store_wordings_find(store_act_view(act), from,
                                               STORE_FOR_PUBLIC, &ours)) ||
        !store_act_ok(act, store_wordings_find(store_act_view(act), to,
                                               STORE_FOR_PUBLIC, &theirs)) ||
        ours.all.count + theirs.all.count == 2 ||
        assay_joining_index(&ours.all, to) < ours.all.count) {
        return;
    }
    for (size_t i = 0; i < ours.all.count; i++) {
        part_wording(act, &ours.all.claims[i].id, &theirs.all, note);
    }
}

/* A takedown has taken only the parts that were there. A draft is held back. */
static bool may_be_part(struct store_act *act, const struct assay_id *part,
                        const struct assay_id *whole)
{
    struct store_view *view = store_act_view(act);

    return store_act_need(
        act,
        !store_cover_of(view, &act->by.team, whole).is_taken_down ||
            store_cover_of(view, &act->by.team, part).is_taken_down ||
            store_wordings_public(view, part, &(struct assay_id){}) != ASSAY_OK,
        STORE_REFUSAL_WHOLE_IS_DOWN, whole);
}

void store_act_link(struct store_act *act, const struct assay_id *from,
                    enum assay_relation relation, const struct assay_id *to,
                    struct assay_bytes note)
{
    const bool is_trace = relation == ASSAY_REL_RESTS_ON;
    const uint64_t kind = is_trace ? ASSAY_KIND_SOURCE : ASSAY_KIND_CLAIM;
    struct store_draft link =
        store_draft_on(is_trace ? ASSAY_KIND_CARRY : ASSAY_KIND_LINK, from);

    if (store_act_has(act, from, kind) && store_act_has(act, to, kind) &&
        store_act_need(act, !assay_id_equal(from, to), STORE_REFUSAL_SELF_LINK,
                       from) &&
        (relation != ASSAY_REL_PART_OF || may_be_part(act, from, to))) {
        store_act_name(act, &link, relation, to);
        store_act_put_once(act, &link, note);
        if (relation == ASSAY_REL_APART) {
            const struct store_outcome outcome = act->outcome;

            part_earlier(act, from, to, note);
            act->outcome.id = outcome.id;
            act->outcome.is_repeat = outcome.is_repeat;
        }
    }
}

void store_act_challenge(struct store_act *act, const struct assay_id *id,
                         struct assay_bytes reason, struct store_ids cites)
{
    struct store_draft challenge = store_draft_on(ASSAY_KIND_CHALLENGE, id);
    const bool publishes = act->publishes;
    struct store_target target;

    if (store_act_find(act, id, 0, &target)) {
        act->publishes = store_act_finishes(act) && !target.item.is_waiting;
        (void)store_act_need(
            act,
            assay_kind_replies_to(ASSAY_KIND_CHALLENGE,
                                  target.row.record.payload.kind),
            STORE_REFUSAL_WRONG_KIND, id);
    }
    store_act_cite(act, &challenge, cites);
    act->outcome.id = store_act_put_note(act, &challenge, reason);
    store_act_publish_entered(act);
    act->publishes = publishes;
}

void store_act_carry(struct store_act *act, const struct assay_id *id,
                     struct assay_bytes note)
{
    struct store_draft carry = store_draft_on(ASSAY_KIND_CARRY, id);
    struct store_row row;

    if (store_act_ok(act, store_view_by_id(store_act_view(act), id, &row))) {
        store_act_put_once(act, &carry, note);
    }
}

void store_act_review(struct store_act *act, const struct assay_id *verdict,
                      struct assay_bytes reason)
{
    struct store_draft mark = store_draft_on(ASSAY_KIND_CHALLENGE, verdict);
    struct store_target target;

    if (!find_for_editor(act, verdict, &target)) {
        return;
    }
    act->outcome.is_repeat = target.item.review.is_open;
    act->outcome.id = target.item.review.mark;
    if (!act->outcome.is_repeat) {
        need_current(act, &target.item);
        store_act_name(act, &mark, ASSAY_REL_REVIEWS, verdict);
        act->outcome.id = store_act_put_note(act, &mark, reason);
    }
}

void store_act_end_review(struct store_act *act, const struct assay_id *verdict,
                          struct assay_bytes reason)
{
    struct store_target target;

    if (!find_for_editor(act, verdict, &target) ||
        !store_act_need(act, target.item.review.is_open,
                        STORE_REFUSAL_NOT_UNDER_REVIEW, verdict)) {
        return;
    }
    struct store_draft retraction =
        store_draft_on(ASSAY_KIND_RETRACT, &target.item.review.mark);

    if (target.item.review.mark_count > 1) {
        act->outcome.hints |= STORE_HINT_MORE_REVIEWS;
    }
    act->outcome.id = store_act_put_note(act, &retraction, reason);
}
