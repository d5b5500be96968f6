/* SPDX-License-Identifier: Apache-2.0 */
/* The corrections and removals that other desks still lack. */
#include "inbox_sources.h"

#include "entries.h"
#include "present/json/delivery.h"

/* Checks that the item names. */
#define LISTED_MAX 20

static void put_checks(struct web_desk_call *call, json_t *object,
                       const struct store_delivery *overdue)
{
    json_t *list = web_desk_list(call, object, "checks");
    struct assay_id checks[STORE_TRACKED_MAX];
    const size_t count = store_delivery_checks(call->unmasked, overdue, checks);

    for (size_t i = 0; i < count && i < LISTED_MAX; i++) {
        fmt_doc_add(&call->doc, list, web_entry_of(call, &checks[i]));
    }
    fmt_doc_put_number(&call->doc, object, "check_count", count);
}

enum assay_err web_inbox_find_overdue(const struct web_desk_call *call,
                                      struct store_delivery *overdue_out)
{
    const struct store_delivery_question question = {
        .ledger = call->desk->ledger,
        .view = call->unmasked,
        .desk = &call->me.team,
        .now_s = call->request->now_s};

    return store_delivery_overdue(&question, overdue_out);
}

/* Once it is dismissed, only a newer record that is overdue brings it back. */
enum assay_err web_inbox_add_not_arrived(struct web_desk_call *call,
                                         struct web_inbox *inbox)
{
    const struct web_inbox_item item = {.kind = WEB_INBOX_NOT_ARRIVED,
                                        .subject = call->me.team,
                                        .is_quiet = true};
    struct store_delivery overdue;
    enum assay_err err = web_inbox_find_overdue(call, &overdue);

    if (err == ASSAY_OK && overdue.count > 0) {
        const struct assay_id *newest =
            &overdue.tracked[overdue.tracked_count - 1].id;

        err = web_inbox_add(inbox, &item,
                            (struct assay_bytes){newest->hash, ASSAY_ID_SIZE});
    }
    store_delivery_clear(&overdue);
    return err;
}

json_t *web_inbox_not_arrived(struct web_desk_call *call,
                              const struct web_inbox_item *item)
{
    struct store_delivery overdue;

    if (item->kind != WEB_INBOX_NOT_ARRIVED) {
        return json_null();
    }
    call->doc.has_failed |= web_inbox_find_overdue(call, &overdue) != ASSAY_OK;
    json_t *object = present_delivery_json(&call->doc, call->view, &overdue);

    if (json_is_object(object)) {
        put_checks(call, object, &overdue);
    }
    store_delivery_clear(&overdue);
    return object;
}
