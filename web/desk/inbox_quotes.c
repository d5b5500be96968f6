/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The desk's published quotes that lack the markup of their saved page.
 *
 * Reading all pages takes long, so each record is looked at once. A memo has
 * the last such record, and those with a quote that differs or whose page was
 * not here. Each call goes on from there within a budget, and lists those of
 * the memo that readers get.
 */
#include "inbox_sources.h"

#include "../room/visit.h"
#include "protocol/reading/document.h"
#include "protocol/reading/reading.h"
#include "protocol/record/envelope.h"
#include "store/captures/page.h"
#include "store/captures/remote_marks.h"
#include "store/chain/wordings.h"
#include "store/fact_check/sources.h"
#include "store/lists.h"
#include "store/memo.h"
#include "store/public/visibility.h"
#include "system/array.h"

#include <stdio.h>

/* Of saved pages, for one call: a few seconds. */
#define READ_MAX ((uint64_t)256 << 20)

struct search {
    struct web_desk_call *call;
    struct assay_id
        last[2]; /* The last claim and source that were looked at. */
    struct assay_buffer pending; /* Ids of claims and sources. */
    uint64_t read_len;
    char memo_name[sizeof("quotes-") + ASSAY_ID_TEXT_MAX];
};

enum finding { IS_ALIKE, DIFFERS, IS_UNKNOWN };

static bool may_have_markup(struct assay_bytes media_type)
{
    const enum assay_format format = assay_format_of(media_type);

    return format == ASSAY_FORMAT_HTML || format == ASSAY_FORMAT_XHTML ||
           format == ASSAY_FORMAT_MIME;
}

static enum finding look_at_place(struct search *search,
                                  const struct assay_place *place)
{
    struct store_ledger *ledger = search->call->desk->ledger;
    struct assay_bytes words = ASSAY_BYTES_NONE;
    struct assay_capture capture;
    struct store_page page;
    struct store_row row;

    if (!place->has_capture ||
        (place->exact.len == 0 &&
         place->text_quote.rule != ASSAY_READING_RULE) ||
        store_view_by_id(search->call->unmasked, &place->capture, &row) !=
            ASSAY_OK ||
        row.record.body.data == NULL ||
        assay_capture_read(row.record.body, &capture, NULL) != ASSAY_OK ||
        !may_have_markup(capture.media_type)) {
        return IS_ALIKE;
    }
    const struct store_cache_slot slot =
        store_page_slot(ledger, "quote differs", &capture, place);
    struct assay_buffer answer = {0};
    const bool is_known = store_cache_get(&slot, &answer);

    assay_buffer_clear(&answer);
    if (is_known) {
        return DIFFERS;
    }
    if (!store_captures_has(ledger, capture.sha256) ||
        store_marks_have(ledger, capture.sha256) ||
        store_page_open(ledger, &capture, &page) != ASSAY_OK) {
        return IS_UNKNOWN;
    }
    search->read_len += capture.size;
    const enum assay_err err = store_page_find_difference(&page, place, &words);

    store_page_close(&page);
    if (err != ASSAY_OK) {
        return IS_UNKNOWN;
    }
    if (words.len > 0) {
        store_cache_put(&slot, assay_bytes_of("yes"));
    }
    return words.len > 0 ? DIFFERS : IS_ALIKE;
}

static enum finding look_at_record(struct search *search,
                                   const struct assay_record *record)
{
    enum finding finding = IS_ALIKE;
    struct assay_source source;
    struct assay_claim claim;

    if (record->body.data == NULL || record->payload.about_count == 0) {
        return IS_ALIKE;
    }
    if (record->payload.kind == ASSAY_KIND_SOURCE) {
        return assay_source_read(record->body, &source, NULL) == ASSAY_OK
                   ? look_at_place(search, &source.place)
                   : IS_ALIKE;
    }
    if (assay_claim_read(record->body, &claim, NULL) != ASSAY_OK) {
        return IS_ALIKE;
    }
    for (size_t i = 0; i < claim.place_count && finding != DIFFERS; i++) {
        const enum finding of_place = look_at_place(search, &claim.places[i]);

        finding = of_place != IS_ALIKE ? of_place : finding;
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

    while (search->read_len < READ_MAX &&
           (err = store_list_next(view, &query, &lsn, &row)) == ASSAY_OK) {
        *last = row.record.id;
        if (web_desk_is_ours(search->call, &row.record) &&
            look_at_record(search, &row.record) != IS_ALIKE) {
            SYSTEM_ARRAY_ADD(&search->pending, row.record.id);
        }
    }
    return assay_allow_not_found(err);
}

static void load(struct search *search, struct assay_buffer *stored)
{
    char team[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, search->call->me.team.hash, team);
    (void)snprintf(search->memo_name, sizeof(search->memo_name), "quotes-%s",
                   team);
    if (store_memo_load(search->call->desk->ledger, search->memo_name,
                        stored) &&
        stored->len >= sizeof(search->last) &&
        stored->len % ASSAY_ID_SIZE == 0) {
        const size_t len = stored->len - sizeof(search->last);

        assay_buffer_add(&search->pending,
                         (struct assay_bytes){stored->data, len});
        memcpy(search->last, stored->data + len, sizeof(search->last));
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

static bool shows(const struct store_chain *chain, const struct assay_id *id)
{
    struct store_source_walk walk = {.whole = chain};

    while (store_source_next(&walk)) {
        if (assay_id_equal(&walk.source->item.id, id)) {
            return store_item_is_live(&walk.source->item);
        }
    }
    return assay_id_equal(&chain->item.id, id) &&
           store_item_is_live(&chain->item);
}

static enum assay_err add_if_shown(struct web_visit *visit,
                                   const struct store_row *row,
                                   struct web_inbox *inbox)
{
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    struct web_inbox_item item = {.kind = WEB_INBOX_QUOTE_DIFFERS,
                                  .order = row->lsn,
                                  .subject = row->record.id,
                                  .is_quiet = true};
    struct store_chain *chain = NULL;
    enum assay_err err = store_wordings_public(
        visit->visibility->view, on != NULL ? on : &item.subject, &item.claim);

    if (err == ASSAY_OK) {
        err = web_visit_chain(visit, &item.claim,
                              &(struct store_chain_options){0}, &chain);
    }
    if (err == ASSAY_OK && shows(chain, &item.subject)) {
        err = web_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
    }
    store_chain_free(chain);
    return assay_allow_not_found(err);
}

/* Keeps the records pending that differ, or still may. */
static enum assay_err add_pending(struct search *search,
                                  struct web_inbox *inbox)
{
    struct assay_id *ids = system_array_items(&search->pending);
    struct web_visit visit;
    struct store_row row;
    size_t kept_count = 0;
    enum assay_err err = web_visit_begin_on(&visit, &search->call->own.room,
                                            search->call->unmasked);

    if (err != ASSAY_OK) {
        return err;
    }
    for (size_t i = 0;
         err == ASSAY_OK && i < search->pending.len / sizeof(*ids); i++) {
        const enum finding finding =
            store_view_by_id(search->call->unmasked, &ids[i], &row) == ASSAY_OK
                ? look_at_record(search, &row.record)
                : IS_ALIKE;

        if (finding != IS_ALIKE) {
            ids[kept_count++] = ids[i];
        }
        if (finding == DIFFERS) {
            err = add_if_shown(&visit, &row, inbox);
        }
    }
    search->pending.len = kept_count * sizeof(*ids);
    err = err == ASSAY_OK ? web_visit_err(&visit) : err;
    web_visit_end(&visit);
    return err;
}

enum assay_err web_inbox_add_quotes(struct web_desk_call *call,
                                    struct web_inbox *inbox)
{
    struct search search = {.call = call};
    struct assay_buffer stored = {0};

    load(&search, &stored);
    enum assay_err err =
        look_at_new(&search, ASSAY_KIND_CLAIM, &search.last[0]);

    if (err == ASSAY_OK) {
        err = look_at_new(&search, ASSAY_KIND_SOURCE, &search.last[1]);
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
