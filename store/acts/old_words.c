/* SPDX-License-Identifier: Apache-2.0 */
#include "old_words.h"

#include "../publish/bundle.h"
#include "choose.h"
#include "edit.h"
#include "wordings.h"

#include <stdlib.h>

/* A headline belongs to the last version that had it, so a member who has kept
 * it is not asked again. */
void store_act_settle_headline(struct store_act *act,
                               const struct store_draft *draft,
                               struct assay_verdict *verdict)
{
    const struct assay_id *owner = nullptr;
    struct store_target old;
    struct assay_verdict then;
    uint64_t last_lsn = 0;
    bool has_turned = false;

    for (size_t i = 0; verdict->headline.len > 0 && i < draft->about_count;
         i++) {
        if (draft->about[i].relation == ASSAY_REL_SUPERSEDES &&
            store_act_find(act, &draft->about[i].id, 0, &old) &&
            old.row.lsn > last_lsn && old.item.body == STORE_BODY_HELD &&
            assay_verdict_read(old.row.record.body, &then, nullptr) ==
                ASSAY_OK &&
            assay_bytes_equal(then.headline, verdict->headline)) {
            owner = &draft->about[i].id;
            last_lsn = old.row.lsn;
            has_turned = assay_rating_side(then.rating) !=
                         assay_rating_side(verdict->rating);
        }
    }
    if (has_turned && !store_act_keeps(act, STORE_KEEP_HEADLINE, owner,
                                       STORE_CHOSEN_NOTHING)) {
        verdict->headline = ASSAY_BYTES_NONE;
    }
}

/* A claim without a speaker blames nobody. */
static bool has_speaker(struct store_act *act, const struct assay_id *claim,
                        enum store_scope reader, struct assay_bytes speaker)
{
    struct assay_bytes own;

    return speaker.len > 0 &&
           store_whole_speaker(store_act_view(act), claim, reader, &own) &&
           assay_bytes_equal(own, speaker);
}

/* Free the items in any case. */
static struct store_part_list list_parts(struct store_act *act,
                                         const struct assay_id *whole)
{
    const struct store_part_query query = {.team = act->by.team};
    struct store_part_list parts = {};

    if (act->err == ASSAY_OK) {
        act->err =
            store_whole_list_parts(store_act_view(act), &query, whole, &parts);
    }
    return parts;
}

/* A correction that waits may have changed the whole's speaker already, so the
 * one that readers have is old, too. */
static bool is_misattributed(struct store_act *act,
                             const struct store_edit *edit,
                             const struct store_part *part)
{
    struct assay_bytes own;

    return !part->is_foreign &&
           store_whole_speaker(store_act_view(act), &part->id, STORE_FOR_DESK,
                               &own) &&
           !assay_bytes_equal(own, edit->wording->speaker) &&
           (has_speaker(act, &edit->claim, STORE_FOR_DESK, own) ||
            has_speaker(act, &edit->claim, STORE_FOR_PUBLIC, own));
}

bool store_act_would_leave_speaker(struct store_act *act,
                                   const struct assay_id *whole,
                                   struct assay_bytes speaker)
{
    const struct assay_claim wording = {.speaker = speaker};
    const struct store_edit edit = {.claim = *whole, .wording = &wording};
    const struct store_part_list parts = list_parts(act, whole);
    bool has_any = false;

    for (size_t i = 0; i < parts.count; i++) {
        has_any |= is_misattributed(act, &edit, &parts.items[i]);
    }
    free(parts.items);
    return has_any;
}

static bool has_waiting_source(struct store_act *act,
                               const struct assay_id *claim)
{
    struct store_view *view = store_act_view(act);
    struct store_lsn_set drafts = {};
    struct store_row row;
    bool has_any = false;

    if (store_act_ok(act, store_view_by_id(view, claim, &row)) &&
        store_act_ok(act,
                     store_lsn_set_init(&drafts, store_view_last_lsn(view)))) {
        (void)store_act_ok(act, store_bundle_gather(view, &act->by.team,
                                                    &row.record, &drafts));
    }
    for (size_t i = 0; i < drafts.count; i++) {
        has_any |=
            store_act_ok(act, store_view_by_lsn(view, drafts.list[i], &row)) &&
            row.record.payload.kind == ASSAY_KIND_SOURCE;
    }
    store_lsn_set_clear(&drafts);
    return has_any;
}

/* Not if that would end a schedule, or publish drafts that the member has not
 * seen. */
static bool may_go_along(struct store_act *act, const struct store_part *part,
                         const struct store_editing *versions)
{
    const struct store_edited_claim *claims = versions->claims;
    const struct store_edited_verdict *verdicts = versions->verdicts;
    const struct store_act *reading = versions->act;

    if (reading->err != ASSAY_OK || versions->is_reserved ||
        versions->is_covered ||
        (reading->outcome.hints & STORE_HINT_DRAFT_LEFT) != 0) {
        return false;
    }
    return part->is_draft ||
           (assay_id_equal(&claims[STORE_NEWEST].id, &part->id) &&
            assay_id_equal(&verdicts[STORE_NEWEST].id,
                           &verdicts[STORE_PUBLIC].id) &&
            !has_waiting_source(act, &part->id));
}

/* A part that is a draft, or can't go along, gets its correction as a draft. */
static void correct(struct store_act *act, const struct store_edit *edit,
                    bool rewords, bool waits)
{
    const struct store_act before = *act;

    if (waits) {
        act->publishes = false;
        act->at_s = 0;
        act->makes_drafts = true;
    }
    if (rewords) {
        store_act_reword_alone(act, &edit->claim, edit->wording, edit->note);
    } else {
        store_act_edit_replacing(act, edit, nullptr);
    }
    act->publishes = before.publishes;
    act->at_s = before.at_s;
    act->makes_drafts = before.makes_drafts;
    act->outcome.hints = before.outcome.hints;
}

/* Whether an edit goes out at an hour: its own, or one that it keeps. */
static bool is_for_later(struct store_act *act, struct store_edit edit)
{
    struct store_editing versions = {};
    struct store_act reading;

    store_act_begin_reading(&reading, store_act_view(act), &act->by.grant);
    store_edit_begin(&reading, &edit, &versions);
    store_editing_clear(&versions);
    return act->at_s != 0 || (versions.is_reserved && !act->publishes);
}

/* A schedule is for one check, and a part must not go out before its hour. */
static void settle_part(struct store_act *act, const struct store_edit *whole,
                        const struct store_part *part, bool rewords)
{
    struct store_editing versions = {};
    struct store_edit edit = {.claim = part->id};
    struct store_act reading;

    if (!part->is_draft) {
        edit.cause = whole->cause;
        edit.note = whole->note;
    }
    store_act_begin_reading(&reading, store_act_view(act), &act->by.grant);
    store_edit_begin(&reading, &edit, &versions);
    const bool goes_along = may_go_along(act, part, &versions) &&
                            (part->is_draft || !is_for_later(act, *whole));
    struct assay_claim wording = versions.claims[STORE_FROM].fields;

    /* A verdict that needs no sign-off can't wait, but a wording can. */
    rewords |=
        !goes_along && assay_id_equal(&versions.verdicts[STORE_NEWEST].id,
                                      &versions.verdicts[STORE_PUBLIC].id);
    wording.speaker = whole->wording->speaker;
    edit.wording = &wording;
    if (!store_act_keeps(act, STORE_KEEP_SPEAKER, &part->id,
                         goes_along ? STORE_CHOSEN_TAKE
                                    : STORE_CHOSEN_NOTHING)) {
        correct(act, &edit, rewords && !part->is_draft,
                part->is_draft || !goes_along);
    }
    store_editing_clear(&versions);
}

void store_act_correct_parts(struct store_act *act,
                             const struct store_edit *edit, bool rewords)
{
    struct store_target from;
    struct assay_claim old;

    if (edit->wording == nullptr ||
        !store_act_find(act, &edit->claim, ASSAY_KIND_CLAIM, &from) ||
        !store_act_is_own(act, &from.item) ||
        from.item.body != STORE_BODY_HELD ||
        !store_act_ok(act,
                      assay_claim_read(from.row.record.body, &old, nullptr)) ||
        assay_bytes_equal(old.speaker, edit->wording->speaker)) {
        return;
    }
    const struct store_part_list parts = list_parts(act, &edit->claim);

    for (size_t i = 0; i < parts.count; i++) {
        if (is_misattributed(act, edit, &parts.items[i])) {
            settle_part(act, edit, &parts.items[i], rewords);
        }
    }
    free(parts.items);
}

/* A correction may stay behind if it is scheduled, or if this act has made it
 * a draft because the member chose so. */
static void check_part(struct store_act *act, const struct assay_id *part,
                       struct assay_bytes old)
{
    struct store_wordings wordings;
    struct store_target newest;

    if (has_speaker(act, part, STORE_FOR_PUBLIC, old) &&
        store_act_ok(act, store_wordings_find(store_act_view(act), part,
                                              STORE_FOR_DESK, &wordings)) &&
        store_act_find(act, &wordings.current, 0, &newest) &&
        newest.item.is_waiting && newest.row.lsn <= act->begin_lsn &&
        store_item_is_live(&newest.item) &&
        !store_act_leaves(act, &newest.row.record) &&
        !has_speaker(act, part, STORE_FOR_DESK, old)) {
        (void)store_act_need(act, false, STORE_REFUSAL_PART_WAITS,
                             &wordings.current);
    }
}

void store_act_check_parts(struct store_act *act,
                           const struct store_release *plan)
{
    struct store_view *view = store_act_view(act);
    struct assay_claim next;
    struct assay_bytes old;
    struct store_row row;

    for (size_t i = 0; i < plan->records.count; i++) {
        if (!store_act_ok(
                act, store_view_by_lsn(view, plan->records.list[i], &row)) ||
            row.record.payload.kind != ASSAY_KIND_CLAIM ||
            assay_claim_read(row.record.body, &next, nullptr) != ASSAY_OK ||
            !store_whole_speaker(view, &row.record.id, STORE_FOR_PUBLIC,
                                 &old) ||
            assay_bytes_equal(old, next.speaker)) {
            continue;
        }
        const struct store_part_list parts = list_parts(act, &row.record.id);

        for (size_t k = 0; k < parts.count; k++) {
            check_part(act, &parts.items[k].id, old);
        }
        free(parts.items);
    }
}
