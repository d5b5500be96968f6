/* SPDX-License-Identifier: Apache-2.0 */
#include "imports.h"

#include "entries.h"
#include "store/desk/imports.h"
#include "store/lists.h"
#include "system/array.h"
#include "workflow/publish/gone_articles.h"

#define ENTRIES_MAX 50

static enum assay_err add_imports(struct web_desk_call *call, uint64_t before,
                                  json_t *list)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_IMPORT,
                                           .newest_first = true};
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    while (json_array_size(list) < ENTRIES_MAX && !call->doc.has_failed &&
           (err = store_list_next(call->view, &query, &before, &row)) ==
               ASSAY_OK) {
        if (web_desk_is_ours(call, &row.record)) {
            fmt_doc_add(&call->doc, list, web_entry(call, &row));
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err add_gone(struct web_desk_call *call,
                               const struct assay_id *import, json_t *list)
{
    struct assay_buffer gone = {0};
    const enum assay_err err = publish_gone_articles(
        call->desk->ledger, call->unmasked, import, &gone);
    const struct publish_gone_article *all = system_array_items(&gone);

    for (size_t i = 0; i < gone.len / sizeof(*all) && i < ENTRIES_MAX; i++) {
        fmt_doc_add(&call->doc, list, web_entry_of(call, &all[i].check));
    }
    assay_buffer_clear(&gone);
    return err;
}

static enum assay_err add_checks(struct web_desk_call *call, uint64_t before,
                                 json_t *list)
{
    struct store_row import;
    enum assay_err err = web_desk_row(call, &import);

    if (err != ASSAY_OK || import.record.payload.kind != ASSAY_KIND_IMPORT ||
        !web_desk_is_ours(call, &import.record)) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    if (json_is_true(json_object_get(call->in, "gone"))) {
        return add_gone(call, &import.record.id, list);
    }
    struct store_row row = import;
    while (json_array_size(list) < ENTRIES_MAX && !call->doc.has_failed &&
           (err = store_import_step(call->view, &import.record, &row)) ==
               ASSAY_OK) {
        if ((before == 0 || row.lsn < before) &&
            store_import_is_check(&row.record)) {
            fmt_doc_add(&call->doc, list, web_entry(call, &row));
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err web_desk_imports(struct web_desk_call *call)
{
    const uint64_t before =
        (uint64_t)json_integer_value(json_object_get(call->in, "before"));

    return (json_object_get(call->in, "id") != NULL ? add_checks : add_imports)(
        call, before, web_desk_list(call, call->out, "records"));
}
