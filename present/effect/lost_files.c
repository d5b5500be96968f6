/* SPDX-License-Identifier: Apache-2.0 */
/* The pictures and other files that a black-out takes from readers. */
#include "../json/record.h"
#include "../readers/shown.h"
#include "comparison.h"
#include "system/array.h"
#include "workflow/blackout/blackout.h"

/* Both are arrays of the ids of captures. */
struct pages {
    struct assay_buffer before;
    struct assay_buffer after;
};

static bool has_id(const struct assay_buffer *ids, const struct assay_id *id)
{
    return system_array_has_id(system_array_items(ids),
                               ids->len / ASSAY_ID_SIZE, id);
}

/* The file may be a neighbour's, so it is listed as readers have it. */
static enum assay_err list(struct present_comparison *comparison, uint64_t lsn,
                           const char *cause, struct store_lsn_set *listed)
{
    struct store_view *view = comparison->before.visit.view;
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_view_by_lsn(view, lsn, &row);

    if (err == ASSAY_OK) {
        err = store_item_fill(view, &row, false, &item);
    }
    if (err != ASSAY_OK || store_lsn_set_has(listed, lsn)) {
        return err;
    }
    json_t *entry = present_effect_entry(comparison, "lost_files");

    if (entry != NULL) {
        fmt_doc_put_word(&comparison->doc, entry, "cause", cause);
        fmt_doc_put_bool(
            &comparison->doc, entry, "is_checked",
            blackout_is_checked_file(comparison->request->blackout, &item.id));
        present_record_put_whole(&comparison->doc, entry, view, &item);
    }
    return store_lsn_set_add(listed, lsn);
}

static enum assay_err list_erased(struct present_comparison *comparison,
                                  struct store_lsn_set *listed)
{
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < comparison->records.count; i++) {
        err = store_view_by_lsn(comparison->after.view,
                                comparison->records.list[i], &row);
        if (err == ASSAY_OK &&
            blackout_takes_file(comparison->request->blackout,
                                &row.record.id)) {
            err = list(comparison, row.lsn, "erased", listed);
        }
    }
    return err;
}

static enum assay_err list_withheld(struct present_comparison *comparison,
                                    const struct assay_id *claim,
                                    struct store_lsn_set *listed)
{
    struct pages pages = {{0}, {0}};
    struct store_row row;
    enum assay_err err =
        present_shown_list(&comparison->before.visit, claim, &pages.before);

    if (err == ASSAY_OK && pages.before.len > 0) {
        err = present_shown_list(&comparison->after.visit, claim, &pages.after);
    }
    const struct assay_id *ids = system_array_items(&pages.before);

    for (size_t i = 0; err == ASSAY_OK && i < pages.before.len / sizeof(*ids);
         i++) {
        const struct assay_id copy =
            blackout_new_id(comparison->request->blackout, &ids[i]);

        err = store_view_by_id(comparison->before.view, &ids[i], &row);
        if (err == ASSAY_OK && !has_id(&pages.after, &copy)) {
            err = list(comparison, row.lsn, "withheld", listed);
        }
    }
    assay_buffer_clear(&pages.before);
    assay_buffer_clear(&pages.after);
    return err;
}

enum assay_err present_effect_lost_files(struct present_comparison *comparison)
{
    const struct blackout *blackout = comparison->request->blackout;
    struct store_lsn_set listed = {0};
    enum assay_err err = store_lsn_set_init(
        &listed, store_view_last_lsn(comparison->after.view));

    if (err == ASSAY_OK) {
        err = list_erased(comparison, &listed);
    }
    for (size_t i = 0; err == ASSAY_OK && i < blackout->check_count; i++) {
        err = list_withheld(comparison, &blackout->checks[i].claim, &listed);
    }
    store_lsn_set_clear(&listed);
    return err;
}
