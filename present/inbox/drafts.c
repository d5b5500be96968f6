/* SPDX-License-Identifier: Apache-2.0 */
/* What colleagues ask for: decisions on drafts, and taking a check down. */
#include "sources.h"

#include "../desk/notes.h"
#include "../json/waiting.h"
#include "protocol/kinds/page_notice.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/publication.h"
#include "store/chain/wordings.h"
#include "store/publish/edited.h"
#include "store/refs.h"
#include "store/view_rules.h"

/* Whether another item asks for the same decision. */
static bool is_listed(const struct present_inbox *inbox,
                      const struct present_inbox_item *item)
{
    const bool is_part =
        item->kind == PRESENT_INBOX_PUBLISH && present_inbox_has_claim(item);

    for (size_t i = 0; i < inbox->count; i++) {
        const struct present_inbox_item *other = &inbox->items[i];
        const bool is_decision = other->kind == PRESENT_INBOX_APPROVAL ||
                                 other->kind == PRESENT_INBOX_PUBLISH ||
                                 other->kind == PRESENT_INBOX_STOPPED;

        if (assay_id_equal(&other->subject, &item->subject) ||
            (is_part && is_decision &&
             assay_id_equal(&other->claim, &item->claim))) {
            return true;
        }
    }
    return false;
}

/* A release before 0.6.0 stores a scheduled edit only at its hour. Until then,
 * the draft that it replaces still waits. */
static bool has_scheduled_edit(struct store_view *view,
                               const struct present_waiting *waiting)
{
    const struct assay_record *draft = &waiting->item.row->record;
    const struct assay_id *claim = assay_record_about(draft, ASSAY_REL_ON);
    struct store_schedule schedule;

    return draft->payload.kind == ASSAY_KIND_VERDICT && claim != nullptr &&
           store_schedule_find(view, claim, waiting->item.validity.authority,
                               &schedule) == ASSAY_OK &&
           schedule.state == STORE_SCHEDULE_SET &&
           store_schedule_names(view, &schedule, ASSAY_REL_SUPERSEDES,
                                &draft->id);
}

/* Sets the kind of a draft's item. False if nobody has anything to decide. */
static bool choose_kind(const struct present_desk *desk,
                        const struct present_waiting *waiting,
                        const struct present_wording *wording,
                        struct present_inbox_item *item)
{
    const struct store_row *row = waiting->item.row;
    struct store_row remark;

    item->kind = PRESENT_INBOX_PUBLISH;
    if (waiting->schedule.state == STORE_SCHEDULE_STOPPED) {
        item->kind = PRESENT_INBOX_STOPPED;
        item->subject = waiting->schedule.id;
        return true;
    }
    if (wording->is_stranded) {
        item->kind = PRESENT_INBOX_REWORDED;
    } else if (waiting->schedule.state == STORE_SCHEDULE_SET ||
               has_scheduled_edit(desk->view, waiting)) {
        return false;
    } else if (present_note_find_sent_back(desk->view, row, &remark)) {
        item->kind = PRESENT_INBOX_SENT_BACK;
        item->subject = remark.record.id;
    } else if (waiting->approvals.lacking > 0) {
        item->kind = PRESENT_INBOX_APPROVAL;
    } else {
        if (present_inbox_is_cancelled(desk->view, &row->record.id)) {
            return false;
        }
        if (wording->is_rewording &&
            store_edited_is_discarded(desk->view, &row->record.id)) {
            return false;
        }
        /* An author who could have published has asked nobody to. */
        item->is_quiet =
            assay_holding_may_release(waiting->item.validity.authority);
    }
    /* A new claim waits only for its verdict, and a source for its claim. */
    if (row->record.payload.kind == ASSAY_KIND_SOURCE) {
        return item->kind != PRESENT_INBOX_PUBLISH ||
               !store_is_draft(desk->view,
                               assay_record_about(&row->record, ASSAY_REL_ON));
    }
    return row->record.payload.kind != ASSAY_KIND_CLAIM ||
           wording->is_rewording;
}

static bool is_for_anybody(const struct present_desk *desk,
                           const struct present_inbox_item *item)
{
    const struct store_log_query query = {.team = &desk->team};
    const struct assay_authority *member = nullptr;
    uint64_t after = 0;

    while (store_view_next_signer(desk->view, &query, &after, &member) ==
           ASSAY_OK) {
        if ((!member->is_root || desk->counts_root) &&
            present_inbox_is_for(desk->view, item, member)) {
            return true;
        }
    }
    return false;
}

/* Editors get what would otherwise wait for nobody. */
static void choose_audience(const struct present_desk *desk,
                            const struct present_waiting *waiting,
                            struct present_inbox_item *item)
{
    item->signers[item->signer_count++] =
        waiting->item.validity.authority->grant;
    for (size_t i = 0; i < waiting->approvals.count; i++) {
        item->signers[item->signer_count++] = waiting->approvals.by[i]->grant;
    }
    if (is_for_anybody(desk, item)) {
        return;
    }
    item->signer_count = 0;
    if (item->kind == PRESENT_INBOX_APPROVAL) {
        item->kind = PRESENT_INBOX_NO_APPROVER;
    }
}

static void add_draft(void *context, const struct present_waiting *waiting)
{
    struct present_inbox *inbox = context;
    const struct store_row *row = waiting->item.row;
    struct present_inbox_item item = {.order = row->lsn,
                                      .subject = row->record.id,
                                      .at_s = waiting->earlier_at_s,
                                      .is_import = row->record.payload.kind ==
                                                   ASSAY_KIND_IMPORT};
    struct present_wording wording = {};
    struct assay_page_notice said;

    if (assay_page_notice_of(&row->record, &said)) {
        item.cause = assay_page_event_name(said.event);
    }
    if (inbox->count >= PRESENT_INBOX_KIND_MAX ||
        (!item.is_import && item.cause == nullptr &&
         !present_desk_find_wording(inbox->desk, row, &wording))) {
        return;
    }
    item.claim = wording.current;
    if (choose_kind(inbox->desk, waiting, &wording, &item) &&
        !is_listed(inbox, &item)) {
        choose_audience(inbox->desk, waiting, &item);
        present_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
    }
}

static bool has_takedown_after(const struct present_desk *desk,
                               const struct assay_id *claim, uint64_t lsn)
{
    struct store_row row;

    while (store_refs_next(desk->view, claim, ASSAY_KIND_TAKEDOWN, &lsn,
                           &row) == ASSAY_OK) {
        if (present_desk_has_signed(desk, &row.record)) {
            return true;
        }
    }
    return false;
}

/* One that was corrected counts, since readers still see it. */
static bool has_published_verdict(const struct present_desk *desk,
                                  const struct assay_id *claim)
{
    struct store_stage stage;
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(desk->view, claim, ASSAY_KIND_VERDICT, &lsn, &row) ==
           ASSAY_OK) {
        if (present_desk_has_signed(desk, &row.record) &&
            present_is_live(desk->view, &row) &&
            store_stage_of(desk->view, &row, &stage) == ASSAY_OK &&
            !stage.waits) {
            return true;
        }
    }
    return false;
}

/* A black-out signs a note anew, and names the one that it replaces. */
static uint64_t first_lsn_of(struct store_view *view, struct store_row note)
{
    for (size_t step = 0; step < ASSAY_ORIGINALS_MAX; step++) {
        const struct assay_id *named =
            assay_record_about(&note.record, ASSAY_REL_EDITED_FROM);
        struct store_row earlier;

        if (named == nullptr ||
            store_view_by_id(view, named, &earlier) != ASSAY_OK) {
            break;
        }
        note = earlier;
    }
    return note.lsn;
}

/* A takedown since the request settles it, also if the check is shown again. */
static bool is_request_open(struct present_inbox *inbox,
                            const struct store_row *request,
                            const struct assay_id *claim)
{
    const struct present_desk *desk = inbox->desk;
    const uint64_t asked_lsn = first_lsn_of(desk->view, *request);
    struct store_lineage wordings = {nullptr, 0};
    bool is_published = false;
    bool is_settled = false;

    inbox->has_failed |=
        store_wordings_list(desk->view, claim, STORE_EVER_PUBLIC, &wordings) !=
        ASSAY_OK;
    for (size_t i = 0; i < wordings.count; i++) {
        const struct assay_id *wording = &wordings.entries[i].id;

        is_published |= has_published_verdict(desk, wording);
        is_settled |= has_takedown_after(desk, wording, asked_lsn);
    }
    store_lineage_clear(&wordings);
    return is_published && !is_settled;
}

static void add_take_down(struct present_inbox *inbox, struct store_row *note)
{
    const struct present_desk *desk = inbox->desk;
    json_t *value = present_note_value(desk->view, &desk->team, "remark", note);

    if (json_object_get(value, "take_down") != nullptr) {
        const struct present_inbox_item item =
            present_inbox_item_of(desk, PRESENT_INBOX_TAKE_DOWN, note);

        if (present_inbox_has_claim(&item) &&
            is_request_open(inbox, note, &item.claim)) {
            present_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
        }
    }
    json_decref(value);
}

enum assay_err present_inbox_add_drafts(struct present_inbox *inbox)
{
    return present_waiting_each(inbox->desk->view, &inbox->desk->team,
                                PRESENT_WAITING_IMPORTS, add_draft, inbox);
}

enum assay_err present_inbox_add_take_downs(struct present_inbox *inbox)
{
    return present_inbox_look_at(inbox, ASSAY_KIND_NOTE, add_take_down);
}
