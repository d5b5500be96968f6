/* SPDX-License-Identifier: Apache-2.0 */
/* The items that colleagues cause: drafts, and requests to take a check down.
 */
#include "inbox_sources.h"

#include "entries.h"
#include "notes.h"
#include "present/json/waiting.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/publication.h"
#include "store/chain/withheld.h"
#include "store/chain/wordings.h"
#include "store/lists.h"
#include "store/publish/edited.h"
#include "store/refs.h"

/* How far back a request to take down is found, among the ledger's notes. */
#define NOTES_MAX 20000

struct drafts {
    struct web_desk_call *call;
    struct web_inbox *inbox;
    enum assay_err err;
};

/* Whether another item asks for the same decision. */
static bool is_listed(const struct web_inbox *inbox,
                      const struct web_inbox_item *item)
{
    const bool is_part = item->kind == WEB_INBOX_PUBLISH && !item->is_import;

    for (size_t i = 0; i < inbox->count; i++) {
        const struct web_inbox_item *other = &inbox->items[i];
        const bool is_decision = other->kind == WEB_INBOX_APPROVAL ||
                                 other->kind == WEB_INBOX_PUBLISH ||
                                 other->kind == WEB_INBOX_STOPPED;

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

    return draft->payload.kind == ASSAY_KIND_VERDICT && claim != NULL &&
           store_schedule_find(view, claim, waiting->item.validity.authority,
                               &schedule) == ASSAY_OK &&
           schedule.state == STORE_SCHEDULE_SET &&
           store_schedule_names(view, &schedule, ASSAY_REL_SUPERSEDES,
                                &draft->id);
}

/* Sets the kind of a draft's item. False if nobody has anything to decide. */
static bool choose_kind(struct web_desk_call *call,
                        const struct present_waiting *waiting,
                        const struct web_wording *wording,
                        struct web_inbox_item *item)
{
    const struct store_row *row = waiting->item.row;
    struct store_row remark;

    item->kind = WEB_INBOX_PUBLISH;
    if (waiting->schedule.state == STORE_SCHEDULE_STOPPED) {
        item->kind = WEB_INBOX_STOPPED;
        item->subject = waiting->schedule.id;
        return true;
    }
    if (wording->is_stranded) {
        item->kind = WEB_INBOX_REWORDED;
    } else if (waiting->schedule.state == STORE_SCHEDULE_SET ||
               has_scheduled_edit(call->view, waiting)) {
        return false;
    } else if (web_note_find_sent_back(call->view, row, &remark)) {
        item->kind = WEB_INBOX_SENT_BACK;
        item->subject = remark.record.id;
    } else if (waiting->approvals.lacking > 0) {
        item->kind = WEB_INBOX_APPROVAL;
    } else {
        if (web_inbox_is_cancelled(call->view, &row->record.id)) {
            return false;
        }
        if (wording->is_rewording &&
            store_edited_is_discarded(call->view, &row->record.id)) {
            return false;
        }
        /* An author who could have published has asked nobody to. */
        item->is_quiet =
            assay_holding_may_release(waiting->item.validity.authority);
    }
    /* A new claim waits only for its verdict, and a source for its claim. */
    if (row->record.payload.kind == ASSAY_KIND_SOURCE) {
        return item->kind != WEB_INBOX_PUBLISH ||
               !store_is_draft(call->view,
                               assay_record_about(&row->record, ASSAY_REL_ON));
    }
    return row->record.payload.kind != ASSAY_KIND_CLAIM ||
           wording->is_rewording;
}

/* Editors get what would otherwise wait for nobody. */
static void choose_audience(const struct web_desk_call *call,
                            const struct present_waiting *waiting,
                            struct web_inbox_item *item)
{
    item->signers[item->signer_count++] =
        waiting->item.validity.authority->grant;
    for (size_t i = 0; i < waiting->approvals.count; i++) {
        item->signers[item->signer_count++] = waiting->approvals.by[i]->grant;
    }
    if (web_inbox_is_for_anybody(call, item)) {
        return;
    }
    item->signer_count = 0;
    if (item->kind == WEB_INBOX_APPROVAL) {
        item->kind = WEB_INBOX_NO_APPROVER;
    }
}

static void add_draft(void *context, const struct present_waiting *waiting)
{
    struct drafts *drafts = context;
    const struct store_row *row = waiting->item.row;
    struct web_inbox_item item = {.order = row->lsn,
                                  .subject = row->record.id,
                                  .at_s = waiting->earlier_at_s,
                                  .is_import = row->record.payload.kind ==
                                               ASSAY_KIND_IMPORT};
    struct web_wording wording = {.is_stranded = false};

    if (drafts->err != ASSAY_OK || drafts->inbox->count >= WEB_INBOX_KIND_MAX) {
        return;
    }
    if (!item.is_import &&
        !web_entry_find_wording(drafts->call, row, &wording)) {
        return;
    }
    item.claim = wording.current;
    if (!choose_kind(drafts->call, waiting, &wording, &item)) {
        return;
    }
    if (is_listed(drafts->inbox, &item)) {
        return;
    }
    choose_audience(drafts->call, waiting, &item);
    drafts->err = web_inbox_add(drafts->inbox, &item, ASSAY_BYTES_NONE);
}

static bool has_takedown_after(struct web_desk_call *call,
                               const struct assay_id *claim, uint64_t lsn)
{
    struct store_row row;

    while (store_refs_next(call->view, claim, ASSAY_KIND_TAKEDOWN, &lsn,
                           &row) == ASSAY_OK) {
        if (web_desk_is_ours(call, &row.record)) {
            return true;
        }
    }
    return false;
}

/* One that was corrected counts, since readers still see it. */
static bool has_published_verdict(struct web_desk_call *call,
                                  const struct assay_id *claim)
{
    struct store_stage stage;
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(call->view, claim, ASSAY_KIND_VERDICT, &lsn, &row) ==
           ASSAY_OK) {
        if (web_desk_is_ours(call, &row.record) &&
            web_entry_is_live(call, &row) &&
            store_stage_of(call->view, &row, &stage) == ASSAY_OK &&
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

        if (named == NULL ||
            store_view_by_id(view, named, &earlier) != ASSAY_OK) {
            break;
        }
        note = earlier;
    }
    return note.lsn;
}

/* A takedown since the request settles it, also if the check is shown again. */
static bool is_request_open(struct web_desk_call *call,
                            const struct store_row *request,
                            const struct assay_id *claim)
{
    const uint64_t asked_lsn = first_lsn_of(call->view, *request);
    struct store_lineage wordings = {NULL, 0};
    bool is_published = false;
    bool is_settled = false;

    call->doc.has_failed |=
        store_wordings_list(call->view, claim, STORE_EVER_PUBLIC, &wordings) !=
        ASSAY_OK;
    for (size_t i = 0; i < wordings.count; i++) {
        const struct assay_id *wording = &wordings.entries[i].id;

        is_published |= has_published_verdict(call, wording);
        is_settled |= has_takedown_after(call, wording, asked_lsn);
    }
    store_lineage_clear(&wordings);
    return is_published && !is_settled;
}

static enum assay_err add_take_down(struct web_desk_call *call,
                                    struct store_row *note,
                                    struct web_inbox *inbox)
{
    json_t *value = web_note_value(call->view, &call->me.team, "remark", note);
    struct web_wording wording;
    enum assay_err err = ASSAY_OK;

    if (json_object_get(value, "take_down") != NULL &&
        web_entry_find_wording(call, note, &wording) &&
        is_request_open(call, note, &wording.current)) {
        const struct web_inbox_item item = {.kind = WEB_INBOX_TAKE_DOWN,
                                            .order = note->lsn,
                                            .subject = note->record.id,
                                            .claim = wording.current};

        err = web_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
    }
    json_decref(value);
    return err;
}

enum assay_err web_inbox_add_drafts(struct web_desk_call *call,
                                    struct web_inbox *inbox)
{
    struct drafts drafts = {call, inbox, ASSAY_OK};
    const enum assay_err err =
        present_waiting_each(call->view, &call->me.team,
                             PRESENT_WAITING_IMPORTS, add_draft, &drafts);

    return err == ASSAY_OK ? drafts.err : err;
}

enum assay_err web_inbox_add_take_downs(struct web_desk_call *call,
                                        struct web_inbox *inbox)
{
    const struct store_list_query query = {
        .list = STORE_LIST_KIND, .kind = ASSAY_KIND_NOTE, .newest_first = true};
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < NOTES_MAX; i++) {
        err = store_list_next(call->view, &query, &cursor, &row);
        if (err == ASSAY_OK) {
            err = add_take_down(call, &row, inbox);
        }
    }
    return assay_allow_not_found(err);
}
