/* SPDX-License-Identifier: Apache-2.0 */
#include "gone_articles.h"

#include "../signed_article.h"
#include "../stored_check.h"
#include "../waiting_changes.h"
#include "../website/tidy.h"
#include "store/desk/imports.h"
#include "store/desk/stage.h"
#include "store/url/compare.h"
#include "system/array.h"

static int compare_ids(const void *a, const void *b)
{
    return memcmp(a, b, ASSAY_ID_SIZE);
}

static enum assay_err
add_withdrawn_row(void *keys, const struct assay_id *source,
                  const struct workflow_waiting_change *change)
{
    (void)source;
    if (strcmp(change->cause, "gone") == 0) {
        SYSTEM_ARRAY_ADD(keys, change->record);
    }
    return ASSAY_OK;
}

/* keys has those of the gone pages, and the ids of the withdrawn rows' checks.
 */
static enum assay_err add_if_gone(struct store_view *view,
                                  struct workflow_check *held,
                                  const struct assay_buffer *keys,
                                  struct assay_buffer *gone)
{
    const struct assay_record *record = &held->row.record;
    const enum assay_err err = workflow_check_read(view, held);

    if (err != ASSAY_OK || held->is_public || held->is_withdrawn ||
        held->has_newer) {
        return assay_allow_not_found(err);
    }
    struct publish_gone_article article = {
        record->id, record->payload.kind,
        held->check.is_verdict ? workflow_article_of(view, record).url
                               : held->check.texts[FMT_CHECK_URL]};
    const struct assay_id key = store_url_key(article.url, STORE_URL_PAGE);

    if (system_array_has(keys, &key, sizeof(key), compare_ids)) {
        SYSTEM_ARRAY_ADD(gone, article);
    } else if (system_array_has(keys, &record->id, sizeof(key), compare_ids)) {
        article.url = ASSAY_BYTES_NONE;
        SYSTEM_ARRAY_ADD(gone, article);
    }
    return assay_buffer_err(gone);
}

enum assay_err publish_gone_articles(struct store_ledger *ledger,
                                     struct store_view *view,
                                     const struct assay_id *import,
                                     struct assay_buffer *gone)
{
    struct workflow_check held = {.row.lsn = 0};
    struct assay_buffer keys = {0};
    struct store_stage stage;
    struct store_row last;
    enum assay_err err = store_stage_find(view, import, &last, &stage);

    if (err != ASSAY_OK || stage.is_dropped) {
        return err;
    }
    website_list_gone(ledger, &stage.author->team, &keys);
    err = workflow_waiting_changes_each(ledger, &stage.author->team,
                                        add_withdrawn_row, &keys);
    (void)system_array_unique(&keys, sizeof(*import), compare_ids);
    err = err == ASSAY_OK ? assay_buffer_err(&keys) : err;
    held.row = last;
    while (err == ASSAY_OK && keys.len > 0 &&
           (err = store_import_step(view, &last.record, &held.row)) ==
               ASSAY_OK) {
        err = add_if_gone(view, &held, &keys, gone);
    }
    workflow_check_clear(&held);
    assay_buffer_clear(&keys);
    return assay_allow_not_found(err);
}
