/* SPDX-License-Identifier: Apache-2.0 */
#include "inbox_call.h"

#include "entries.h"
#include "inbox_sources.h"
#include "present/readers/reports.h"
#include "system/array.h"

#include <sodium.h>
#include <stdlib.h>

/* Items of one kind in an answer. */
#define LISTED_MAX 50

/* Checks in an answer. */
#define CHECKS_MAX 100

/* The items of one check make one row, with those of its parts. */
struct check {
    struct assay_id claim;
    size_t counts[WEB_INBOX_KIND_COUNT];
};

struct rows {
    struct check *checks; /* In the order of their most urgent items. */
    size_t check_count;
    size_t other_count; /* Items without a check have a row each. */
};

static json_t *find_report(const json_t *reports, const char *id)
{
    for (size_t i = 0; i < json_array_size(reports); i++) {
        json_t *report = json_array_get(reports, i);

        if (assay_bytes_equal(fmt_doc_text(report, "id"), assay_bytes_of(id))) {
            return json_incref(report);
        }
    }
    return json_null();
}

static json_t *entry_of(struct web_desk_call *call,
                        const struct web_inbox_item *item,
                        const struct assay_id *id)
{
    return item->hides_words ? json_null() : web_entry_of(call, id);
}

static json_t *json_of(struct web_desk_call *call,
                       const struct web_inbox_item *item, const json_t *reports)
{
    const struct assay_id *done_on = web_inbox_done_on(item);
    const bool has_member =
        (item->kind == WEB_INBOX_JOIN || item->kind == WEB_INBOX_UNDELIVERED) &&
        sodium_is_zero(item->subject.hash, ASSAY_ID_SIZE) == 0;
    struct fmt_doc *doc = &call->doc;
    json_t *object = fmt_doc_object(doc);
    char route[WEB_INBOX_ROUTE_SIZE];

    web_inbox_route(item, route);
    fmt_doc_put_word(doc, object, "kind", web_inbox_kind_name(item->kind));
    fmt_doc_put_word(doc, object, "key", item->key);
    fmt_doc_put_word(doc, object, "route", route);
    fmt_doc_put_word(doc, object, "cause", item->cause);
    fmt_doc_put_text(doc, object, "words", web_inbox_sender_words(call, item));
    fmt_doc_put_bool(doc, object, "can_take_over", item->can_take_over);
    fmt_doc_put(doc, object, "claim", entry_of(call, item, &item->claim));
    fmt_doc_put(doc, object, "subject", entry_of(call, item, &item->subject));
    fmt_doc_put(doc, object, "other", entry_of(call, item, &item->other));
    if (item->at_s != 0) {
        fmt_doc_put_time(doc, object, "was_scheduled_for", item->at_s);
    }
    fmt_doc_put_bool(doc, object, "was_public", item->was_public);
    fmt_doc_put(doc, object, "fallen", web_inbox_fallen_records(call, item));
    fmt_doc_put(doc, object, "late", web_inbox_late_records(call, item));
    fmt_doc_put(doc, object, "delivery", web_inbox_not_arrived(call, item));
    fmt_doc_put(doc, object, "source", web_inbox_import_source(call, item));
    fmt_doc_put(doc, object, "report", find_report(reports, item->report));
    if (item->kind == WEB_INBOX_REPORTED) {
        fmt_doc_put_id(doc, object, "to_remove", ASSAY_ID_RECORD,
                       item->stands_alone ? item->claim.hash
                                          : item->subject.hash);
    }
    fmt_doc_put_id(doc, object, "member", ASSAY_ID_KEY,
                   has_member ? item->subject.hash : NULL);
    fmt_doc_put_id(doc, object, "done_on", ASSAY_ID_RECORD,
                   done_on != NULL ? done_on->hash : NULL);
    return object;
}

static enum assay_err add_to_check(struct rows *rows,
                                   const struct assay_id *claim,
                                   enum web_inbox_kind kind)
{
    struct check check = {.claim = *claim};

    for (size_t i = 0; i < rows->check_count; i++) {
        if (assay_id_equal(&rows->checks[i].claim, claim)) {
            rows->checks[i].counts[kind]++;
            return ASSAY_OK;
        }
    }
    check.counts[kind] = 1;
    return SYSTEM_ARRAY_PUSH(rows->checks, rows->check_count, &check);
}

/* Names the row's check in the item's object, unless that is NULL. */
static enum assay_err add_to_row(struct web_desk_call *call, struct rows *rows,
                                 const struct web_inbox_item *item,
                                 json_t *object)
{
    const bool has_check = web_inbox_has_claim(item) && !item->hides_words;
    const struct assay_id claim =
        has_check ? web_entry_find_whole(call, &item->claim) : item->claim;

    if (object != NULL) {
        fmt_doc_put_id(&call->doc, object, "check", ASSAY_ID_CLAIM,
                       has_check ? claim.hash : NULL);
    }
    rows->other_count += has_check ? 0 : 1;
    return has_check ? add_to_check(rows, &claim, item->kind) : ASSAY_OK;
}

static json_t *json_of_check(struct web_desk_call *call,
                             const struct check *check)
{
    struct fmt_doc *doc = &call->doc;
    json_t *object = fmt_doc_object(doc);
    json_t *counts = fmt_doc_object(doc);

    for (enum web_inbox_kind kind = 0; kind < WEB_INBOX_KIND_COUNT; kind++) {
        if (check->counts[kind] > 0) {
            fmt_doc_put_number(doc, counts, web_inbox_kind_name(kind),
                               check->counts[kind]);
        }
    }
    fmt_doc_put_id(doc, object, "id", ASSAY_ID_CLAIM, check->claim.hash);
    fmt_doc_put(doc, object, "claim", web_entry_of(call, &check->claim));
    fmt_doc_put(doc, object, "counts", counts);
    return object;
}

static void put_rows(struct web_desk_call *call, const struct rows *rows,
                     bool is_listed)
{
    json_t *list = web_desk_list(call, call->out, "checks");

    for (size_t i = 0; is_listed && i < rows->check_count && i < CHECKS_MAX;
         i++) {
        fmt_doc_add(&call->doc, list, json_of_check(call, &rows->checks[i]));
    }
    fmt_doc_put_number(&call->doc, call->out, "row_count",
                       rows->check_count + rows->other_count);
}

enum assay_err web_desk_inbox(struct web_desk_call *call)
{
    const bool is_listed =
        !json_is_true(json_object_get(call->in, "count_only"));
    json_t *list = web_desk_list(call, call->out, "items");
    json_t *reports = fmt_doc_list(&call->doc);
    size_t counts[WEB_INBOX_KIND_COUNT] = {0};
    size_t total = 0;
    struct web_inbox inbox = {0};
    struct rows rows = {0};
    enum assay_err err = web_inbox_read(call, &inbox);

    if (err == ASSAY_OK && is_listed) {
        err = present_reports_list(call->desk->ledger, &call->me.team, reports);
    }
    for (size_t i = 0; err == ASSAY_OK && i < inbox.count; i++) {
        const struct web_inbox_item *item = &inbox.items[i];
        json_t *object = NULL;

        if (!web_inbox_is_for(call->view, item, &call->me)) {
            continue;
        }
        total++;
        if (is_listed && counts[item->kind]++ < LISTED_MAX) {
            object = json_of(call, item, reports);
        }
        err = add_to_row(call, &rows, item, object);
        if (object != NULL) {
            fmt_doc_add(&call->doc, list, object);
        }
    }
    fmt_doc_put_number(&call->doc, call->out, "count", total);
    put_rows(call, &rows, is_listed);
    json_decref(reports);
    free(rows.checks);
    free(inbox.items);
    return err;
}
