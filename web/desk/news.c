/* SPDX-License-Identifier: Apache-2.0 */
#include "news.h"

#include "entries.h"
#include "protocol/rules/holding.h"
#include "search/query/unsettled.h"
#include "store/fact_check/history.h"
#include "store/refs.h"
#include "system/array.h"

/* Entries of each of the two groups. */
#define GROUP_MAX 50

/* Verdicts on one claim. */
#define PAGE_MAX 4096

/* The latest arrivals, the latest first. */
struct group {
    struct web_news items[GROUP_MAX + 1];
    size_t count;
};

struct news {
    struct web_desk_call *call;
    web_news_fn visit;
    void *context;
    enum assay_err err;
};

struct groups {
    struct group contradictions;
    struct group others;
};

static enum assay_err add_item(void *context, const struct web_news *item)
{
    struct groups *groups = context;
    struct group *group =
        item->contradicts ? &groups->contradictions : &groups->others;
    size_t at = group->count;

    for (; at > 0 && group->items[at - 1].arrived_lsn < item->arrived_lsn;
         at--) {
        group->items[at] = group->items[at - 1];
    }
    group->items[at] = *item;
    group->count += group->count < GROUP_MAX;
    return ASSAY_OK;
}

static void find_arrival(struct store_view *view, const struct store_row *row,
                         struct web_news *item)
{
    struct assay_validity *validity = NULL;
    struct assay_id publish;
    struct store_row later;

    if (assay_holding_is_marked(&row->record) &&
        store_view_validity(view, &validity) == ASSAY_OK &&
        assay_holding_release(store_view_logs(view), validity, &row->record,
                              &publish) == ASSAY_OK &&
        store_view_by_id(view, &publish, &later) == ASSAY_OK &&
        later.lsn > row->lsn) {
        row = &later;
    }
    item->arrived_lsn = row->lsn;
    item->arrived_s = row->received_s;
}

/* Spares the walk of a chain for most of a partner's claims. */
static bool may_concern_us(const struct web_desk_call *call,
                           const struct assay_id *claim)
{
    struct store_row row;
    uint64_t lsn = 0;

    if (store_view_by_id(call->unmasked, claim, &row) != ASSAY_OK ||
        row.record.payload.kind != ASSAY_KIND_CLAIM) {
        return false;
    }
    bool may = web_desk_is_ours(call, &row.record);

    while (!may && store_refs_next(call->unmasked, claim, ASSAY_KIND_VERDICT,
                                   &lsn, &row) == ASSAY_OK) {
        may = web_desk_is_ours(call, &row.record);
    }
    lsn = 0;
    return may || store_refs_next(call->unmasked, claim, ASSAY_KIND_LINK, &lsn,
                                  &row) == ASSAY_OK;
}

static bool differ(enum assay_rating ours, enum assay_rating theirs)
{
    return ours != theirs &&
           (assay_rating_side(ours) == 0 ||
            assay_rating_side(ours) != assay_rating_side(theirs));
}

/* What a chain says of another team's verdict and of the desk. */
struct reading {
    const struct store_verdict *theirs;
    const struct store_verdict *ours;
    const struct store_statement *claim;
};

static void find_ours(const struct web_desk_call *call,
                      const struct store_statement *claim,
                      struct reading *reading)
{
    if (reading->claim == NULL && !claim->is_replaced &&
        !claim->item->is_retracted &&
        web_desk_is_ours(call, &claim->item->row->record)) {
        reading->claim = claim;
    }
    for (size_t i = 0; i < claim->verdict_count; i++) {
        const struct store_verdict *one = &claim->verdicts[i];

        if (one->counts && web_desk_is_ours(call, &one->item.row->record)) {
            reading->ours = one;
            reading->claim = claim;
        }
    }
}

static void add_reading(struct news *news, const struct store_row *unmoved,
                        const struct reading *reading)
{
    const struct store_verdict *ours = reading->ours;
    struct web_news item = {.verdict = reading->theirs->item.id,
                            .unmoved = unmoved->record.id,
                            .claim = reading->claim->item->id,
                            .has_own = ours != NULL};

    if (ours != NULL) {
        item.own = ours->item.id;
        item.contradicts =
            differ(ours->item.rating, reading->theirs->item.rating);
    }
    find_arrival(news->call->view, unmoved, &item);
    if (news->err == ASSAY_OK) {
        news->err = news->visit(news->context, &item);
    }
}

/* Adds other teams' verdicts on one claim of a chain. */
static void add_theirs(struct news *news, const struct assay_id *id,
                       const struct store_statement *claim,
                       struct reading reading)
{
    for (size_t i = 0; i < claim->verdict_count; i++) {
        const struct store_row *row = claim->verdicts[i].item.row;
        const struct assay_id *on =
            assay_record_about(&row->record, ASSAY_REL_ON);

        reading.theirs = &claim->verdicts[i];
        if (reading.theirs->counts && row->record.body.data != NULL &&
            on != NULL && assay_id_equal(on, id) &&
            !web_desk_is_ours(news->call, &row->record)) {
            add_reading(news, reading.theirs->unmoved->item.row, &reading);
        }
    }
}

static bool has_verdict_of_others(const struct web_desk_call *call,
                                  const struct assay_id *claim)
{
    struct store_row row;
    uint64_t lsn = 0;
    bool has_one = false;

    while (!has_one && store_refs_next(call->view, claim, ASSAY_KIND_VERDICT,
                                       &lsn, &row) == ASSAY_OK) {
        has_one = !web_desk_is_ours(call, &row.record);
    }
    return has_one;
}

static enum assay_err look_at(struct news *news, const struct assay_id *claim)
{
    struct web_desk_call *call = news->call;
    const struct store_check_options options = {.page_max = PAGE_MAX,
                                                .is_for_list = true};
    const struct store_viewer members = web_entries_viewer(call);
    struct reading reading = {NULL, NULL, NULL};
    struct store_check *check = NULL;

    if (!has_verdict_of_others(call, claim) || !may_concern_us(call, claim)) {
        return ASSAY_OK;
    }
    enum assay_err err = store_check_read(&members, claim, &options, &check);

    for (size_t i = 0; err == ASSAY_OK && i < check->statement_count; i++) {
        find_ours(call, &check->statements[i], &reading);
    }
    for (size_t i = 0; reading.claim != NULL && i < check->statement_count;
         i++) {
        add_theirs(news, claim, &check->statements[i], reading);
    }
    store_check_free(check);
    return err;
}

static void put_group(struct web_desk_call *call, json_t *list,
                      const struct group *group)
{
    struct fmt_doc *doc = &call->doc;

    for (size_t i = 0; i < group->count; i++) {
        const struct web_news *item = &group->items[i];
        json_t *object = fmt_doc_object(doc);

        fmt_doc_put(doc, object, "claim", web_entry_of(call, &item->claim));
        fmt_doc_put(doc, object, "theirs", web_entry_of(call, &item->verdict));
        fmt_doc_put(doc, object, "ours",
                    item->has_own ? web_entry_of(call, &item->own)
                                  : json_null());
        fmt_doc_put_bool(doc, object, "contradicts", item->contradicts);
        fmt_doc_put_time(doc, object, "arrived", item->arrived_s);
        fmt_doc_add(doc, list, object);
    }
}

enum assay_err web_news_each(struct web_desk_call *call, web_news_fn visit,
                             void *context)
{
    struct news news = {call, visit, context, ASSAY_OK};
    struct assay_buffer claims = {0};
    struct store_row row;
    enum assay_err err = search_unsettled_list(call->view, &claims);
    const uint64_t *lsns = system_array_items(&claims);

    for (size_t i = 0; err == ASSAY_OK && i < claims.len / sizeof(*lsns); i++) {
        err = store_view_by_lsn(call->view, lsns[i], &row);
        err = assay_allow_not_found(
            err == ASSAY_OK ? look_at(&news, &row.record.id) : err);
    }
    assay_buffer_clear(&claims);
    return err == ASSAY_OK ? news.err : err;
}

enum assay_err web_desk_news(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "news");
    struct groups groups = {.others.count = 0};
    const enum assay_err err = web_news_each(call, add_item, &groups);

    put_group(call, list, &groups.contradictions);
    put_group(call, list, &groups.others);
    return err;
}
