/* SPDX-License-Identifier: Apache-2.0 */
#include "entries.h"

#include "present/desk/notes.h"
#include "present/json/chain.h"
#include "present/json/waiting.h"
#include "present/readers/reports.h"
#include "protocol/kind_row.h"
#include "protocol/rules/retraction.h"
#include "store/chain/answer.h"
#include "store/chain/wordings.h"
#include "store/fact_check/whole.h"
#include "store/presented/read.h"
#include "store/public/cover.h"
#include "store/refs.h"
#include "workflow/takedown_reason.h"

#include <sodium.h>

/* Notes or drafts in one list; older ones are left out. */
#define NOTES_MAX 200

/* Waiting checks in one list; later ones show when these are done. */
#define WAITING_MAX 500

/* The same for readers' reports. */
#define REPORTS_MAX 50

struct waiting_list {
    struct web_desk_call *call;
    const struct store_wordings *wordings;
    json_t *list;
};

static json_t *whole(struct web_desk_call *call, struct store_row *row)
{
    struct store_item item;

    if (store_item_fill(call->view, row, false, &item) != ASSAY_OK) {
        call->doc.has_failed = true;
        return NULL;
    }
    json_t *entry = fmt_doc_object(&call->doc);
    present_record_put_whole(&call->doc, entry, call->view, &item);
    return entry;
}

static void put_verdicts(struct web_desk_call *call, json_t *entry,
                         const struct store_check *check)
{
    json_t *list = web_desk_list(call, entry, "verdicts");

    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        if (verdict->is_current &&
            (verdict->is_beside || verdict->on->shares_ratings)) {
            json_t *one = web_entry(call, verdict->item.row);

            fmt_doc_put_bool(&call->doc, one, "applies", verdict->is_beside);
            fmt_doc_add(&call->doc, list, one);
        }
    }
}

/* Moves to the desk's next live record of a kind on a record; begin with an LSN
 * of 0. */
static bool next_on(struct web_desk_call *call, const struct assay_id *on,
                    enum assay_kind kind, struct store_row *row)
{
    uint64_t cursor = row->lsn;
    enum assay_err err;

    do {
        err = store_refs_next(call->view, on, kind, &cursor, row);
    } while (err == ASSAY_OK && !(assay_record_is_on(&row->record, on) &&
                                  web_desk_is_ours(call, &row->record) &&
                                  present_is_live(call->view, row)));
    call->doc.has_failed |= assay_allow_not_found(err) != ASSAY_OK;
    return err == ASSAY_OK;
}

static void add_all_on(struct web_desk_call *call, const struct assay_id *on,
                       enum assay_kind kind, json_t *list)
{
    struct store_row row = {.lsn = 0};

    while (next_on(call, on, kind, &row)) {
        if (present_note_has_lapsed(call->view, &call->me.team, &row)) {
            continue;
        }
        if (json_array_size(list) >= NOTES_MAX) {
            (void)json_array_remove(list, 0);
        }
        fmt_doc_add(&call->doc, list, whole(call, &row));
    }
}

/* Puts the whole claim, if a current wording is that of a part. */
static void put_whole(struct web_desk_call *call, json_t *entry,
                      const struct assay_id *current)
{
    const struct assay_id id = web_entry_find_whole(call, current);

    fmt_doc_put_id(&call->doc, entry, "part_of", ASSAY_ID_CLAIM,
                   assay_id_equal(&id, current) ? NULL : id.hash);
}

/* Says how an entry stands to the wordings of its claim. Returns whether it is
 * a verdict that can't go out, because its draft claim was reworded. */
static bool put_wording(struct web_desk_call *call, json_t *entry,
                        const struct store_row *row)
{
    struct present_wording wording;

    if (!present_desk_find_wording(web_desk_of(call), row, &wording)) {
        return false;
    }
    if (wording.is_earlier) {
        fmt_doc_put(&call->doc, entry, "wording",
                    web_entry_of(call, &wording.current));
    }
    put_whole(call, entry, &wording.current);
    fmt_doc_put_bool(&call->doc, entry, "is_stranded", wording.is_stranded);
    fmt_doc_put_bool(&call->doc, entry, "is_rewording", wording.is_rewording);
    return wording.is_stranded;
}

static void add_waiting(void *context, const struct present_waiting *waiting)
{
    const struct waiting_list *to = context;
    struct web_desk_call *call = to->call;
    struct store_row claim = *waiting->item.row;
    struct store_row remark;

    if (json_array_size(to->list) == WAITING_MAX) {
        return;
    }
    const bool has_claim = present_move_to_claim(call->view, &claim);
    if (to->wordings != NULL &&
        !(has_claim &&
          assay_joining_index(&to->wordings->all, &claim.record.id) <
              to->wordings->all.count)) {
        return;
    }
    json_t *entry = web_entry(call, waiting->item.row);
    const bool is_stranded = put_wording(call, entry, waiting->item.row);
    present_waiting_put(&call->doc, entry, waiting);
    fmt_doc_put_bool(&call->doc, entry, "may_approve",
                     waiting->approvals.lacking > 0 && !is_stranded &&
                         call->me.role == ASSAY_ROLE_EDITOR &&
                         !assay_validity_same_person(
                             &call->me, waiting->item.validity.authority) &&
                         !store_approvals_have(&waiting->approvals, &call->me));
    fmt_doc_put(
        &call->doc, entry, "sent_back",
        present_note_find_sent_back(call->view, waiting->item.row, &remark)
            ? whole(call, &remark)
            : json_null());
    fmt_doc_add(&call->doc, to->list, entry);
}

static json_t *base64(struct assay_bytes bytes)
{
    char text[(ASSAY_RECORD_MAX + 2) / 3 * 4 + 1];

    if (bytes.data == NULL) {
        return json_null();
    }
    return json_string_nocheck(
        sodium_bin2base64(text, sizeof(text), bytes.data, bytes.len,
                          sodium_base64_VARIANT_ORIGINAL));
}

static bool find_row(struct web_desk_call *call, const json_t *record,
                     struct store_row *row_out)
{
    const json_t *lsn = json_object_get(record, "lsn");

    return json_is_integer(lsn) &&
           store_view_by_lsn(call->view, (uint64_t)json_integer_value(lsn),
                             row_out) == ASSAY_OK;
}

static void finish_object(struct web_desk_call *call, json_t *object)
{
    struct assay_bytes text;
    struct store_row answer;
    struct store_row row;

    if (find_row(call, object, &row)) {
        fmt_doc_put(&call->doc, object, "signed",
                    web_entry_bytes(call, &row.record));
    } else if (find_row(call, json_object_get(object, "record"), &row) &&
               assay_kind_is_objection(row.record.payload.kind)) {
        fmt_doc_put(&call->doc, object, "answer",
                    store_answer_find(call->view, &row.record, &answer,
                                      &text) == ASSAY_OK
                        ? web_entry(call, &answer)
                        : json_null());
    }
}

json_t *web_entry_bytes(struct web_desk_call *call,
                        const struct assay_record *record)
{
    json_t *pair = fmt_doc_list(&call->doc);

    fmt_doc_add(&call->doc, pair, base64(record->envelope));
    fmt_doc_add(&call->doc, pair, base64(record->body));
    return pair;
}

json_t *web_entry(struct web_desk_call *call, struct store_row *row)
{
    struct store_row claim = *row;
    json_t *entry = whole(call, row);

    fmt_doc_put(&call->doc, entry, "claim",
                present_move_to_claim(call->view, &claim) ? whole(call, &claim)
                                                          : json_null());
    return entry;
}

json_t *web_entry_of(struct web_desk_call *call, const struct assay_id *id)
{
    struct store_row row;
    enum assay_err err = store_view_by_id(call->view, id, &row);

    call->doc.has_failed |= assay_allow_not_found(err) != ASSAY_OK;
    return err == ASSAY_OK ? web_entry(call, &row) : json_null();
}

void web_entry_put_hidden(struct web_desk_call *call, json_t *entry,
                          const struct assay_id *claim)
{
    struct present_visit visit;
    struct assay_id published;
    struct store_row row;

    /* For another desk's claim, the answer would come from its drafts. */
    if (store_view_by_id(call->view, claim, &row) == ASSAY_OK &&
        web_desk_is_ours(call, &row.record) &&
        store_wordings_public(call->view, claim, &published) == ASSAY_OK) {
        claim = &published;
    }
    if (present_visit_begin_on(&visit, &call->own.room, call->unmasked) !=
        ASSAY_OK) {
        call->doc.has_failed = true;
        return;
    }
    struct store_cover cover;

    visit.visibility->ignores_hidden_teams = true;
    (void)store_cover_find_id(visit.visibility, claim, &cover);
    fmt_doc_put_bool(&call->doc, entry, "is_hidden", cover.is_hidden);
    fmt_doc_put_bool(&call->doc, entry, "is_taken_down", cover.is_taken_down);
    fmt_doc_put_bool(&call->doc, entry, "is_late", cover.needs_editor);
    present_visit_end(&visit);
}

static void add_takedown(struct web_desk_call *call,
                         const struct store_takedown *takedown, json_t *list)
{
    json_t *entry = web_entry_of(call, &takedown->id);

    fmt_doc_put(&call->doc, entry, "subject",
                web_entry_of(call, &takedown->on));
    fmt_doc_put(&call->doc, entry, "reason",
                workflow_takedown_reason(call->view, takedown));
    fmt_doc_add(&call->doc, list, entry);
}

void web_entries_put_takedowns(struct web_desk_call *call,
                               const struct assay_id *claim)
{
    json_t *list = web_desk_list(call, call->out, "takedowns");
    struct store_takedown takedown = {0};
    struct store_lineage lineage;
    struct store_row row;
    enum assay_err err =
        store_wordings_list(call->view, claim, STORE_EVER_PUBLIC, &lineage);

    while (err == ASSAY_OK && (err = store_takedown_next(
                                   call->view, NULL, &takedown)) == ASSAY_OK) {
        if (assay_id_equal(&takedown.team, &call->me.team) &&
            store_view_by_id(call->view, &takedown.on, &row) == ASSAY_OK &&
            present_move_to_claim(call->view, &row) &&
            store_lineage_has(&lineage, &row.record.id)) {
            add_takedown(call, &takedown, list);
        }
    }
    store_lineage_clear(&lineage);
    call->doc.has_failed |= err != ASSAY_E_NOT_FOUND;
}

struct store_viewer web_entries_viewer(const struct web_desk_call *call)
{
    return (struct store_viewer){.view = call->view,
                                 .desk = &call->me.team,
                                 .teams = call->counted.ids,
                                 .team_count = call->counted.count};
}

void web_entry_put_finding(struct web_desk_call *call, json_t *entry,
                           const struct store_check *check)
{
    json_t *finding = fmt_doc_object(&call->doc);
    json_t *list = web_desk_list(call, finding, "verdicts");
    const char *state = store_state_name(check->state);
    const size_t count = check->lead != nullptr ? 1 : check->current.count;
    char id[ASSAY_ID_TEXT_MAX];

    if (check->finding.lacks_text) {
        state = "unavailable";
    } else if (check->state == STORE_STATE_NONE && check->has_uncounted) {
        state = "uncounted";
    }
    for (size_t i = 0; check->state == STORE_STATE_RATED && i < count; i++) {
        assay_id_format(ASSAY_ID_VERDICT, check->current.list[i]->item.id.hash,
                        id);
        fmt_doc_add(&call->doc, list, json_string(id));
    }
    fmt_doc_put_word(&call->doc, finding, "state", state);
    fmt_doc_put(&call->doc, entry, "finding", finding);
}

json_t *web_entry_of_check(struct web_desk_call *call,
                           const struct store_check *check)
{
    json_t *entry = web_entry(call, check->item->row);
    json_t *notes = web_desk_list(call, entry, "notes");

    fmt_doc_put(
        &call->doc, entry, "standing",
        present_standing_json(&call->doc, &check->statements->standing));
    fmt_doc_put(&call->doc, entry, "elsewhere",
                check->reported.count > 0
                    ? web_entry_of(call, &check->reported.list[0]->item.id)
                    : json_null());
    fmt_doc_put_word(&call->doc, entry, "check_state",
                     store_state_name(check->state));
    fmt_doc_put(&call->doc, entry, "lead",
                present_lead_json(&call->doc, check));
    web_entry_put_finding(call, entry, check);
    web_entry_put_hidden(call, entry, &check->item->id);
    put_verdicts(call, entry, check);
    for (size_t i = check->statement_count; i-- > 0;) {
        if (check->statements[i].is_wording) {
            web_entries_add_notes(call, &check->statements[i].item->id, notes);
        }
    }
    return entry;
}

json_t *web_entry_of_claim(struct web_desk_call *call,
                           const struct assay_id *claim)
{
    const struct store_viewer members = web_entries_viewer(call);
    const struct store_check_options options = {.is_for_list = true};
    struct store_check *check = NULL;

    if (store_check_read(&members, claim, &options, &check) != ASSAY_OK) {
        call->doc.has_failed = true;
        return NULL;
    }
    json_t *entry = web_entry_of_check(call, check);
    json_t *parts = web_desk_list(call, entry, "parts");

    for (size_t i = 0; i < check->part_count; i++) {
        fmt_doc_add(&call->doc, parts,
                    web_entry_of_check(call, check->parts[i]));
    }
    web_entries_put_waiting_parts(call, entry, check);
    put_whole(call, entry, claim);
    store_check_free(check);
    return entry;
}

void web_entries_add_notes(struct web_desk_call *call,
                           const struct assay_id *on, json_t *list)
{
    add_all_on(call, on, ASSAY_KIND_NOTE, list);
}

void web_entries_add_draft(struct web_desk_call *call,
                           const struct assay_id *on, json_t *list)
{
    struct store_row newest = {.lsn = 0};
    struct store_row row = {.lsn = 0};
    uint64_t newest_s = 0;

    while (next_on(call, on, ASSAY_KIND_DRAFT, &row)) {
        /* A laptop whose clock is ahead must not win over later drafts. */
        const uint64_t stated_s = row.record.payload.time_s;
        const uint64_t time_s =
            stated_s < row.received_s ? stated_s : row.received_s;

        if (time_s >= newest_s) {
            newest = row;
            newest_s = time_s;
        }
    }
    if (newest.lsn != 0) {
        fmt_doc_add(&call->doc, list, whole(call, &newest));
    }
}

void web_entries_add_drafts(struct web_desk_call *call,
                            const struct assay_id *on, json_t *list)
{
    add_all_on(call, on, ASSAY_KIND_DRAFT, list);
}

struct assay_id web_entry_find_whole(struct web_desk_call *call,
                                     const struct assay_id *claim)
{
    const struct store_whole_query query = {.team = call->me.team,
                                            .reader = STORE_FOR_DESK};
    struct assay_id id = *claim;

    call->doc.has_failed |= assay_allow_not_found(store_whole_find(
                                call->view, &query, claim, &id)) != ASSAY_OK;
    return id;
}

/* The wordings of a withdrawn check stay one check, and the client has to see
 * why. */
static bool still_replaces(struct web_desk_call *call, struct store_row *link)
{
    struct store_item item;
    struct store_row retraction;

    return store_item_fill(call->view, link, false, &item) == ASSAY_OK &&
           item.is_retracted &&
           store_view_by_id(call->view, &item.retracted_by, &retraction) ==
               ASSAY_OK &&
           assay_retraction_still_replaces(&retraction.record);
}

void web_entries_put_rewordings(struct web_desk_call *call,
                                const struct store_wordings *wordings)
{
    json_t *list = web_desk_list(call, call->out, "rewordings");

    for (size_t i = 0; i < wordings->all.count; i++) {
        const struct assay_id *claim = &wordings->all.claims[i].id;
        struct store_row row;
        uint64_t cursor = 0;
        enum assay_err err;

        while ((err = store_refs_next(call->view, claim, ASSAY_KIND_LINK,
                                      &cursor, &row)) == ASSAY_OK) {
            const struct assay_id *old =
                assay_record_about(&row.record, ASSAY_REL_REPLACES);

            if (old != NULL && assay_record_is_on(&row.record, claim) &&
                assay_joining_index(&wordings->all, old) <
                    wordings->all.count &&
                (present_is_live(call->view, &row) ||
                 still_replaces(call, &row))) {
                fmt_doc_add(&call->doc, list, whole(call, &row));
            }
        }
        call->doc.has_failed |= assay_allow_not_found(err) != ASSAY_OK;
    }
}

enum assay_err web_entries_put_waiting(struct web_desk_call *call,
                                       const struct store_wordings *wordings)
{
    struct waiting_list to = {call, wordings,
                              web_desk_list(call, call->out, "waiting")};
    const enum present_waiting_unit unit =
        json_is_true(json_object_get(call->in, "whole_imports"))
            ? PRESENT_WAITING_IMPORTS
            : PRESENT_WAITING_CHECKS;

    return wordings == NULL
               ? present_waiting_each(call->view, &call->me.team, unit,
                                      add_waiting, &to)
               : present_waiting_on(call->view, wordings, add_waiting, &to);
}

void web_entries_put_waiting_parts(struct web_desk_call *call, json_t *object,
                                   const struct store_check *check)
{
    struct store_wordings wordings;

    for (size_t i = 0; i < check->part_count; i++) {
        json_t *part = json_array_get(json_object_get(object, "parts"), i);
        struct waiting_list to = {call, &wordings,
                                  web_desk_list(call, part, "waiting")};
        enum assay_err err = present_desk_wordings(
            web_desk_of(call), &check->parts[i]->item->id, &wordings);

        if (err == ASSAY_OK) {
            err = present_waiting_on(call->view, &wordings, add_waiting, &to);
        }
        call->doc.has_failed |= err != ASSAY_OK;
    }
}

enum assay_err web_entries_put_reports(struct web_desk_call *call,
                                       const struct store_wordings *wordings)
{
    json_t *list = web_desk_list(call, call->out, "reports");
    json_t *all = fmt_doc_list(&call->doc);
    const enum assay_err err =
        present_reports_list(call->desk->ledger, &call->me.team, all);

    for (size_t i = 0;
         i < json_array_size(all) && json_array_size(list) < REPORTS_MAX; i++) {
        json_t *report = json_array_get(all, i);
        struct assay_id claim = {{0}};

        (void)fmt_doc_id(report, "claim", ASSAY_ID_CLAIM, claim.hash);
        if (wordings == NULL ||
            assay_joining_index(&wordings->all, &claim) < wordings->all.count) {
            fmt_doc_put(&call->doc, report, "claim",
                        web_entry_of(call, &claim));
            fmt_doc_add(&call->doc, list, json_incref(report));
        }
    }
    json_decref(all);
    return err;
}

void web_entries_finish(struct web_desk_call *call)
{
    json_t *queue = fmt_doc_list(&call->doc);

    fmt_doc_add(&call->doc, queue, json_incref(call->out));
    for (size_t i = 0; i < json_array_size(queue); i++) {
        json_t *value = json_array_get(queue, i);

        if (json_is_array(value)) {
            call->doc.has_failed |= json_array_extend(queue, value) != 0;
        } else if (json_is_object(value)) {
            finish_object(call, value);
        }
        for (void *at = json_object_iter(value); at != NULL;
             at = json_object_iter_next(value, at)) {
            fmt_doc_add(&call->doc, queue,
                        json_incref(json_object_iter_value(at)));
        }
    }
    json_decref(queue);
}
