/* SPDX-License-Identifier: Apache-2.0 */
#include "rows.h"

#include "present/json/delivery.h"
#include "present/json/fields.h"
#include "present/readers/reports.h"
#include "steps.h"
#include "store/public/visibility.h"
#include "store/teams/partners.h"
#include "web/assets.h"
#include "web/desk/entries.h"
#include "web/desk/inbox_sources.h"
#include "web/desk/invitations.h"
#include "web/desk/notes.h"
#include "workflow/conditions.h"

#include <stdio.h>

struct listing {
    struct cli_inbox *inbox;
    struct store_visibility room;
    json_t *messages; /* The desk app's. */
    json_t *reports;
    json_t *joins;
};

/* What a row says besides its kind and claim. Each may be none. */
struct facts {
    struct assay_bytes by;
    enum assay_rating rating;
    struct assay_bytes words;
    json_t *owner; /* Of texts that neither the view nor the listing lends. */
};

/* NULL if the app has no such message. */
static const char *message(const struct listing *listing, const char *prefix,
                           const char *name)
{
    char key[96];

    (void)snprintf(key, sizeof(key), "%s.%s", prefix, name);
    return json_string_value(json_object_get(listing->messages, key));
}

/* NULL where the title or the steps say it all. */
static const char *detail_of(const struct listing *listing,
                             const struct web_inbox_item *item)
{
    static const char *const prefixes[WEB_INBOX_KIND_COUNT] = {
        [WEB_INBOX_FALLEN] = "inbox.fallen",
        [WEB_INBOX_CANCELLED] = "inbox.cancelled",
        [WEB_INBOX_LATE] = "late",
        [WEB_INBOX_IMPORT_WAITS] = "inbox.import-waits",
        [WEB_INBOX_REPORTED] = "inbox.reported",
        [WEB_INBOX_LENT] = "inbox.lent",
        [WEB_INBOX_UNDELIVERED] = "notices.failure"};

    if (item->kind == WEB_INBOX_STOPPED || item->kind == WEB_INBOX_WITHDRAWN ||
        item->kind == WEB_INBOX_SENDER ||
        item->kind == WEB_INBOX_QUOTE_DIFFERS) {
        return message(listing, "inbox.why", web_inbox_kind_name(item->kind));
    }
    if (item->kind == WEB_INBOX_STALE) {
        return item->cause != NULL ? "One of its sources is in doubt."
                                   : "The check that it rests on has changed.";
    }
    if (item->kind == WEB_INBOX_CONDITION) {
        const enum workflow_condition_kind kind =
            workflow_condition_by_name(assay_bytes_of(item->cause));

        return workflow_condition_words(kind)->problem;
    }
    return prefixes[item->kind] != NULL
               ? message(listing, prefixes[item->kind], item->cause)
               : NULL;
}

/* NULL if no object of the list has that text under the key. */
static const json_t *find_by(const json_t *list, const char *key,
                             struct assay_bytes text)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *object = json_array_get(list, i);

        if (assay_bytes_equal(fmt_doc_text(object, key), text)) {
            return object;
        }
    }
    return NULL;
}

static const json_t *find_join(const struct listing *listing,
                               const struct web_inbox_item *item)
{
    char key[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_KEY, item->subject.hash, key);
    return find_by(listing->joins, "key", assay_bytes_of(key));
}

static bool is_covered(struct listing *listing, const struct store_row *row)
{
    return store_visibility_withholds(&listing->room, &row->record,
                                      STORE_IS_COVERED) != 0;
}

static struct assay_bytes claim_text(struct listing *listing,
                                     const struct assay_id *claim)
{
    struct store_row row;

    if (store_view_by_id(listing->inbox->call.view, claim, &row) != ASSAY_OK ||
        is_covered(listing, &row)) {
        return ASSAY_BYTES_NONE;
    }
    return present_fields_gist(&row.record);
}

static struct facts facts_of_record(struct listing *listing,
                                    const struct assay_id *id)
{
    const struct web_desk_call *call = &listing->inbox->call;
    struct facts facts = {.owner = NULL};
    struct store_item item;
    struct store_row row;

    if (store_item_find(call->view, id, &row, &item) != ASSAY_OK) {
        return facts;
    }
    facts.by =
        web_desk_is_ours(call, &row.record) ? item.member_name : item.team_name;
    facts.rating = item.rating;
    if (row.record.payload.kind == ASSAY_KIND_NOTE) {
        facts.owner =
            web_note_value(call->view, &call->me.team, "remark", &row);
        facts.words = fmt_doc_text(facts.owner, "text");
    } else if ((row.record.payload.kind == ASSAY_KIND_CHALLENGE ||
                row.record.payload.kind == ASSAY_KIND_CAPTURE) &&
               !is_covered(listing, &row)) {
        facts.words = present_fields_gist(&row.record);
    }
    return facts;
}

/* The partner's claim stands below ours only if it differs. */
static struct facts facts_of_partner(struct listing *listing,
                                     const struct web_inbox_item *item)
{
    struct web_desk_call *call = &listing->inbox->call;
    struct facts facts = facts_of_record(listing, &item->other);
    struct web_wording wording;
    struct store_row row;

    if (facts.rating != 0 &&
        store_view_by_id(call->view, &item->other, &row) == ASSAY_OK &&
        web_entry_find_wording(call, &row, &wording)) {
        facts.words = claim_text(listing, &wording.current);
    }
    if (assay_bytes_equal(facts.words, claim_text(listing, &item->claim))) {
        facts.words = ASSAY_BYTES_NONE;
    }
    return facts;
}

/* The ledger may have no record of a desk that asks. */
static struct assay_bytes name_of_asker(const struct web_desk_call *call,
                                        const struct web_inbox_item *item)
{
    struct store_partner request = {.desk = call->me.team,
                                    .team = item->subject,
                                    .sort = strcmp(item->cause, "partner") == 0
                                                ? STORE_ASKS_PARTNER
                                                : STORE_ASKS_MEMBER};

    return store_partner_find(call->view, call->request->now_s, &request) ==
                   ASSAY_OK
               ? request.name
               : ASSAY_BYTES_NONE;
}

static struct facts facts_of(struct listing *listing,
                             const struct web_inbox_item *item)
{
    struct facts facts = {.owner = NULL};

    if (item->kind == WEB_INBOX_JOIN) {
        const struct assay_bytes text =
            fmt_doc_text(find_join(listing, item), "text");

        facts.owner = json_loadb((const char *)text.data, text.len, 0, NULL);
        facts.by = fmt_doc_text(facts.owner, "name");
    } else if (item->kind == WEB_INBOX_REPORT) {
        facts.words = fmt_doc_text(
            find_by(listing->reports, "id", assay_bytes_of(item->report)),
            "text");
    } else if (item->kind == WEB_INBOX_PARTNER) {
        facts.by = name_of_asker(&listing->inbox->call, item);
    } else if (item->kind == WEB_INBOX_REPORTED) {
        facts = facts_of_partner(listing, item);
    } else if (item->kind != WEB_INBOX_CONDITION &&
               item->kind != WEB_INBOX_IMPORT_WAITS) {
        facts = facts_of_record(listing, &item->subject);
    }
    if (item->kind == WEB_INBOX_SENDER) {
        facts.words = web_inbox_sender_words(&listing->inbox->call, item);
    }
    if (item->kind == WEB_INBOX_LENT &&
        !assay_id_equal(&item->subject, &item->claim)) {
        facts.words = claim_text(listing, &item->subject);
    }
    return facts;
}

static void put_checks(struct listing *listing,
                       const struct store_delivery *overdue, json_t *delivery)
{
    struct web_desk_call *call = &listing->inbox->call;
    json_t *list = web_desk_list(call, delivery, "checks");
    struct assay_id claims[STORE_TRACKED_MAX];
    const size_t count = store_delivery_checks(call->unmasked, overdue, claims);

    for (size_t i = 0; i < count; i++) {
        json_t *check = fmt_doc_object(&call->doc);

        fmt_doc_put_id(&call->doc, check, "claim", ASSAY_ID_CLAIM,
                       claims[i].hash);
        fmt_doc_put_text(&call->doc, check, "text",
                         claim_text(listing, &claims[i]));
        fmt_doc_add(&call->doc, list, check);
    }
}

static json_t *delivery_of(struct listing *listing,
                           const struct web_inbox_item *item)
{
    struct web_desk_call *call = &listing->inbox->call;
    struct store_delivery overdue;

    if (item->kind != WEB_INBOX_NOT_ARRIVED) {
        return json_null();
    }
    call->doc.has_failed |= web_inbox_find_overdue(call, &overdue) != ASSAY_OK;
    json_t *delivery = present_delivery_json(&call->doc, call->view, &overdue);

    if (json_is_object(delivery)) {
        put_checks(listing, &overdue, delivery);
    }
    store_delivery_clear(&overdue);
    return delivery;
}

static json_t *row_of(struct listing *listing,
                      const struct web_inbox_item *item)
{
    struct fmt_doc *doc = &listing->inbox->call.doc;
    const char *kind = web_inbox_kind_name(item->kind);
    const struct facts facts = facts_of(listing, item);
    json_t *row = fmt_doc_object(doc);

    fmt_doc_put_word(doc, row, "kind", kind);
    fmt_doc_put_word(doc, row, "row", item->key);
    fmt_doc_put_word(doc, row, "cause", item->cause);
    fmt_doc_put_word(doc, row, "title", message(listing, "inbox", kind));
    fmt_doc_put_word(doc, row, "detail", detail_of(listing, item));
    fmt_doc_put_id(doc, row, "claim", ASSAY_ID_CLAIM,
                   web_inbox_has_claim(item) ? item->claim.hash : NULL);
    fmt_doc_put_text(doc, row, "text",
                     item->hides_words ? ASSAY_BYTES_NONE
                                       : claim_text(listing, &item->claim));
    fmt_doc_put_text(doc, row, "author", facts.by);
    fmt_doc_put_word(doc, row, "rating",
                     facts.rating != 0 ? assay_rating_name(facts.rating)
                                       : NULL);
    fmt_doc_put_text(doc, row, "note", facts.words);
    fmt_doc_put(doc, row, "delivery", delivery_of(listing, item));
    fmt_doc_put(doc, row, "steps", cli_inbox_steps(listing->inbox, item));
    json_decref(facts.owner);
    return row;
}

static void put_rows(struct listing *listing, size_t limit, json_t *desk)
{
    struct cli_inbox *inbox = listing->inbox;
    struct fmt_doc *doc = &inbox->call.doc;
    json_t *rows = web_desk_list(&inbox->call, desk, "waiting");
    size_t counts[WEB_INBOX_KIND_COUNT] = {0};
    size_t total = 0;

    for (size_t i = 0; i < inbox->all.count; i++) {
        const struct web_inbox_item *item = &inbox->all.items[i];

        if (!cli_inbox_lists(inbox, item)) {
            continue;
        }
        total++;
        if (counts[item->kind]++ < limit) {
            fmt_doc_add(doc, rows, row_of(listing, item));
        }
    }
    fmt_doc_put_number(doc, desk, "waiting_count", total);
    fmt_doc_put_number(doc, desk, "colleagues_count", inbox->all.count - total);
}

enum assay_err cli_inbox_put_rows(struct cli_inbox *inbox, size_t limit,
                                  json_t *desk)
{
    struct web_desk_call *call = &inbox->call;
    const struct assay_bytes messages =
        web_asset_find("desk/messages/en.json")->bytes;
    struct listing listing = {
        .inbox = inbox,
        .room = {.ledger = inbox->room.ledger,
                 .view = call->unmasked,
                 .team = &call->me.team},
        .messages =
            json_loadb((const char *)messages.data, messages.len, 0, NULL),
        .reports = fmt_doc_list(&call->doc),
        .joins = fmt_doc_list(&call->doc)};
    enum assay_err err = present_reports_list(inbox->room.ledger,
                                              &call->me.team, listing.reports);

    if (err == ASSAY_OK) {
        err = web_invitations_list_requests(call, listing.joins);
    }
    if (err == ASSAY_OK) {
        put_rows(&listing, limit, desk);
        err = call->doc.has_failed || listing.messages == NULL
                  ? ASSAY_E_NOMEM
                  : listing.room.err;
    }
    json_decref(listing.messages);
    json_decref(listing.reports);
    json_decref(listing.joins);
    store_visibility_clear(&listing.room);
    return err;
}
