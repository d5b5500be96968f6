/* SPDX-License-Identifier: Apache-2.0 */
#include "unsettled.h"

#include "present/inbox/sources.h"
#include "present/json/record.h"
#include "record_text.h"
#include "steps.h"
#include "store/chain/version.h"
#include "system/array.h"

#include <sodium.h>

static enum assay_err put_record(struct cli_page *page,
                                 const struct assay_id *id)
{
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_item_find(page->view, id, &row, &item);

    if (err == ASSAY_OK) {
        err = store_version_fill(page->view, &item);
    }
    if (err == ASSAY_OK) {
        cli_record_lines(&page->term, page->view, &item);
    }
    return err;
}

static bool has_other(const struct store_unsettled *item)
{
    return sodium_is_zero(item->other.hash, ASSAY_ID_SIZE) == 0;
}

static enum assay_err put_text(struct cli_page *page,
                               const struct store_unsettled *item)
{
    const struct present_inbox_item row = present_inbox_unsettled(item);
    enum assay_err err = put_record(page, &item->id);

    if (err == ASSAY_OK && item->cause == STORE_UNSETTLED_CONCURRENT &&
        has_other(item)) {
        err = put_record(page, &item->other);
    }
    cli_steps_advise(page, row.cause, &row);
    return err;
}

static enum assay_err put_json(struct cli_page *page,
                               const struct store_unsettled *found)
{
    struct fmt_doc *doc = &page->doc;
    struct store_item item;
    struct store_row row;
    const enum assay_err err =
        store_item_find(page->view, &found->id, &row, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    json_t *entry = fmt_doc_object(doc);
    json_t *record = fmt_doc_object(doc);

    present_record_put_whole(doc, record, page->view, &item);
    fmt_doc_put_word(doc, entry, "cause", store_unsettled_name(found->cause));
    fmt_doc_put_id(doc, entry, "claim", ASSAY_ID_CLAIM, found->claim.hash);
    fmt_doc_put(doc, entry, "record", record);
    fmt_doc_put_id(doc, entry, "other", ASSAY_ID_VERDICT,
                   has_other(found) ? found->other.hash : NULL);
    fmt_doc_add(doc, page->unsettled, entry);
    return doc->has_failed ? ASSAY_E_NOMEM : ASSAY_OK;
}

enum assay_err cli_unsettled_add(struct cli_page *page,
                                 const struct assay_id *teams, size_t count)
{
    struct assay_buffer items = {0};
    enum assay_err err =
        page->after == 0
            ? store_unsettled_list(page->view, teams, count, &items)
            : ASSAY_OK;
    const struct store_unsettled *list = system_array_items(&items);

    page->unsettled = page->list != NULL ? fmt_doc_list(&page->doc) : NULL;
    for (size_t i = 0; err == ASSAY_OK && i < items.len / sizeof(*list); i++) {
        err = page->list != NULL ? put_json(page, &list[i])
                                 : put_text(page, &list[i]);
        page->count++;
    }
    assay_buffer_clear(&items);
    return err;
}
