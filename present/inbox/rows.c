/* SPDX-License-Identifier: Apache-2.0 */
#include "rows.h"

#include "../desk/notes.h"
#include "../json/delivery.h"
#include "../json/fields.h"
#include "../readers/reports.h"
#include "sources.h"
#include "store/teams/partners.h"
#include "workflow/conditions.h"
#include "workflow/partners/joining.h"
#include "workflow/website/revisit.h"

#include <stdio.h>

/* What a row says besides its kind and claim. Each may be none. */
struct facts {
    struct assay_bytes by;
    enum assay_rating rating;
    struct assay_bytes words;
    json_t *owner; /* Of texts that neither the view nor the rows lend. */
};

/* NULL if no object of the list has that text under the key. */
static json_t *find_by(const json_t *list, const char *key,
                       struct assay_bytes text)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        json_t *object = json_array_get(list, i);

        if (assay_bytes_equal(fmt_doc_text(object, key), text)) {
            return object;
        }
    }
    return nullptr;
}

static bool is_covered(struct present_rows *rows, const struct store_row *row)
{
    return store_visibility_withholds(&rows->room, &row->record,
                                      STORE_IS_COVERED) != 0;
}

static struct facts facts_of_record(struct present_rows *rows,
                                    const struct assay_id *id)
{
    const struct present_desk *desk = rows->desk;
    struct facts facts = {};
    struct store_item item;
    struct store_row row;

    if (id == nullptr ||
        store_item_find(desk->view, id, &row, &item) != ASSAY_OK) {
        return facts;
    }
    const uint64_t kind = row.record.payload.kind;
    const bool is_ours = present_desk_has_signed(desk, &row.record);

    facts.rating = item.rating;
    if (kind == ASSAY_KIND_NOTE) {
        facts.owner =
            present_note_value(desk->view, &desk->team, "remark", &row);
        facts.words = fmt_doc_text(facts.owner, "text");
    } else if ((kind == ASSAY_KIND_CHALLENGE || kind == ASSAY_KIND_CAPTURE ||
                kind == ASSAY_KIND_PAGE_NOTICE) &&
               !is_covered(rows, &row)) {
        facts.words = present_fields_gist(&row.record);
    }
    /* Whoever has blacked out a verdict has not written it. */
    if (kind == ASSAY_KIND_VERDICT && store_item_has_origin(&item)) {
        const struct assay_id origin = item.publication.origin;

        if (store_item_find(desk->view, &origin, &row, &item) != ASSAY_OK) {
            return facts;
        }
    }
    facts.by = is_ours ? item.member_name : item.team_name;
    return facts;
}

/* The claim that a record is about, if its words differ from the row's. */
static struct assay_bytes other_words(struct present_rows *rows,
                                      const struct present_inbox_item *item)
{
    struct present_wording wording;
    struct store_row row;

    if (store_view_by_id(rows->desk->view, present_row_speaker(item), &row) !=
            ASSAY_OK ||
        !present_desk_find_wording(rows->desk, &row, &wording)) {
        return ASSAY_BYTES_NONE;
    }
    const struct assay_bytes words =
        present_rows_claim_text(rows, &wording.current);

    return assay_bytes_equal(words, present_rows_claim_text(rows, &item->claim))
               ? ASSAY_BYTES_NONE
               : words;
}

/* The ledger may have no record of a desk that asks. */
static struct assay_bytes name_of_asker(const struct present_desk *desk,
                                        const struct present_inbox_item *item)
{
    struct store_partner request = {.desk = desk->team,
                                    .team = item->subject,
                                    .sort = strcmp(item->cause, "partner") == 0
                                                ? STORE_ASKS_PARTNER
                                                : STORE_ASKS_MEMBER};

    return store_partner_find(desk->view, desk->now_s, &request) == ASSAY_OK
               ? request.name
               : ASSAY_BYTES_NONE;
}

static struct facts facts_of(struct present_rows *rows,
                             const struct present_inbox_item *item)
{
    struct facts facts = facts_of_record(rows, present_row_speaker(item));
    char key[ASSAY_ID_TEXT_MAX];

    if (item->kind == PRESENT_INBOX_JOIN) {
        assay_id_format(ASSAY_ID_KEY, item->subject.hash, key);
        const struct assay_bytes text = fmt_doc_text(
            find_by(rows->joins, "key", assay_bytes_of(key)), "text");

        facts.owner = json_loadb((const char *)text.data, text.len, 0, nullptr);
        facts.by = fmt_doc_text(facts.owner, "name");
    } else if (item->kind == PRESENT_INBOX_REPORT) {
        facts.words = fmt_doc_text(present_rows_report(rows, item), "text");
    } else if (item->kind == PRESENT_INBOX_PARTNER) {
        facts.by = name_of_asker(rows->desk, item);
    } else if (item->kind == PRESENT_INBOX_SENDER) {
        facts.words = present_inbox_sender_words(rows->desk, item);
    } else if (item->kind == PRESENT_INBOX_REVISITED) {
        facts.words = website_source_address(rows->desk->view, &item->subject);
    } else if (item->kind == PRESENT_INBOX_REPORTED) {
        facts.words = other_words(rows, item);
    } else if (item->kind == PRESENT_INBOX_LENT &&
               !assay_id_equal(&item->subject, &item->claim)) {
        facts.words = present_rows_claim_text(rows, &item->subject);
    }
    return facts;
}

static void put_claim(struct present_rows *rows, json_t *object,
                      const struct assay_id *claim, bool hides_words)
{
    fmt_doc_put_id(rows->doc, object, "claim", ASSAY_ID_CLAIM,
                   claim != nullptr ? claim->hash : nullptr);
    fmt_doc_put_text(rows->doc, object, "text",
                     claim == nullptr || hides_words
                         ? ASSAY_BYTES_NONE
                         : present_rows_claim_text(rows, claim));
}

/* Another desk's rating stands only beside the words that it was given for. */
static void put_rated_text(struct present_rows *rows, json_t *object,
                           const struct assay_id *verdict)
{
    struct store_row row;

    if (store_view_by_id(rows->desk->view, verdict, &row) == ASSAY_OK) {
        const struct assay_bytes text = present_rows_claim_text(
            rows, assay_record_about(&row.record, ASSAY_REL_ON));

        if (text.len > 0) {
            fmt_doc_put_text(rows->doc, object, "text", text);
        }
    }
}

static json_t *delivery_of(struct present_rows *rows)
{
    struct assay_id claims[STORE_TRACKED_MAX];
    struct store_delivery overdue;

    rows->doc->has_failed |=
        present_inbox_find_overdue(rows->desk, &overdue) != ASSAY_OK;
    json_t *delivery =
        present_delivery_json(rows->doc, rows->desk->view, &overdue);

    if (json_is_object(delivery)) {
        const size_t count =
            store_delivery_checks(rows->desk->unmasked, &overdue, claims);
        json_t *checks = fmt_doc_list(rows->doc);

        for (size_t i = 0; i < count; i++) {
            json_t *check = fmt_doc_object(rows->doc);

            put_claim(rows, check, &claims[i], false);
            fmt_doc_add(rows->doc, checks, check);
        }
        fmt_doc_put(rows->doc, delivery, "checks", checks);
    }
    store_delivery_clear(&overdue);
    return delivery;
}

/* Only some conditions are explained for editors. Whoever has a terminal gets
 * the operator's words for the others. */
static const char *detail_for(const struct present_rows *rows,
                              const struct present_inbox_item *item,
                              const struct present_taker *taker)
{
    const char *detail = present_row_detail(rows->messages, item);

    if (detail != nullptr || item->kind != PRESENT_INBOX_CONDITION) {
        return detail;
    }
    return taker->is_in_app
               ? present_message(rows->messages, "condition.", "other")
               : workflow_condition_words(
                     workflow_condition_by_name(assay_bytes_of(item->cause)))
                     ->problem;
}

struct revisited {
    struct present_rows *rows;
    const char *cause;
    json_t *row;
};

static void put_finding(void *context, const struct website_finding *finding)
{
    const struct revisited *it = context;

    if (strcmp(website_change_name(finding->change), it->cause) == 0) {
        fmt_doc_put_text(it->rows->doc, it->row, "was",
                         website_finding_was(it->rows->desk->view, finding));
        fmt_doc_put_text(it->rows->doc, it->row, "now", finding->now);
    }
}

enum assay_err present_rows_begin(struct present_rows *rows)
{
    const struct present_desk *desk = rows->desk;

    rows->room = (struct store_visibility){
        .ledger = desk->ledger, .view = desk->unmasked, .team = &desk->team};
    rows->reports = fmt_doc_list(rows->doc);
    rows->joins = fmt_doc_list(rows->doc);
    if (rows->messages == nullptr || rows->doc->has_failed) {
        return ASSAY_E_NOMEM;
    }
    const enum assay_err err =
        present_reports_list(desk->ledger, &desk->team, rows->reports);

    return err == ASSAY_OK ? partners_join_list(desk->view, desk->now_s,
                                                &desk->team, rows->joins)
                           : err;
}

enum assay_err present_rows_end(struct present_rows *rows, enum assay_err err)
{
    err = err == ASSAY_OK ? rows->room.err : err;
    json_decref(rows->reports);
    json_decref(rows->joins);
    store_visibility_clear(&rows->room);
    return err;
}

json_t *present_row(struct present_rows *rows,
                    const struct present_inbox_item *item,
                    const struct present_taker *taker)
{
    struct fmt_doc *doc = rows->doc;
    const char *kind = present_inbox_kind_name(item->kind);
    const struct facts facts = facts_of(rows, item);
    json_t *row = fmt_doc_object(doc);

    fmt_doc_put_word(doc, row, "action",
                     present_action_name(present_inbox_action(item)));
    fmt_doc_put_word(doc, row, "kind", kind);
    fmt_doc_put_word(doc, row, "row", item->key);
    fmt_doc_put_word(doc, row, "cause", item->cause);
    fmt_doc_put_word(doc, row, "title",
                     present_message(rows->messages, "inbox.", kind));
    fmt_doc_put_word(doc, row, "detail", detail_for(rows, item, taker));
    put_claim(rows, row, present_inbox_has_claim(item) ? &item->claim : nullptr,
              item->hides_words);
    if (item->kind == PRESENT_INBOX_CONTRADICTION) {
        put_rated_text(rows, row, &item->subject);
    } else if (!present_inbox_has_claim(item)) {
        fmt_doc_put_text(doc, row, "text",
                         present_inbox_noticed_url(rows->desk, item));
    }
    fmt_doc_put_text(doc, row, "author", facts.by);
    fmt_doc_put_word(doc, row, "rating",
                     facts.rating != 0 ? assay_rating_name(facts.rating)
                                       : nullptr);
    fmt_doc_put_text(doc, row, "note", facts.words);
    fmt_doc_put(doc, row, "was", json_null());
    fmt_doc_put(doc, row, "now", json_null());
    if (item->kind == PRESENT_INBOX_REVISITED) {
        (void)!website_each_finding(
            rows->desk->ledger, &rows->desk->team, &item->subject, put_finding,
            &(struct revisited){rows, item->cause, row});
    }
    fmt_doc_put(doc, row, "delivery",
                item->kind == PRESENT_INBOX_NOT_ARRIVED ? delivery_of(rows)
                                                        : json_null());
    fmt_doc_put(doc, row, "steps",
                present_inbox_steps(doc, rows->desk, item, taker));
    json_decref(facts.owner);
    return row;
}

json_t *present_rows_actions(struct present_rows *rows,
                             const size_t counts[PRESENT_ACTION_COUNT])
{
    json_t *list = fmt_doc_list(rows->doc);

    for (enum present_action action = 0; action < PRESENT_ACTION_COUNT;
         action++) {
        if (counts[action] == 0) {
            continue;
        }
        const char *name = present_action_name(action);
        json_t *heading = fmt_doc_object(rows->doc);

        fmt_doc_put_word(rows->doc, heading, "action", name);
        fmt_doc_put_word(
            rows->doc, heading, "title",
            present_message(rows->messages, "inbox.action.", name));
        fmt_doc_put_number(rows->doc, heading, "count", counts[action]);
        fmt_doc_add(rows->doc, list, heading);
    }
    return list;
}

json_t *present_rows_report(const struct present_rows *rows,
                            const struct present_inbox_item *item)
{
    return find_by(rows->reports, "id", assay_bytes_of(item->report));
}

struct assay_bytes present_rows_claim_text(struct present_rows *rows,
                                           const struct assay_id *claim)
{
    struct store_row row;

    if (store_view_by_id(rows->desk->view, claim, &row) != ASSAY_OK ||
        is_covered(rows, &row)) {
        return ASSAY_BYTES_NONE;
    }
    return present_fields_gist(&row.record);
}

const struct assay_id *
present_row_speaker(const struct present_inbox_item *item)
{
    if (item->kind == PRESENT_INBOX_CONDITION ||
        item->kind == PRESENT_INBOX_IMPORT_WAITS) {
        return nullptr;
    }
    return item->kind == PRESENT_INBOX_REPORTED ? &item->other : &item->subject;
}

const char *present_message(const json_t *messages, const char *prefix,
                            const char *name)
{
    char key[96];

    (void)snprintf(key, sizeof(key), "%s%s", prefix, name);
    return json_string_value(json_object_get(messages, key));
}

const char *present_row_detail(const json_t *messages,
                               const struct present_inbox_item *item)
{
    const char *key = present_inbox_explanation(item->kind);

    if (item->kind == PRESENT_INBOX_STALE && item->cause == nullptr) {
        key = "check.stale";
    }
    if (item->cause != nullptr && (item->kind == PRESENT_INBOX_PUBLISH ||
                                   item->kind == PRESENT_INBOX_APPROVAL)) {
        key = "inbox.notice-waits.";
    }
    if (key == nullptr) {
        return nullptr;
    }
    const bool takes_cause =
        key[strlen(key) - 1] == '.' && item->cause != nullptr;

    return present_message(messages, key, takes_cause ? item->cause : "");
}
