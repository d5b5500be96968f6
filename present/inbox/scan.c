/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The desk's published records with an address that identifies its sender, or
 * with a quote that its source shows differently.
 *
 * Finding them takes long, so each record is looked at once. A memo has the
 * last such record, and those that have the fault or still may. Each call goes
 * on from there within a budget. An inbox then lists those of the memo that
 * readers get.
 */
#include "scan.h"

#include "../readers/visit.h"
#include "protocol/record/envelope.h"
#include "sources.h"
#include "store/chain/wordings.h"
#include "store/lists.h"
#include "store/memo.h"
#include "store/public/visibility.h"
#include "store/teams/own_teams_cache.h"
#include "system/array.h"
#include "workflow/blackout/body.h"
#include "workflow/blackout/senders.h"
#include "workflow/capture/difference.h"
#include "workflow/capture/sender.h"

#include <inttypes.h>
#include <stdio.h>

/* Of saved pages, for one call: a few seconds. */
#define READ_MAX ((uint64_t)256 << 20)

/* Ahead of time, steps are short: an erasure waits for their views. */
constexpr uint64_t STEP_READ_MAX = 8 << 20;
constexpr uint64_t STEP_RECORDS_MAX = 20000;

#define KIND_COUNT 3

static const enum assay_kind kinds[KIND_COUNT] = {
    ASSAY_KIND_CLAIM, ASSAY_KIND_SOURCE, ASSAY_KIND_VERDICT};

enum finding { IS_FINE, HAS_FAULT, IS_UNKNOWN_YET };

struct search {
    const struct present_desk *desk;
    struct present_inbox *inbox; /* NULL ahead of time. */
    enum present_inbox_kind kind;
    uint64_t record_count;
    char name[sizeof("senders2-12345678")];
    struct store_quote_search quotes;
    struct assay_id last[KIND_COUNT]; /* Of each kind, that was looked at. */
    struct assay_buffer pending;      /* Ids. */
    char memo_name[sizeof("senders2-12345678-") + ASSAY_ID_TEXT_MAX];
};

struct look {
    struct store_ledger *ledger;
    struct assay_bytes words; /* The first that have to be blacked out. */
};

static void look_at_text(void *context, struct assay_bytes *text,
                         enum fmt_option_form form)
{
    struct look *look = context;

    if (look->words.len == 0) {
        look->words = blackout_senders_find(look->ledger, *text, form, false);
    }
}

static void look_at_capture(struct look *look, struct store_view *view,
                            const struct assay_place *place)
{
    struct assay_capture capture;
    struct store_row row;

    if (place->has_capture &&
        store_view_by_id(view, &place->capture, &row) == ASSAY_OK &&
        row.record.body.data != nullptr &&
        assay_capture_read(row.record.body, &capture, nullptr) == ASSAY_OK) {
        look_at_text(look, &capture.url, FMT_TEXT_URL);
    }
}

static enum finding look_for_sender(struct search *search,
                                    const struct assay_place *place)
{
    struct look look = {.ledger = search->desk->ledger};

    look_at_capture(&look, search->desk->unmasked, place);
    return look.words.len > 0 ? HAS_FAULT : IS_FINE;
}

static bool has_sender(struct search *search, const struct assay_record *record)
{
    struct look look = {.ledger = search->desk->ledger};
    struct blackout_body body;

    if (blackout_body_read(record, &body)) {
        blackout_body_each(&body, look_at_text, &look);
    }
    return look.words.len > 0;
}

static enum finding look_at_quote(struct search *search,
                                  const struct assay_place *place)
{
    struct store_quote_difference difference = {};
    const enum assay_err err =
        capture_difference_find(&search->quotes, place, &difference);
    const bool differs = difference.flaw != STORE_FLAW_NONE;

    assay_buffer_clear(&difference.words);
    if (err != ASSAY_OK) {
        return IS_UNKNOWN_YET;
    }
    return differs ? HAS_FAULT : IS_FINE;
}

static bool is_awaited(const struct store_row *row)
{
    return row->record.body.data == nullptr && !row->is_erased;
}

static enum finding look_at_place(struct search *search,
                                  const struct assay_place *place)
{
    struct store_row capture;

    if (place->has_capture &&
        (store_view_by_id(search->desk->unmasked, &place->capture, &capture) !=
             ASSAY_OK ||
         is_awaited(&capture))) {
        return IS_UNKNOWN_YET;
    }
    return search->kind == PRESENT_INBOX_SENDER ? look_for_sender(search, place)
                                                : look_at_quote(search, place);
}

static enum finding look_at_record(struct search *search,
                                   const struct store_row *row)
{
    const struct assay_record *record = &row->record;
    enum finding finding = IS_FINE;
    struct assay_source source;
    struct assay_claim claim;

    if (record->body.data == nullptr) {
        return is_awaited(row) ? IS_UNKNOWN_YET : IS_FINE;
    }
    if (search->kind == PRESENT_INBOX_SENDER && has_sender(search, record)) {
        return HAS_FAULT;
    }
    if (record->payload.kind == ASSAY_KIND_VERDICT) {
        return IS_FINE;
    }
    if (record->payload.kind == ASSAY_KIND_SOURCE) {
        return assay_source_read(record->body, &source, nullptr) == ASSAY_OK
                   ? look_at_place(search, &source.place)
                   : IS_FINE;
    }
    if (assay_claim_read(record->body, &claim, nullptr) != ASSAY_OK) {
        return IS_FINE;
    }
    for (size_t i = 0; i < claim.place_count && finding != HAS_FAULT; i++) {
        const enum finding of_place = look_at_place(search, &claim.places[i]);

        finding = of_place != IS_FINE ? of_place : finding;
    }
    return finding;
}

static bool is_spent(const struct search *search)
{
    const struct store_quote_search *quotes = &search->quotes;

    if (search->inbox != nullptr) {
        return quotes->read_len >= READ_MAX;
    }
    return quotes->read_len >= STEP_READ_MAX ||
           search->record_count >= STEP_RECORDS_MAX ||
           (quotes->began_s != 0 && time(nullptr) > quotes->began_s);
}

/* A restored ledger may lack the last record, and then begins anew. */
static enum assay_err look_at_new(struct search *search, enum assay_kind kind,
                                  struct assay_id *last)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = kind};
    struct store_view *view = search->desk->unmasked;
    struct store_row row;
    uint64_t lsn = store_view_by_id(view, last, &row) == ASSAY_OK ? row.lsn : 0;
    enum assay_err err = ASSAY_OK;

    while (!is_spent(search) &&
           (err = store_list_next(view, &query, &lsn, &row)) == ASSAY_OK) {
        *last = row.record.id;
        search->record_count++;
        if (present_desk_has_signed(search->desk, &row.record) &&
            look_at_record(search, &row) != IS_FINE) {
            SYSTEM_ARRAY_ADD(&search->pending, row.record.id);
        }
    }
    return assay_allow_not_found(err);
}

static void load(struct search *search, struct assay_buffer *stored)
{
    const size_t last_len = sizeof(search->last);
    char team[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, search->desk->team.hash, team);
    (void)snprintf(search->memo_name, sizeof(search->memo_name), "%s-%s",
                   search->name, team);
    if (store_memo_load(search->desk->ledger, search->memo_name, stored) &&
        stored->len >= last_len && stored->len % ASSAY_ID_SIZE == 0) {
        const size_t len = stored->len - last_len;

        assay_buffer_add(&search->pending,
                         (struct assay_bytes){stored->data, len});
        memcpy(search->last, stored->data + len, last_len);
    }
}

/* The place comes last, so that a memo that is cut short has none that holds.
 * Returns whether the disk has a new memo now. */
static bool save(struct search *search, const struct assay_buffer *stored)
{
    struct store_ledger *ledger = search->desk->ledger;
    struct assay_buffer memo = {0};
    struct assay_buffer saved = {0};

    assay_buffer_add(&memo, assay_buffer_bytes(&search->pending));
    assay_buffer_add(&memo, (struct assay_bytes){(const uint8_t *)search->last,
                                                 sizeof(search->last)});
    const struct assay_bytes content = assay_buffer_bytes(&memo);
    bool is_new = !memo.has_failed &&
                  !assay_bytes_equal(content, assay_buffer_bytes(stored));

    if (is_new) {
        store_memo_replace(ledger, search->memo_name, content);
        is_new = store_memo_load(ledger, search->memo_name, &saved) &&
                 assay_bytes_equal(content, assay_buffer_bytes(&saved));
    }
    assay_buffer_clear(&saved);
    assay_buffer_clear(&memo);
    return is_new;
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
                                   enum present_inbox_kind kind,
                                   struct present_inbox *inbox)
{
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    struct present_inbox_item item = {.kind = kind,
                                      .order = row->lsn,
                                      .subject = row->record.id,
                                      .is_quiet = true};
    struct store_check *check = nullptr;
    enum assay_err err =
        store_wordings_public(visit->visibility->view,
                              on != nullptr ? on : &item.subject, &item.claim);

    if (err == ASSAY_OK) {
        err = present_visit_check(visit, &item.claim,
                                  &(struct store_check_options){0}, &check);
    }
    if (err == ASSAY_OK && shows(check, &item.subject)) {
        present_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
    }
    store_check_free(check);
    return assay_allow_not_found(err);
}

/* Keeps the records pending that have the fault, or still may. */
static enum assay_err look_at_pending(struct search *search)
{
    struct assay_id *ids = system_array_items(&search->pending);
    const struct present_room room = {.ledger = search->desk->ledger,
                                      .team = &search->desk->team};
    struct present_visit visit;
    struct store_row row;
    size_t kept_count = 0;
    enum assay_err err =
        present_visit_begin_on(&visit, &room, search->desk->unmasked);

    if (err != ASSAY_OK) {
        return err;
    }
    for (size_t i = 0;
         err == ASSAY_OK && i < search->pending.len / sizeof(*ids); i++) {
        enum finding finding = IS_UNKNOWN_YET;

        if (store_view_by_id(search->desk->unmasked, &ids[i], &row) !=
            ASSAY_OK) {
            finding = IS_FINE;
        } else if (search->inbox != nullptr || !is_spent(search)) {
            finding = look_at_record(search, &row);
        }
        if (finding != IS_FINE) {
            ids[kept_count++] = ids[i];
        }
        if (finding == HAS_FAULT && search->inbox != nullptr) {
            err = add_if_shown(&visit, &row, search->kind, search->inbox);
        }
    }
    search->pending.len = kept_count * sizeof(*ids);
    err = err == ASSAY_OK ? present_visit_err(&visit) : err;
    present_visit_end(&visit);
    return err;
}

/* Any record may have a short link that has just become known, so the scan for
 * senders then begins anew. */
static struct search search_for(const struct present_desk *desk,
                                enum present_inbox_kind kind)
{
    struct search search = {.desk = desk,
                            .kind = kind,
                            .name = "quotes",
                            .quotes.view = desk->unmasked};

    if (kind == PRESENT_INBOX_SENDER) {
        (void)snprintf(search.name, sizeof(search.name), "senders2-%08" PRIx32,
                       capture_short_links_version(desk->ledger));
    }
    return search;
}

/* Sets *has_more if it has got further, but not to the end. */
static enum assay_err scan(const struct present_desk *desk,
                           enum present_inbox_kind kind,
                           struct present_inbox *inbox, bool *has_more)
{
    struct search search = search_for(desk, kind);
    struct assay_buffer stored = {0};
    enum assay_err err = ASSAY_OK;

    search.inbox = inbox;
    load(&search, &stored);
    for (size_t i = 0; err == ASSAY_OK && i < KIND_COUNT; i++) {
        err = look_at_new(&search, kinds[i], &search.last[i]);
    }
    (void)system_array_unique(&search.pending, ASSAY_ID_SIZE,
                              assay_envelope_compare_ids);
    if (err == ASSAY_OK && search.pending.len > 0) {
        err = look_at_pending(&search);
    }
    if (err == ASSAY_OK && !search.pending.has_failed) {
        *has_more |= save(&search, &stored) && is_spent(&search);
    }
    assay_buffer_clear(&search.pending);
    assay_buffer_clear(&stored);
    return err;
}

bool present_inbox_scan(struct store_ledger *ledger)
{
    struct present_desk desk = {.ledger = ledger};
    struct store_teams own = {};
    bool has_more = false;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &desk.unmasked);

    if (err == ASSAY_OK) {
        err = store_own_teams_cached(ledger, desk.unmasked, &own);
    }
    for (size_t i = 0; err == ASSAY_OK && !has_more && i < own.count; i++) {
        desk.team = own.ids[i];
        err = scan(&desk, PRESENT_INBOX_SENDER, nullptr, &has_more);
        if (err == ASSAY_OK) {
            err = scan(&desk, PRESENT_INBOX_QUOTE_DIFFERS, nullptr, &has_more);
        }
    }
    store_teams_clear(&own);
    store_view_end(desk.unmasked);
    return has_more;
}

enum assay_err present_inbox_add_senders(struct present_inbox *inbox)
{
    return scan(inbox->desk, PRESENT_INBOX_SENDER, inbox, &(bool){});
}

enum assay_err present_inbox_add_quotes(struct present_inbox *inbox)
{
    return scan(inbox->desk, PRESENT_INBOX_QUOTE_DIFFERS, inbox, &(bool){});
}

struct assay_bytes
present_inbox_sender_words(const struct present_desk *desk,
                           const struct present_inbox_item *item)
{
    struct look look = {.ledger = desk->ledger};
    const struct assay_place *place = nullptr;
    struct blackout_body body;
    struct store_row row;

    if (item->kind != PRESENT_INBOX_SENDER ||
        store_view_by_id(desk->view, &item->subject, &row) != ASSAY_OK ||
        row.record.body.data == nullptr ||
        !blackout_body_read(&row.record, &body)) {
        return ASSAY_BYTES_NONE;
    }
    /* The code in a saved copy's address takes the short link along. */
    for (size_t i = 0; (place = blackout_body_place(&body, i)) != nullptr;
         i++) {
        look_at_capture(&look, desk->view, place);
    }
    blackout_body_each(&body, look_at_text, &look);
    return look.words;
}
