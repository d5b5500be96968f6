/* SPDX-License-Identifier: Apache-2.0 */
#include "sign_again.h"

#include "protocol/rules/retraction.h"
#include "retract.h"
#include "sign_again_check.h"
#include "sign_again_records.h"
#include "system/array.h"

#define NO_REASON "The reason is no longer known."

/* The first retraction of a whole check takes what belongs to it now. */
static void withdraw(struct store_act *act, const struct assay_id *id,
                     const struct store_eraser *eraser)
{
    struct assay_note note = {assay_bytes_of(NO_REASON)};
    struct assay_buffer reason = {0};
    struct store_target fallen;
    struct store_target target;

    if (!store_act_find(act, id, 0, &fallen)) {
        return;
    }
    const struct assay_record *record = &fallen.row.record;

    /* Any other retraction would take the blacked-out copy back, too. */
    if (assay_retraction_blacks_out(record)) {
        act->outcome.id = store_again_copy(act, id);
        return;
    }
    const bool is_whole =
        assay_record_about(record, ASSAY_REL_REMOVES) != NULL ||
        assay_record_about(record, ASSAY_REL_REMOVES_RATING) != NULL;
    struct store_withdrawal withdrawal = {
        .id =
            store_again_renewed(act, assay_record_about(record, ASSAY_REL_ON)),
        .reach = is_whole ? STORE_WITH_PARTS : STORE_ALONE,
        .eraser = assay_record_about(record, ASSAY_REL_ERASES) != NULL ? eraser
                                                                       : NULL};

    if (fallen.item.body == STORE_BODY_HELD) {
        (void)store_act_ok(act, assay_note_read(ASSAY_KIND_RETRACT,
                                                record->body, &note, NULL));
    }
    assay_buffer_add(&reason, note.text);
    withdrawal.reason = assay_buffer_bytes(&reason);
    if (store_act_ok(act, assay_buffer_err(&reason)) &&
        store_act_find(act, &withdrawal.id, 0, &target)) {
        /* A fallen check has no standing parts. */
        withdrawal.reach =
            store_fallen_is(&target.item) ? STORE_ALONE : withdrawal.reach;
        store_act_retract((struct store_retracting){
            .act = act,
            .request = withdrawal,
            .still_replaces = assay_retraction_still_replaces(record)});
    }
    assay_buffer_clear(&reason);
}

static void withdraw_all(struct store_act *act,
                         const struct store_signing_again *request,
                         const struct store_fallen *piece)
{
    const struct assay_id *ids = system_array_items(&piece->records);

    withdraw(act, &ids[0], request->eraser);
    const struct store_outcome first = act->outcome;

    for (size_t i = 1; i < piece->records.len / sizeof(*ids); i++) {
        withdraw(act, &ids[i], request->eraser);
    }
    act->outcome.id = first.id;
    act->outcome.subject = first.subject;
    act->outcome.is_repeat = false;
}

static void sign_single(struct store_act *act,
                        const struct store_signing_again *request,
                        const struct store_fallen *piece)
{
    struct store_target fallen;

    if (!store_act_find(act, &piece->id, 0, &fallen)) {
        return;
    }
    const uint64_t kind = fallen.row.record.payload.kind;

    if (kind == ASSAY_KIND_TAKEDOWN) {
        store_act_take_down(act, &piece->target);
    } else if (kind == ASSAY_KIND_PUBLISH) {
        store_act_approve(act, &piece->claim, ASSAY_BYTES_NONE);
        return;
    } else if (kind != ASSAY_KIND_RETRACT) {
        act->outcome.id = store_again_copy(act, &piece->id);
        return;
    } else if (piece->sort == STORE_FALLEN_OTHER) {
        store_act_show_again(act, &piece->target);
    } else {
        withdraw_all(act, request, piece);
    }
    /* The work stays done if the desk shows the check again later. */
    const struct assay_id renewed = act->outcome.id;

    store_again_note(act, &piece->id, &renewed);
}

void store_act_sign_again(struct store_act *act,
                          const struct store_signing_again *request)
{
    struct store_fallen piece = {.lsn = 0};
    const bool makes_drafts = act->makes_drafts;
    const bool is_found =
        act->err == ASSAY_OK &&
        store_act_found(act, store_fallen_find(store_act_view(act),
                                               &request->id, &piece)) &&
        assay_id_equal(&piece.author.team, &act->by.team);
    const enum store_fallen_sort sort = piece.sort;

    (void)store_act_need(act, is_found, STORE_REFUSAL_NOT_FALLEN, &request->id);
    (void)store_act_need(act, act->at_s == 0, STORE_REFUSAL_NOT_FOR_LATER,
                         NULL);
    (void)store_act_need(
        act,
        sort != STORE_FALLEN_BY_HAND && sort != STORE_FALLEN_REMOVED_CHECK &&
            sort != STORE_FALLEN_REVOCATION && sort != STORE_FALLEN_BLACKOUT,
        STORE_REFUSAL_FALLEN_BY_HAND, &request->id);
    (void)store_act_need(act,
                         act->by.role == ASSAY_ROLE_EDITOR ||
                             assay_key_equal(&piece.author.key, &act->by.key),
                         STORE_REFUSAL_NEEDS_EDITOR, NULL);
    act->makes_drafts = true;
    if (act->err == ASSAY_OK &&
        (sort == STORE_FALLEN_CHECK || sort == STORE_FALLEN_CORRECTION ||
         sort == STORE_FALLEN_DRAFT_CORRECTION)) {
        store_again_sign_check(act, request, &piece);
    } else {
        sign_single(act, request, &piece);
    }
    act->makes_drafts = makes_drafts;
    store_fallen_clear(&piece);
}
