/* SPDX-License-Identifier: Apache-2.0 */
/* The items that colleagues cause: drafts, and requests to take a check down.
 */
#include "inbox_sources.h"

#include "../json/waiting.h"
#include "entries.h"
#include "notes.h"
#include "protocol/rules/holding.h"
#include "store/lists.h"
#include "store/refs.h"

/* How far back a request to take down is found, among the ledger's notes. */
#define NOTES_MAX 20000

struct drafts {
    struct web_desk_call *call;
    struct web_inbox *inbox;
    enum assay_err err;
};

static bool has_decision_on(const struct web_inbox *inbox,
                            const struct assay_id *claim)
{
    for (size_t i = 0; i < inbox->count; i++) {
        const struct web_inbox_item *item = &inbox->items[i];

        if ((item->kind == WEB_INBOX_APPROVAL ||
             item->kind == WEB_INBOX_PUBLISH) &&
            assay_id_equal(&item->claim, claim)) {
            return true;
        }
    }
    return false;
}

/* Sets the kind of a draft's item. False if nobody has anything to decide. */
static bool choose_kind(struct web_desk_call *call,
                        const struct web_waiting *waiting,
                        const struct web_wording *wording,
                        struct web_inbox_item *item)
{
    const struct store_row *row = waiting->item.row;
    struct store_row remark;

    item->kind = WEB_INBOX_PUBLISH;
    if (wording->is_stranded) {
        item->kind = WEB_INBOX_REWORDED;
    } else if (waiting->schedule.state != STORE_SCHEDULE_OVER) {
        return waiting->schedule.is_restored ||
               waiting->schedule.state != STORE_SCHEDULE_SET;
    } else if (web_note_find_sent_back(call->view, row, &remark)) {
        item->kind = WEB_INBOX_SENT_BACK;
        item->subject = remark.record.id;
    } else if (waiting->approvals.lacking > 0) {
        item->kind = WEB_INBOX_APPROVAL;
    } else {
        /* An author who could have published has asked nobody to. */
        item->is_quiet =
            assay_holding_may_release(waiting->item.validity.authority);
    }
    /* A new claim waits only for its verdict. */
    return row->record.payload.kind != ASSAY_KIND_CLAIM ||
           wording->is_rewording;
}

/* Editors get what would otherwise wait for nobody. */
static void choose_audience(const struct web_desk_call *call,
                            const struct web_waiting *waiting,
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

static void add_draft(void *context, const struct web_waiting *waiting)
{
    struct drafts *drafts = context;
    const struct store_row *row = waiting->item.row;
    struct web_inbox_item item = {.order = row->lsn,
                                  .subject = row->record.id,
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
    if (item.kind == WEB_INBOX_PUBLISH && !item.is_import &&
        has_decision_on(drafts->inbox, &item.claim)) {
        return;
    }
    choose_audience(drafts->call, waiting, &item);
    drafts->err = web_inbox_add(drafts->inbox, &item, ASSAY_BYTES_NONE);
}

/* Whether an editor has written a remark on the claim since the request. */
static bool is_answered(const struct web_desk_call *call,
                        const struct assay_id *claim, uint64_t request_lsn)
{
    struct store_row row;
    uint64_t cursor = request_lsn;
    bool has_answer = false;

    while (!has_answer && store_refs_next(call->view, claim, ASSAY_KIND_NOTE,
                                          &cursor, &row) == ASSAY_OK) {
        json_t *value =
            web_note_value(call->view, &call->me.team, "remark", &row);

        has_answer = value != NULL && web_note_author(call->view, &row)->role ==
                                          ASSAY_ROLE_EDITOR;
        json_decref(value);
    }
    return has_answer;
}

/* Whether a verdict is still current on a check that is not taken down. */
static bool is_shown(struct web_desk_call *call, const struct assay_id *claim,
                     const json_t *verdict_id)
{
    json_t *check = web_entry_of_claim(call, claim);
    const json_t *verdicts = json_object_get(check, "verdicts");
    const bool is_taken_down =
        json_is_true(json_object_get(check, "is_taken_down"));
    bool is_current = false;

    for (size_t i = 0; i < json_array_size(verdicts); i++) {
        is_current |=
            json_equal(json_object_get(json_array_get(verdicts, i), "id"),
                       verdict_id) != 0;
    }
    json_decref(check);
    return is_current && !is_taken_down;
}

static enum assay_err add_take_down(struct web_desk_call *call,
                                    struct store_row *note,
                                    struct web_inbox *inbox)
{
    json_t *value = web_note_value(call->view, &call->me.team, "remark", note);
    const json_t *verdict = json_object_get(value, "take_down");
    struct web_wording wording;
    enum assay_err err = ASSAY_OK;

    if (verdict != NULL && web_entry_find_wording(call, note, &wording) &&
        !is_answered(call, &wording.current, note->lsn) &&
        is_shown(call, &wording.current, verdict)) {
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
    const enum assay_err err = web_waiting_each(
        call->view, &call->me.team, WEB_WAITING_IMPORTS, add_draft, &drafts);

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
