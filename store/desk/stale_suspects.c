/* SPDX-License-Identifier: Apache-2.0 */
#include "stale_suspects.h"

#include "../lists.h"
#include "../refs.h"
#include "protocol/kinds/capture.h"
#include "protocol/rules/trace.h"
#include "stale_causes.h"
#include "system/array.h"

struct search {
    struct store_view *view;
    struct store_lsn_set *suspects;
    struct store_lsn_set copies; /* Whose address was looked up. */
};

/* Adds the source or capture that a record names, and reads it into row_out. */
static enum assay_err add_named(struct search *search,
                                const struct assay_record *record,
                                enum assay_relation relation,
                                struct store_row *row_out)
{
    const struct assay_id *id = assay_record_about(record, relation);

    if (id == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    const enum assay_err err = store_view_by_id(search->view, id, row_out);
    if (err != ASSAY_OK) {
        return err;
    }
    const uint64_t kind = row_out->record.payload.kind;
    if (kind != ASSAY_KIND_SOURCE && kind != ASSAY_KIND_CAPTURE) {
        return ASSAY_E_NOT_FOUND;
    }
    return store_lsn_set_add(search->suspects, row_out->lsn);
}

static enum assay_err add_retracted(struct search *search,
                                    const struct store_row *retraction)
{
    struct store_row target;
    struct store_row capture;
    const enum assay_err err =
        add_named(search, &retraction->record, ASSAY_REL_ON, &target);

    return err == ASSAY_OK
               ? add_named(search, &target.record, ASSAY_REL_CAPTURE, &capture)
               : err;
}

/* Adds all copies of an address, if it has several. */
static enum assay_err add_copies(struct search *search,
                                 const struct store_row *copy)
{
    struct assay_capture about;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    if (store_lsn_set_has(&search->copies, copy->lsn) ||
        copy->record.body.data == NULL ||
        assay_capture_read(copy->record.body, &about, NULL) != ASSAY_OK ||
        about.url.len == 0) {
        return ASSAY_OK;
    }
    const struct store_list_query query = {.list = STORE_LIST_URL,
                                           .text = about.url};
    while (err == ASSAY_OK) {
        err = store_list_next(search->view, &query, &lsn, &row);
        if (err != ASSAY_OK || lsn == copy->lsn ||
            assay_record_about(&row.record, ASSAY_REL_BELONGS_TO) != NULL) {
            continue;
        }
        err = store_lsn_set_add(search->suspects, lsn);
        if (err == ASSAY_OK) {
            err = store_lsn_set_add(&search->copies, lsn);
        }
        if (err == ASSAY_OK) {
            err = store_lsn_set_add(search->suspects, copy->lsn);
        }
    }
    return err;
}

static enum assay_err add_cause(struct search *search, uint64_t lsn,
                                struct store_lsn_set *resting)
{
    struct store_row row;
    const enum assay_err err = store_view_by_lsn(search->view, lsn, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    switch (row.record.payload.kind) {
    case ASSAY_KIND_CAPTURE:
        return add_copies(search, &row);
    case ASSAY_KIND_RETRACT:
        return add_retracted(search, &row);
    case ASSAY_KIND_VERDICT:
        return resting != NULL ? store_lsn_set_add(resting, lsn) : ASSAY_OK;
    default:
        return store_lsn_set_add(search->suspects, lsn);
    }
}

/* Adds the records of a kind that name a suspect; for a trace, its source. */
static enum assay_err add_dependents(struct search *search,
                                     const struct assay_id *suspect,
                                     enum assay_kind kind)
{
    struct store_row row;
    struct store_row source;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(search->view, suspect, kind, &lsn, &row)) ==
               ASSAY_OK) {
        if (kind != ASSAY_KIND_CARRY) {
            err = store_lsn_set_add(search->suspects, lsn);
        } else if (assay_trace_basis(&row.record) != NULL) {
            err = assay_allow_not_found(
                add_named(search, &row.record, ASSAY_REL_ON, &source));
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err spread(struct search *search, uint64_t lsn)
{
    struct store_row row;
    enum assay_err err = store_view_by_lsn(search->view, lsn, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    if (row.record.payload.kind == ASSAY_KIND_CAPTURE) {
        err = add_dependents(search, &row.record.id, ASSAY_KIND_CAPTURE);
        return err == ASSAY_OK
                   ? add_dependents(search, &row.record.id, ASSAY_KIND_SOURCE)
                   : err;
    }
    err = add_dependents(search, &row.record.id, ASSAY_KIND_CARRY);
    /* A source's next version may have missed its withdrawal. */
    if (err == ASSAY_OK) {
        err = add_dependents(search, &row.record.id, ASSAY_KIND_SOURCE);
    }
    return err == ASSAY_OK
               ? add_dependents(search, &row.record.id, ASSAY_KIND_VERDICT)
               : err;
}

enum assay_err store_stale_suspects(struct store_view *view, uint64_t after_lsn,
                                    struct store_lsn_set *suspects,
                                    struct store_lsn_set *resting)
{
    struct search search = {.view = view, .suspects = suspects};
    const uint64_t last_lsn = store_view_last_lsn(view);
    struct assay_buffer causes = {0};
    enum assay_err err = store_lsn_set_init(suspects, last_lsn);

    if (err == ASSAY_OK && resting != NULL) {
        err = store_lsn_set_init(resting, last_lsn);
    }
    if (err == ASSAY_OK) {
        err = store_lsn_set_init(&search.copies, last_lsn);
    }
    if (err == ASSAY_OK) {
        err = store_stale_causes(view, STORE_CAUSES_OF_DOUBTS, after_lsn,
                                 &causes);
    }
    const uint64_t *lsns = system_array_items(&causes);
    for (size_t i = 0; err == ASSAY_OK && i < causes.len / sizeof(*lsns); i++) {
        err = assay_allow_not_found(add_cause(&search, lsns[i], resting));
    }
    for (size_t i = 0; err == ASSAY_OK && i < suspects->count; i++) {
        err = spread(&search, suspects->list[i]);
    }
    store_lsn_set_clear(&search.copies);
    assay_buffer_clear(&causes);
    return err;
}
