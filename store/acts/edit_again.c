/* SPDX-License-Identifier: Apache-2.0 */
/* Applies an overtaken edit to the version that readers have now. It is an
 * ordinary edit: from the version that its author had, to what they made of it.
 */
#include "edit.h"

#include "../chain/version.h"
#include "../fact_check/wordings.h"
#include "planner.h"

#include "system/array.h"

#include <stdlib.h>

#define APPLIED "It was applied again to the newer version."

/* Copies, which outlast the act's writes. */
struct again {
    struct store_act *act;
    struct assay_id from;
    struct assay_buffer overtaken; /* Ids of its versions, the last first. */
    struct store_edited_verdict verdict;
    struct store_edited_claim wording;
    struct assay_buffer note;
    struct assay_buffer cites;
    struct store_evidence evidence;
    struct store_edit edit;
};

/* A black-out may have put a copy in a version's place. */
static struct assay_id newest_copy(struct store_act *act,
                                   const struct assay_id *id)
{
    struct store_view *view = store_act_view(act);
    struct assay_validity *validity = NULL;
    struct store_target target;

    if (store_act_find(act, id, 0, &target) &&
        store_act_ok(act, store_view_validity(view, &validity)) &&
        store_act_ok(act,
                     assay_publication_follow(store_view_logs(view), validity,
                                              &target.row.record))) {
        return target.row.record.id;
    }
    return *id;
}

static struct assay_id claim_of(struct store_act *act,
                                const struct assay_id *verdict)
{
    struct store_target target;

    if (store_act_find(act, verdict, ASSAY_KIND_VERDICT, &target) &&
        target.item.body == STORE_BODY_HELD) {
        return newest_copy(
            act, assay_record_about(&target.row.record, ASSAY_REL_ON));
    }
    (void)store_act_need(act, false, STORE_REFUSAL_TEXT_MISSING, verdict);
    return *verdict;
}

static bool waits(struct store_act *act, const struct store_target *verdict)
{
    enum store_version_state state = STORE_VERSION_NONE;

    return store_act_ok(act,
                        store_version_state(store_act_view(act),
                                            &verdict->row.record, &state)) &&
           store_act_need(act, store_act_is_own(act, &verdict->item),
                          STORE_REFUSAL_OTHER_DESK, &verdict->item.id) &&
           store_act_need(act, state == STORE_VERSION_OVERTAKEN,
                          STORE_REFUSAL_NOT_OVERTAKEN, &verdict->item.id);
}

/* Several edits in a row may be overtaken. The weightiest gives the cause. */
static void note_version(struct again *again, const struct store_item *version)
{
    const struct assay_change *change = &version->verdict.change;
    const enum store_edit_cause cause = store_edit_cause_of(change->cause);

    if (!version->is_retracted) {
        SYSTEM_ARRAY_ADD(&again->overtaken, version->id);
    }
    if (cause > again->edit.cause) {
        again->edit.cause = cause;
        again->note.len = 0;
        assay_buffer_add(&again->note, change->what);
    }
}

static void read_versions(struct again *again, const struct assay_id *id)
{
    struct store_act *act = again->act;
    struct store_target target;

    if (!store_act_find(act, id, ASSAY_KIND_VERDICT, &target) ||
        !waits(act, &target)) {
        return;
    }
    const struct assay_payload *payload = &target.row.record.payload;
    struct assay_record from = target.row.record;
    struct store_target earlier;

    again->edit.cause = STORE_EDIT_MINOR;
    note_version(again, &target.item);
    for (size_t i = 0; i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_SUPERSEDES &&
            store_act_found(
                act, store_item_find(store_act_view(act), &payload->about[i].id,
                                     &earlier.row, &earlier.item)) &&
            earlier.item.is_overtaken) {
            note_version(again, &earlier.item);
        }
    }
    if (store_act_ok(
            act, store_version_before_overtaken(store_act_view(act), &from))) {
        again->from = newest_copy(act, &from.id);
    }
}

static void read_evidence(struct again *again)
{
    const struct store_draft *named = &again->verdict.named;

    for (size_t i = 0; i < named->about_count; i++) {
        if (named->about[i].relation == ASSAY_REL_CITES) {
            SYSTEM_ARRAY_ADD(&again->cites, named->about[i].id);
        } else if (named->about[i].relation == ASSAY_REL_RESTS_ON &&
                   again->evidence.basis == NULL) {
            again->evidence.basis = &named->about[i].id;
        }
    }
    again->evidence.cites = (struct store_ids){
        system_array_items(&again->cites), again->cites.len / ASSAY_ID_SIZE};
}

static void read_edit(struct again *again, const struct assay_id *id)
{
    struct store_act *act = again->act;

    read_versions(again, id);
    const struct assay_id wording = claim_of(act, id);

    store_edited_copy_verdict(act, id, &again->verdict);
    store_edited_copy_claim(act, &wording, &again->wording);
    read_evidence(again);
    again->edit.claim = claim_of(act, &again->from);
    again->edit.wording =
        again->wording.is_there ? &again->wording.fields : NULL;
    again->edit.from_verdict = &again->from;
    again->edit.verdict = &again->verdict.fields;
    again->edit.evidence = &again->evidence;
    again->edit.note = assay_buffer_bytes(&again->note);
    again->edit.restores = true;
    (void)store_act_ok(act, assay_buffer_err(&again->overtaken));
    (void)store_act_ok(act, assay_buffer_err(&again->note));
    (void)store_act_ok(act, assay_buffer_err(&again->cites));
}

static void discard(struct again *again)
{
    const struct assay_id *ids = system_array_items(&again->overtaken);

    for (size_t i = 0; i < again->overtaken.len / sizeof(*ids); i++) {
        store_act_withdraw(again->act, &(struct store_withdrawal){
                                           .id = ids[i],
                                           .reason = assay_bytes_of(APPLIED),
                                           .reach = STORE_ALONE});
    }
}

static void carry_out(struct again *again)
{
    struct store_act *act = again->act;

    store_act_edit(act, &again->edit);
    const struct store_outcome outcome = act->outcome;

    discard(again);
    if (act->err == ASSAY_OK) {
        act->outcome = outcome;
    }
}

void store_act_edit_again(struct store_act *act, const struct assay_id *verdict,
                          enum store_edit_cause cause, struct assay_bytes note)
{
    struct again *again = calloc(1, sizeof(*again));

    if (again == NULL) {
        (void)store_act_ok(act, ASSAY_E_NOMEM);
        return;
    }
    again->act = act;
    read_edit(again, verdict);
    if (cause != STORE_EDIT_UNSTATED) {
        again->edit.cause = cause;
        again->edit.note = note;
    }
    if (act->err == ASSAY_OK) {
        carry_out(again);
    }
    assay_buffer_clear(&again->overtaken);
    assay_buffer_clear(&again->verdict.body);
    assay_buffer_clear(&again->verdict.word);
    assay_buffer_clear(&again->wording.body);
    assay_buffer_clear(&again->note);
    assay_buffer_clear(&again->cites);
    free(again);
}
