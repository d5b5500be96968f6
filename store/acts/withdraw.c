/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Settles how far a withdrawal reaches. A removal takes the whole check: no
 * earlier rating or wording comes back unless the member goes back to it, and
 * to erase a claim is to erase its check. The parts of a split claim are checks
 * of their own, so the member decides about them.
 *
 * A late edit is the exception. Its check was removed or blacked out before,
 * and the member only wants to be rid of the edit.
 */
#include "choose.h"

#include "../chain/version.h"
#include "../chain/wordings.h"
#include "../fact_check/parts.h"
#include "../public/cover.h"
#include "../refs.h"
#include "cancel.h"
#include "old_words.h"
#include "retract.h"
#include "system/array.h"

static bool is_late(struct store_act *act, const struct assay_id *id)
{
    return store_cover_of(store_act_view(act), &act->by.team, id).is_late;
}

/* Refuses the act if the member has asked to go back, and there is no way. */
static void need_no_way_back(struct store_act *act)
{
    (void)store_act_need(
        act,
        store_choose_unasked(&act->choosing, STORE_KEEP_VERSION) !=
            STORE_CHOSEN_KEEP,
        STORE_REFUSAL_NO_WAY_BACK, nullptr);
}

/* Counts the versions of a verdict's check that count, and finds the newest. */
static size_t find_current(struct store_act *act, const struct assay_id *id,
                           struct assay_id *newest_out)
{
    struct store_view *view = store_act_view(act);
    struct store_lsn_set versions = {};
    enum store_version_state state;
    struct store_row row;
    size_t count = 0;

    if (store_act_ok(act, store_view_by_id(view, id, &row))) {
        (void)store_act_ok(
            act, store_parts_list_versions(view, &row.record, &versions));
    }
    for (size_t i = 0; i < versions.count; i++) {
        if (store_act_ok(act,
                         store_view_by_lsn(view, versions.list[i], &row)) &&
            store_act_ok(act, store_version_state(view, &row.record, &state)) &&
            state == STORE_VERSION_CURRENT) {
            *newest_out = row.record.id;
            count++;
        }
    }
    store_lsn_set_clear(&versions);
    return count;
}

static bool is_or_mends(struct store_act *act, struct assay_id version,
                        const struct assay_id *id)
{
    while (!assay_id_equal(&version, id)) {
        if (!store_act_found(act, store_parts_move_to_mended(
                                      store_act_view(act), &version))) {
            return false;
        }
    }
    return true;
}

/* Whether readers get an earlier version, now that the named one is gone. */
static bool find_returning(struct store_act *act, const struct assay_id *id,
                           struct assay_id *earlier_out)
{
    struct store_target earlier;

    return find_current(act, id, earlier_out) > 0 &&
           store_act_find(act, earlier_out, 0, &earlier) &&
           earlier.item.body == STORE_BODY_HELD &&
           !store_act_is_covered_alone(act, &earlier.item);
}

/* To withdraw one of two concurrent versions is to choose the other. A version
 * that readers can't get back goes along unasked, since it might count again.
 */
static void withdraw_verdict(struct store_retracting *retracting)
{
    struct store_withdrawal *request = &retracting->request;
    struct store_act *act = retracting->act;
    struct assay_id current;
    struct assay_id earlier;
    const bool counts = find_current(act, &request->id, &current) == 1 &&
                        is_or_mends(act, current, &request->id) &&
                        !is_late(act, &current);

    request->id = counts ? current : request->id;
    store_retracting_begin(retracting);
    const bool takes_all = request->reach == STORE_WITH_VERSIONS;

    if (!takes_all && counts && !find_returning(act, &current, &earlier)) {
        need_no_way_back(act);
        store_retracting_add_versions(retracting, false);
    } else if (takes_all ||
               (counts && !store_act_keeps(act, STORE_KEEP_VERSION, &earlier,
                                           STORE_CHOSEN_TAKE))) {
        store_retracting_add_versions(retracting, true);
    }
}

/* Finds the published wording whose place a claim has taken for readers. */
static bool find_replaced(struct store_act *act, const struct store_item *claim,
                          struct assay_id *earlier_out)
{
    struct store_view *view = store_act_view(act);
    struct store_lineage earlier = {};
    struct store_target wording;
    struct assay_id current;
    bool is_found = false;

    if (store_item_is_live(claim) && !is_late(act, &claim->id) &&
        store_act_found(act,
                        store_wordings_public(view, &claim->id, &current)) &&
        assay_id_equal(&current, &claim->id)) {
        (void)store_act_ok(act,
                           store_wordings_list(view, &claim->id,
                                               STORE_EVER_EARLIER, &earlier));
    }
    for (size_t i = 1; !is_found && i < earlier.count; i++) {
        *earlier_out = earlier.entries[i].id;
        is_found = earlier.entries[i].from_index == 0 &&
                   store_act_find(act, earlier_out, 0, &wording) &&
                   store_item_is_live(&wording.item);
    }
    store_lineage_clear(&earlier);
    return is_found;
}

static bool is_due(void *context, const struct store_item *part)
{
    const struct store_retracting *retracting = context;

    return store_act_may_retract(retracting->act, part) &&
           (!part->is_retracted ||
            (retracting->request.eraser != nullptr && !part->row->is_erased));
}

/* The whole comes last, and takes the sources that its parts had used. */
static void withdraw_parts(struct store_retracting *retracting)
{
    const struct store_withdrawal *request = &retracting->request;
    struct store_act *act = retracting->act;
    const struct store_parts_choice choice = {
        .whole = request->id,
        .query = {.team = act->by.team, .purpose = STORE_TO_WITHDRAW},
        .is_due = is_due,
        .context = retracting};
    struct assay_buffer parts = {};

    store_act_choose_parts(act, &choice, &parts);
    const struct assay_id *ids = system_array_items(&parts);

    for (size_t i = 0; i < parts.len / sizeof(*ids); i++) {
        struct store_retracting part = {.act = act,
                                        .request = {.id = ids[i],
                                                    .reason = request->reason,
                                                    .reach = STORE_WITH_PARTS,
                                                    .eraser = request->eraser}};

        store_retracting_begin(&part);
        retracting->has_parts |= part.count > 0;
    }
    assay_buffer_clear(&parts);
}

/* The ratings that were given for a wording can't stand beside the earlier one.
 */
static void withdraw_ratings(struct store_retracting *retracting)
{
    struct store_act *act = retracting->act;
    struct store_view *view = store_act_view(act);
    const struct assay_id claim = retracting->request.id;
    struct store_retracting rating = *retracting;
    struct store_target verdict;
    uint64_t lsn = 0;

    while (
        store_act_found(act, store_refs_next(view, &claim, ASSAY_KIND_VERDICT,
                                             &lsn, &verdict.row)) &&
        store_act_ok(
            act, store_item_fill(view, &verdict.row, false, &verdict.item))) {
        if (store_item_is_live(&verdict.item) && !verdict.item.is_waiting &&
            store_act_is_own(act, &verdict.item)) {
            rating.request.id = verdict.item.id;
            store_retracting_begin(&rating);
        }
    }
    act->outcome.subject = claim;
}

/* Not while the parts have the speaker that the claim would lose. */
static void check_way_back(struct store_act *act, const struct assay_id *claim,
                           const struct assay_id *earlier)
{
    struct assay_claim fields;
    struct store_target wording;

    if (store_act_find(act, earlier, 0, &wording) &&
        store_act_ok(
            act, assay_claim_read(wording.row.record.body, &fields, nullptr))) {
        (void)store_act_need(
            act, !store_act_would_leave_speaker(act, claim, fields.speaker),
            STORE_REFUSAL_NO_WAY_BACK, nullptr);
    }
}

static void withdraw_claim(struct store_retracting *retracting,
                           const struct store_item *claim)
{
    struct store_withdrawal *request = &retracting->request;
    struct store_act *act = retracting->act;
    struct assay_id earlier;
    bool goes_back = false;

    if (request->reach != STORE_WITH_PARTS &&
        find_replaced(act, claim, &earlier)) {
        goes_back = store_act_keeps(act, STORE_KEEP_VERSION, &earlier,
                                    STORE_CHOSEN_TAKE);
        retracting->still_replaces = !goes_back;
    } else {
        need_no_way_back(act);
    }
    if (request->eraser != nullptr && !goes_back &&
        request->reach != STORE_WITH_PARTS &&
        !store_act_is_kept(
            act, STORE_KEEP_CHECK,
            store_choose_check(store_act_view(act), &act->choosing, claim))) {
        request->reach = STORE_WITH_PARTS;
    }
    if (request->reach == STORE_WITH_PARTS &&
        !store_is_waiting_edit(store_act_view(act), claim)) {
        withdraw_parts(retracting);
    }
    if (goes_back) {
        check_way_back(act, &claim->id, &earlier);
    }
    store_retracting_begin(retracting);
    if (goes_back) {
        withdraw_ratings(retracting);
    }
}

void store_act_withdraw(struct store_act *act,
                        const struct store_withdrawal *withdrawal)
{
    struct store_retracting retracting = {.act = act, .request = *withdrawal};
    struct store_target named;

    if (!store_act_find_retractable(act, &withdrawal->id, &named)) {
        return;
    }
    const uint64_t kind = named.row.record.payload.kind;

    if (kind == ASSAY_KIND_CLAIM) {
        withdraw_claim(&retracting, &named.item);
    } else if (kind == ASSAY_KIND_VERDICT && !named.item.is_waiting) {
        withdraw_verdict(&retracting);
    } else {
        store_retracting_begin(&retracting);
    }
    store_retracting_end(&retracting);
    if (kind == ASSAY_KIND_SCHEDULE && !named.item.is_retracted) {
        store_act_cancel_others(act, &withdrawal->id);
    }
}
