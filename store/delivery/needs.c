/* SPDX-License-Identifier: Apache-2.0 */
#include "needs.h"

#include "../desk/gate.h"
#include "../refs.h"
#include "../view_rules.h"
#include "protocol/rules/holding.h"

/* The needs of one tracked record, among those of others. */
struct adding {
    struct store_view *view;
    struct store_needs needs;
    uint32_t bits;
    bool is_full;
};

/* A draft's envelope is public, but its body goes to no other desk. */
static void add_need(struct adding *adding, const struct assay_record *record)
{
    struct store_needs *needs = &adding->needs;
    bool is_public = false;
    size_t index = 0;

    while (index < needs->count &&
           !assay_id_equal(&needs->ids[index], &record->id)) {
        index++;
    }
    if (index == ASSAY_WANT_MAX) {
        adding->is_full = true;
        return;
    }
    if (index == needs->count) {
        needs->ids[needs->count++] = record->id;
    }
    if (record->body.data != NULL &&
        store_gate_shows(adding->view, &(struct store_audience){}, record,
                         &is_public) == ASSAY_OK &&
        is_public) {
        needs->with_body |= UINT32_C(1) << index;
    }
    adding->bits |= UINT32_C(1) << index;
}

static void add_with_release(struct adding *adding,
                             const struct assay_record *record)
{
    struct store_view *view = adding->view;
    struct assay_validity *validity = NULL;
    struct assay_id publish;
    struct store_row row;

    add_need(adding, record);
    if (store_view_validity(view, &validity) == ASSAY_OK &&
        assay_holding_release(store_view_logs(view), validity, record,
                              &publish) == ASSAY_OK &&
        store_view_by_id(view, &publish, &row) == ASSAY_OK) {
        add_need(adding, &row.record);
    }
}

/* Only the team's own count, and so many are enough. */
static void add_signoffs(struct adding *adding,
                         const struct assay_record *verdict)
{
    const struct assay_authority *author = NULL;
    const struct assay_authority *by = NULL;
    struct store_row row;
    uint64_t cursor = 0;
    size_t count = 0;

    if (store_view_authority(adding->view, assay_record_log(verdict),
                             &author) != ASSAY_OK ||
        author == NULL) {
        return;
    }
    while (count < ASSAY_SIGNOFFS_MAX &&
           store_refs_next(adding->view, &verdict->id, ASSAY_KIND_ENDORSE,
                           &cursor, &row) == ASSAY_OK) {
        if (store_view_authority(adding->view, assay_record_log(&row.record),
                                 &by) == ASSAY_OK &&
            by != NULL && assay_id_equal(&by->team, &author->team)) {
            add_with_release(adding, &row.record);
            count++;
        }
    }
}

static void add_wording(struct adding *adding,
                        const struct assay_record *record)
{
    const struct assay_id *claim = assay_record_about(record, ASSAY_REL_ON);
    struct store_row row;

    if (claim != NULL &&
        store_view_by_id(adding->view, claim, &row) == ASSAY_OK) {
        add_with_release(adding, &row.record);
    }
}

uint32_t store_needs_add(struct store_view *view, const struct assay_id *id,
                         struct store_needs *needs)
{
    struct adding adding = {.view = view, .needs = *needs};
    struct store_row row;

    if (store_view_by_id(view, id, &row) != ASSAY_OK) {
        return 0;
    }
    add_with_release(&adding, &row.record);
    if (row.record.payload.kind == ASSAY_KIND_VERDICT) {
        add_signoffs(&adding, &row.record);
    }
    if (row.record.payload.kind == ASSAY_KIND_LINK) {
        add_wording(&adding, &row.record);
    }
    if (adding.is_full || store_view_err(view) != ASSAY_OK) {
        return 0;
    }
    *needs = adding.needs;
    return adding.bits;
}
