/* SPDX-License-Identifier: Apache-2.0 */
#include "inbox_scan.h"

#include "present/readers/visit.h"
#include "protocol/record/envelope.h"
#include "store/chain/wordings.h"
#include "store/lists.h"
#include "store/memo.h"
#include "store/public/visibility.h"
#include "system/array.h"

#include <stdio.h>

/* Of saved pages, for one call: a few seconds. */
#define READ_MAX ((uint64_t)256 << 20)

#define KIND_COUNT 3

static const enum assay_kind kinds[KIND_COUNT] = {
    ASSAY_KIND_CLAIM, ASSAY_KIND_SOURCE, ASSAY_KIND_VERDICT};

struct search {
    struct web_inbox_scan *scan;
    struct web_desk_call *call;
    struct assay_id last[KIND_COUNT]; /* Of each kind, that was looked at. */
    struct assay_buffer pending;      /* Ids. */
    char memo_name[16 + sizeof("-") + ASSAY_ID_TEXT_MAX];
};

static enum web_inbox_finding look_at_record(struct search *search,
                                             const struct assay_record *record)
{
    enum web_inbox_finding finding = WEB_INBOX_IS_FINE;
    struct web_inbox_scan *scan = search->scan;
    struct assay_source source;
    struct assay_claim claim;

    if (record->body.data == NULL) {
        return WEB_INBOX_IS_FINE;
    }
    if (scan->has_fault != NULL && scan->has_fault(scan, record)) {
        return WEB_INBOX_HAS_FAULT;
    }
    if (record->payload.kind == ASSAY_KIND_VERDICT) {
        return WEB_INBOX_IS_FINE;
    }
    if (record->payload.kind == ASSAY_KIND_SOURCE) {
        return assay_source_read(record->body, &source, NULL) == ASSAY_OK
                   ? scan->look_at_place(scan, &source.place)
                   : WEB_INBOX_IS_FINE;
    }
    if (assay_claim_read(record->body, &claim, NULL) != ASSAY_OK) {
        return WEB_INBOX_IS_FINE;
    }
    for (size_t i = 0; i < claim.place_count && finding != WEB_INBOX_HAS_FAULT;
         i++) {
        const enum web_inbox_finding of_place =
            scan->look_at_place(scan, &claim.places[i]);

        finding = of_place != WEB_INBOX_IS_FINE ? of_place : finding;
    }
    return finding;
}

/* A restored ledger may lack the last record, and then begins anew. */
static enum assay_err look_at_new(struct search *search, enum assay_kind kind,
                                  struct assay_id *last)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = kind};
    struct store_view *view = search->call->unmasked;
    struct store_row row;
    uint64_t lsn = store_view_by_id(view, last, &row) == ASSAY_OK ? row.lsn : 0;
    enum assay_err err = ASSAY_OK;

    while (search->scan->read_len < READ_MAX &&
           (err = store_list_next(view, &query, &lsn, &row)) == ASSAY_OK) {
        *last = row.record.id;
        if (web_desk_is_ours(search->call, &row.record) &&
            look_at_record(search, &row.record) != WEB_INBOX_IS_FINE) {
            SYSTEM_ARRAY_ADD(&search->pending, row.record.id);
        }
    }
    return assay_allow_not_found(err);
}

static void load(struct search *search, struct assay_buffer *stored)
{
    const size_t last_len = sizeof(search->last);
    char team[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, search->call->me.team.hash, team);
    (void)snprintf(search->memo_name, sizeof(search->memo_name), "%s-%s",
                   search->scan->name, team);
    if (store_memo_load(search->call->desk->ledger, search->memo_name,
                        stored) &&
        stored->len >= last_len && stored->len % ASSAY_ID_SIZE == 0) {
        const size_t len = stored->len - last_len;

        assay_buffer_add(&search->pending,
                         (struct assay_bytes){stored->data, len});
        memcpy(search->last, stored->data + len, last_len);
    }
}

/* The place comes last, so that a memo that is cut short has none that holds.
 */
static void save(struct search *search, const struct assay_buffer *stored)
{
    struct assay_buffer memo = {0};

    assay_buffer_add(&memo, assay_buffer_bytes(&search->pending));
    assay_buffer_add(&memo, (struct assay_bytes){(const uint8_t *)search->last,
                                                 sizeof(search->last)});
    if (!memo.has_failed && !assay_bytes_equal(assay_buffer_bytes(&memo),
                                               assay_buffer_bytes(stored))) {
        store_memo_save(search->call->desk->ledger, search->memo_name,
                        assay_buffer_bytes(&memo));
    }
    assay_buffer_clear(&memo);
}

static bool shows(const struct store_check *check, const struct assay_id *id)
{
    const struct store_verdict *verdict = store_check_find(check, id);

    if (verdict != NULL) {
        return verdict->is_current;
    }
    for (size_t i = 0; i < check->sources.count; i++) {
        if (assay_id_equal(&check->sources.list[i]->item.id, id)) {
            return store_item_is_live(&check->sources.list[i]->item);
        }
    }
    return assay_id_equal(&check->item->id, id) &&
           store_item_is_live(check->item);
}

static enum assay_err add_if_shown(struct present_visit *visit,
                                   const struct store_row *row,
                                   enum web_inbox_kind kind,
                                   struct web_inbox *inbox)
{
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    struct web_inbox_item item = {.kind = kind,
                                  .order = row->lsn,
                                  .subject = row->record.id,
                                  .is_quiet = true};
    struct store_check *check = NULL;
    enum assay_err err = store_wordings_public(
        visit->visibility->view, on != NULL ? on : &item.subject, &item.claim);

    if (err == ASSAY_OK) {
        err = present_visit_check(visit, &item.claim,
                                  &(struct store_check_options){0}, &check);
    }
    if (err == ASSAY_OK && shows(check, &item.subject)) {
        err = web_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
    }
    store_check_free(check);
    return assay_allow_not_found(err);
}

/* Keeps the records pending that have the fault, or still may. */
static enum assay_err add_pending(struct search *search,
                                  struct web_inbox *inbox)
{
    struct assay_id *ids = system_array_items(&search->pending);
    struct present_visit visit;
    struct store_row row;
    size_t kept_count = 0;
    enum assay_err err = present_visit_begin_on(&visit, &search->call->own.room,
                                                search->call->unmasked);

    if (err != ASSAY_OK) {
        return err;
    }
    for (size_t i = 0;
         err == ASSAY_OK && i < search->pending.len / sizeof(*ids); i++) {
        const enum web_inbox_finding finding =
            store_view_by_id(search->call->unmasked, &ids[i], &row) == ASSAY_OK
                ? look_at_record(search, &row.record)
                : WEB_INBOX_IS_FINE;

        if (finding != WEB_INBOX_IS_FINE) {
            ids[kept_count++] = ids[i];
        }
        if (finding == WEB_INBOX_HAS_FAULT) {
            err = add_if_shown(&visit, &row, search->scan->kind, inbox);
        }
    }
    search->pending.len = kept_count * sizeof(*ids);
    err = err == ASSAY_OK ? present_visit_err(&visit) : err;
    present_visit_end(&visit);
    return err;
}

enum assay_err web_inbox_scan(struct web_inbox_scan *scan,
                              struct web_inbox *inbox)
{
    struct search search = {.scan = scan, .call = scan->call};
    struct assay_buffer stored = {0};
    enum assay_err err = ASSAY_OK;

    load(&search, &stored);
    for (size_t i = 0; err == ASSAY_OK && i < KIND_COUNT; i++) {
        err = look_at_new(&search, kinds[i], &search.last[i]);
    }
    (void)system_array_unique(&search.pending, ASSAY_ID_SIZE,
                              assay_envelope_compare_ids);
    if (err == ASSAY_OK && search.pending.len > 0) {
        err = add_pending(&search, inbox);
    }
    if (err == ASSAY_OK && !search.pending.has_failed) {
        save(&search, &stored);
    }
    assay_buffer_clear(&search.pending);
    assay_buffer_clear(&stored);
    return err;
}
