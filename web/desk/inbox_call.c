/* SPDX-License-Identifier: Apache-2.0 */
#include "inbox_call.h"

#include "../app_messages.h"
#include "entries.h"
#include "present/inbox/news.h"
#include "present/inbox/sources.h"
#include "system/array.h"
#include "workflow/waiting_changes.h"

#include <sodium.h>
#include <stdlib.h>

/* Items of one kind in an answer. */
#define LISTED_MAX 50

/* Checks in an answer, and in an item about corrections. */
#define CHECKS_MAX 100
#define OVERDUE_MAX 20

/* The news are those of a week. */
constexpr uint64_t NEWS_S = UINT64_C(7) * 86400;
constexpr size_t NEWS_MAX = 10;

/* The items of one check make one row, with those of its parts. */
struct check {
    struct assay_id claim;
    enum present_action action; /* Of its most urgent item. */
    size_t counts[PRESENT_INBOX_KIND_COUNT];
};

struct answer {
    struct web_desk_call *call;
    struct present_rows rows;
    bool is_listed;
    struct check *checks; /* In the order of their most urgent items. */
    size_t check_count;
    size_t counts[PRESENT_ACTION_COUNT]; /* Of rows. */
    size_t row_count;
};

static json_t *entry_of(struct web_desk_call *call,
                        const struct present_inbox_item *item,
                        const struct assay_id *id)
{
    return item->hides_words ? json_null() : web_entry_of(call, id);
}

/* The entry of the claim that an object names by its id. */
static json_t *claim_in(struct web_desk_call *call, const json_t *object)
{
    struct assay_id claim = {};

    (void)fmt_doc_id(object, "claim", ASSAY_ID_CLAIM, claim.hash);
    return web_entry_of(call, &claim);
}

static void put_overdue(struct web_desk_call *call, json_t *delivery)
{
    json_t *named = json_incref(json_object_get(delivery, "checks"));
    json_t *list = web_desk_list(call, delivery, "checks");

    for (size_t i = 0; i < json_array_size(named) && i < OVERDUE_MAX; i++) {
        fmt_doc_add(&call->doc, list, claim_in(call, json_array_get(named, i)));
    }
    fmt_doc_put_number(&call->doc, delivery, "check_count",
                       json_array_size(named));
    json_decref(named);
}

/* The browser reads the signed records before it signs anything about them. */
static void put_entries(struct web_desk_call *call,
                        const struct present_inbox_item *item, json_t *row)
{
    json_t *fallen = web_desk_list(call, row, "fallen");
    json_t *late = web_desk_list(call, row, "late");
    struct assay_buffer records = {};

    call->doc.has_failed |=
        present_inbox_records(web_desk_of(call), item, &records) != ASSAY_OK;
    const struct assay_id *ids = system_array_items(&records);

    for (size_t i = 0; i < records.len / sizeof(*ids); i++) {
        fmt_doc_add(&call->doc,
                    item->kind == PRESENT_INBOX_LATE ? late : fallen,
                    web_entry_of(call, &ids[i]));
    }
    assay_buffer_clear(&records);
    fmt_doc_put(&call->doc, row, "claim", entry_of(call, item, &item->claim));
    fmt_doc_put(&call->doc, row, "subject",
                entry_of(call, item, &item->subject));
    fmt_doc_put(&call->doc, row, "other", entry_of(call, item, &item->other));
    if (present_row_speaker(item) != nullptr) {
        fmt_doc_put_word(&call->doc, row, "speaks",
                         present_row_speaker(item) == &item->other ? "other"
                                                                   : "subject");
    }
    if (json_is_object(json_object_get(row, "delivery"))) {
        put_overdue(call, json_object_get(row, "delivery"));
    }
}

static json_t *json_of(struct answer *answer,
                       const struct present_inbox_item *item)
{
    struct web_desk_call *call = answer->call;
    const struct present_taker taker = {.member = &call->me, .is_in_app = true};
    const struct assay_id *done_on = present_inbox_done_on(item);
    const bool has_member =
        (item->kind == PRESENT_INBOX_JOIN ||
         item->kind == PRESENT_INBOX_UNDELIVERED) &&
        sodium_is_zero(item->subject.hash, ASSAY_ID_SIZE) == 0;
    struct fmt_doc *doc = &call->doc;
    json_t *row = present_row(&answer->rows, item, &taker);
    json_t *report = present_rows_report(&answer->rows, item);
    json_t *source = item->kind == PRESENT_INBOX_IMPORT_WAITS
                         ? workflow_waiting_changes_source(
                               call->desk->ledger, &call->me.team, &item->other)
                         : nullptr;
    char route[PRESENT_INBOX_ROUTE_SIZE];

    present_inbox_route(item, route);
    put_entries(call, item, row);
    fmt_doc_put_word(doc, row, "key", item->key);
    fmt_doc_put_word(doc, row, "route", route);
    fmt_doc_put_text(doc, row, "words",
                     present_inbox_sender_words(answer->rows.desk, item));
    fmt_doc_put_bool(doc, row, "can_take_over", item->can_take_over);
    if (item->at_s != 0) {
        fmt_doc_put_time(doc, row, "was_scheduled_for", item->at_s);
    }
    fmt_doc_put_bool(doc, row, "was_public", item->was_public);
    fmt_doc_put(doc, row, "source", source != nullptr ? source : json_null());
    fmt_doc_put(doc, row, "report",
                report != nullptr ? json_incref(report) : json_null());
    if (item->kind == PRESENT_INBOX_REPORTED) {
        fmt_doc_put_id(doc, row, "to_remove", ASSAY_ID_RECORD,
                       item->stands_alone ? item->claim.hash
                                          : item->subject.hash);
    }
    fmt_doc_put_id(doc, row, "member", ASSAY_ID_KEY,
                   has_member ? item->subject.hash : nullptr);
    fmt_doc_put_id(doc, row, "done_on", ASSAY_ID_RECORD,
                   done_on != nullptr ? done_on->hash : nullptr);
    return row;
}

/* claim is that of the row's check, or NULL. */
static enum assay_err add_to_row(struct answer *answer,
                                 const struct present_inbox_item *item,
                                 const struct assay_id *claim)
{
    struct check check = {.action = present_inbox_action(item)};

    for (size_t i = 0; claim != nullptr && i < answer->check_count; i++) {
        if (assay_id_equal(&answer->checks[i].claim, claim)) {
            answer->checks[i].counts[item->kind]++;
            return ASSAY_OK;
        }
    }
    answer->counts[check.action]++;
    answer->row_count++;
    if (claim == nullptr) {
        return ASSAY_OK;
    }
    check.claim = *claim;
    check.counts[item->kind] = 1;
    return SYSTEM_ARRAY_PUSH(answer->checks, answer->check_count, &check);
}

static enum assay_err put_items(struct answer *answer,
                                const struct present_inbox *inbox)
{
    struct web_desk_call *call = answer->call;
    json_t *list = web_desk_list(call, call->out, "items");
    size_t counts[PRESENT_INBOX_KIND_COUNT] = {};
    size_t total = 0;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < inbox->count; i++) {
        const struct present_inbox_item *item = &inbox->items[i];

        if (!present_inbox_is_for(call->view, item, &call->me)) {
            continue;
        }
        const bool has_check =
            present_inbox_has_claim(item) && !item->hides_words;
        const struct assay_id claim =
            has_check ? web_entry_find_whole(call, &item->claim) : item->claim;

        total++;
        err = add_to_row(answer, item, has_check ? &claim : nullptr);
        if (answer->is_listed && counts[item->kind]++ < LISTED_MAX) {
            json_t *row = json_of(answer, item);

            fmt_doc_put_id(&call->doc, row, "check", ASSAY_ID_CLAIM,
                           has_check ? claim.hash : nullptr);
            fmt_doc_add(&call->doc, list, row);
        }
    }
    fmt_doc_put_number(&call->doc, call->out, "count", total);
    fmt_doc_put_number(&call->doc, call->out, "row_count", answer->row_count);
    return err;
}

static json_t *json_of_check(struct web_desk_call *call,
                             const struct check *check)
{
    struct fmt_doc *doc = &call->doc;
    json_t *object = fmt_doc_object(doc);
    json_t *counts = fmt_doc_object(doc);

    for (enum present_inbox_kind kind = 0; kind < PRESENT_INBOX_KIND_COUNT;
         kind++) {
        if (check->counts[kind] > 0) {
            fmt_doc_put_number(doc, counts, present_inbox_kind_name(kind),
                               check->counts[kind]);
        }
    }
    fmt_doc_put_id(doc, object, "id", ASSAY_ID_CLAIM, check->claim.hash);
    fmt_doc_put_word(doc, object, "action", present_action_name(check->action));
    fmt_doc_put(doc, object, "claim", web_entry_of(call, &check->claim));
    fmt_doc_put(doc, object, "counts", counts);
    return object;
}

static enum assay_err put_rest(struct answer *answer, json_t *checks)
{
    struct web_desk_call *call = answer->call;
    const uint64_t now_s = call->request->now_s;
    const struct present_news_query query = {
        .since_s = now_s > NEWS_S ? now_s - NEWS_S : 0, .limit = NEWS_MAX};
    json_t *news = fmt_doc_object(&call->doc);
    const enum assay_err err = present_news_put(&answer->rows, &query, news);
    json_t *changes = json_object_get(news, "changes");

    for (size_t i = 0; i < json_array_size(changes); i++) {
        json_t *change = json_array_get(changes, i);

        fmt_doc_put(&call->doc, change, "claim", claim_in(call, change));
    }
    for (size_t i = 0; i < answer->check_count && i < CHECKS_MAX; i++) {
        fmt_doc_add(&call->doc, checks,
                    json_of_check(call, &answer->checks[i]));
    }
    fmt_doc_put(&call->doc, call->out, "actions",
                present_rows_actions(&answer->rows, answer->counts));
    fmt_doc_put(&call->doc, call->out, "news", json_incref(changes));
    json_decref(news);
    return err;
}

enum assay_err web_desk_inbox(struct web_desk_call *call)
{
    struct present_inbox inbox = {.desk = web_desk_of(call)};
    struct answer answer = {
        .call = call,
        .rows = {.desk = inbox.desk, .doc = &call->doc},
        .is_listed = !json_is_true(json_object_get(call->in, "count_only"))};
    json_t *checks = web_desk_list(call, call->out, "checks");
    enum assay_err err = present_inbox_read(&inbox, call->desk->inboxes);

    if (err == ASSAY_OK && answer.is_listed) {
        answer.rows.messages = web_app_messages(
            json_string_value(json_object_get(call->in, "lang")));
        err = present_rows_begin(&answer.rows);
    }
    if (err == ASSAY_OK) {
        err = put_items(&answer, &inbox);
    }
    if (err == ASSAY_OK && answer.is_listed) {
        err = put_rest(&answer, checks);
    }
    free(answer.checks);
    free(inbox.items);
    return present_rows_end(&answer.rows, err);
}
