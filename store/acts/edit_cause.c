/* SPDX-License-Identifier: Apache-2.0 */
/* Whether an edit is minor, an update or a correction, and whether it may be.
 */
#include "edit.h"

#include "../view_rules.h"
#include "merge.h"
#include "protocol/rules/minor_edit.h"

static bool changes_wording(const struct store_editing *editing)
{
    const struct store_edited_claim *published = &editing->claims[STORE_PUBLIC];

    return published->is_there &&
           store_claims_differ(&published->fields,
                               &editing->claims[STORE_NEWEST].fields);
}

/* Dropping a withdrawn source is no change that the member has made. Nor is it
 * one to put the reasons in other words for a claim that readers never had. */
static bool changes_verdict(const struct store_editing *editing)
{
    const struct store_edited_verdict *published =
        &editing->verdicts[STORE_PUBLIC];
    const struct assay_verdict *newest =
        &editing->verdicts[STORE_NEWEST].fields;

    if (!published->is_there || !editing->claims[STORE_PUBLIC].is_there) {
        return published->is_there &&
               published->fields.rating != newest->rating;
    }
    return store_verdicts_differ(&published->fields, newest) ||
           store_editing_changes_evidence(editing);
}

static void check_minor(const struct store_editing *editing)
{
    const struct store_edited_claim *claims = editing->claims;
    const struct store_edited_verdict *verdicts = editing->verdicts;
    const char *field = NULL;

    (void)store_act_need(editing->act, editing->public_count <= 1,
                         STORE_REFUSAL_REPLACES_SEVERAL, NULL);
    if (claims[STORE_PUBLIC].is_there) {
        field = store_edit_claim_obstacle(editing->edit,
                                          &claims[STORE_NEWEST].fields,
                                          &claims[STORE_PUBLIC].fields);
    }
    if (field == NULL && verdicts[STORE_PUBLIC].is_there) {
        field = store_edit_verdict_obstacle(editing->edit,
                                            &verdicts[STORE_NEWEST].fields,
                                            &verdicts[STORE_PUBLIC].fields);
        store_editing_check_minor_evidence(editing);
    }
    (void)store_act_need_field(editing->act, field == NULL,
                               STORE_REFUSAL_NOT_MINOR, field);
    (void)store_act_need(editing->act,
                         !verdicts[STORE_PUBLIC].is_there ||
                             store_act_has_room_for_minor(
                                 editing->act, verdicts[STORE_PUBLIC].id),
                         STORE_REFUSAL_TOO_MANY_MINOR_EDITS, NULL);
}

/* A new headline and new reasons may take the place of those that are kept from
 * readers. Any other edit would bring the old ones back. */
static void check_covered(const struct store_editing *editing,
                          const struct store_edit_decision *decision)
{
    const struct store_edited_verdict *published =
        &editing->verdicts[STORE_PUBLIC];
    const struct assay_verdict *old = &published->fields;
    const struct assay_verdict *next = &editing->verdicts[STORE_NEWEST].fields;
    const bool is_anew = store_edit_is_explained(decision) &&
                         !assay_bytes_equal(old->rationale, next->rationale) &&
                         (old->headline.len == 0 ||
                          !assay_bytes_equal(old->headline, next->headline));

    (void)store_act_need(editing->act, !editing->is_covered || is_anew,
                         STORE_REFUSAL_EDITS_REMOVED, &published->id);
}

void store_editing_take_cause(const struct store_editing *editing,
                              struct store_edit_decision *decision)
{
    const struct store_edited_verdict *newest =
        &editing->verdicts[STORE_NEWEST];
    const struct store_edited_verdict *published =
        &editing->verdicts[STORE_PUBLIC];
    const struct assay_change *change = &newest->fields.change;

    decision->cause = editing->edit->cause;
    decision->note = editing->edit->note;
    if (decision->cause != STORE_EDIT_UNSTATED ||
        !store_editing_had_readers(editing) ||
        assay_id_equal(&newest->id, &published->id)) {
        return;
    }
    if (store_draft_names(&newest->named, ASSAY_REL_MINOR_EDIT_OF,
                          &published->id)) {
        decision->cause = STORE_EDIT_MINOR;
    } else {
        decision->cause = store_edit_cause_of(change->cause);
        decision->note = change->what;
    }
}

void store_editing_imply_cause(const struct store_editing *editing,
                               struct store_edit_decision *decision)
{
    const struct store_edited_claim *claims = editing->claims;
    const struct store_edited_verdict *verdicts = editing->verdicts;

    decision->is_implied =
        decision->cause == STORE_EDIT_UNSTATED &&
        claims[STORE_PUBLIC].is_there &&
        store_edit_adds_only_details(&claims[STORE_NEWEST].fields,
                                     &claims[STORE_PUBLIC].fields) &&
        !(verdicts[STORE_PUBLIC].is_there &&
          store_verdicts_differ(&verdicts[STORE_PUBLIC].fields,
                                &verdicts[STORE_NEWEST].fields));
    if (decision->is_implied) {
        decision->cause = STORE_EDIT_MINOR;
    }
}

void store_editing_settle_cause(const struct store_editing *editing,
                                struct store_edit_decision *decision)
{
    struct store_act *act = editing->act;
    const bool is_noticed =
        changes_wording(editing) || changes_verdict(editing) ||
        (decision->has_new_sources && editing->verdicts[STORE_PUBLIC].is_there);

    if (decision->is_implied &&
        (decision->has_new_sources || changes_verdict(editing))) {
        decision->cause = STORE_EDIT_UNSTATED;
    }
    const bool follows_past =
        editing->has_past && decision->note.len > 0 &&
        store_edit_is_explained(decision) &&
        (decision->has_new_fields || editing->verdicts[STORE_NEWEST].is_there);

    check_covered(editing, decision);
    if (!is_noticed && !follows_past &&
        !editing->verdicts[STORE_PUBLIC].is_there) {
        act->outcome.hints |=
            decision->note.len > 0 ? STORE_HINT_NOTE_LEFT_OUT : 0;
        decision->cause = STORE_EDIT_UNSTATED;
    } else if (decision->cause == STORE_EDIT_MINOR) {
        check_minor(editing);
    } else if (store_edit_is_explained(decision)) {
        (void)store_act_need_field(act, decision->note.len > 0,
                                   STORE_REFUSAL_NEEDS_CAUSE, "what");
    } else {
        (void)store_act_need_field(act, !is_noticed, STORE_REFUSAL_NEEDS_CAUSE,
                                   "cause");
    }
    if (!store_edit_is_explained(decision)) {
        decision->note = ASSAY_BYTES_NONE;
    }
}

void store_editing_check_mark(struct store_act *act, const struct assay_id *id)
{
    struct assay_validity *validity = NULL;
    struct store_target verdict;
    struct assay_record earlier;

    if (store_act_find(act, id, 0, &verdict) &&
        assay_record_about(&verdict.row.record, ASSAY_REL_MINOR_EDIT_OF) !=
            NULL &&
        store_act_ok(act,
                     store_view_validity(store_act_view(act), &validity))) {
        const enum assay_err err =
            assay_minor_edit_of(store_view_logs(store_act_view(act)), validity,
                                &verdict.row.record, &earlier);

        (void)store_act_need_field(act, store_act_found(act, err),
                                   STORE_REFUSAL_NOT_MINOR, "verdict");
    }
}
