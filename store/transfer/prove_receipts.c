/* SPDX-License-Identifier: Apache-2.0 */
#include "prove_receipts.h"

#include "../desk/gate.h"
#include "../refs.h"
#include "protocol/proof/proof_receipts.h"
#include "system/array.h"

/* That the receipt in a row names a record. */
struct part {
    uint64_t rank;
    uint64_t row;
    struct assay_id record;
    struct assay_id desk;
};

struct cutting {
    const struct assay_buffer *parts;
    struct part part;
};

static int compare_parts(const void *left, const void *right)
{
    const struct part *a = left;
    const struct part *b = right;

    if (a->rank != b->rank) {
        return system_array_order(a->rank, b->rank);
    }
    return a->row != b->row
               ? system_array_order(a->row, b->row)
               : memcmp(a->record.hash, b->record.hash, ASSAY_ID_SIZE);
}

static enum assay_err add_desk(struct store_view *view,
                               const struct assay_id *id,
                               struct store_lsn_set *records)
{
    struct store_row desk;
    const enum assay_err err = store_view_by_id(view, id, &desk);

    return err == ASSAY_OK ? store_lsn_set_add(records, desk.lsn) : err;
}

static enum assay_err gather_one(struct store_witness_search *search,
                                 const struct assay_record *record,
                                 struct store_lsn_set *records,
                                 struct assay_buffer *parts)
{
    struct store_witnesses found = {.count = 0};
    enum assay_err err = store_witnesses_find(search, record, &found);

    for (size_t i = 0; err == ASSAY_OK && i < found.count; i++) {
        const struct part part = {found.ranks[i], found.rows[i], record->id,
                                  found.desks[i]};

        SYSTEM_ARRAY_ADD(parts, part);
        if (found.list[i].has_team) {
            err = add_desk(search->view, &part.desk, records);
        }
        if (err == ASSAY_OK && found.list[i].state == ASSAY_WITNESS_OWN) {
            err = add_desk(search->view, &found.list[i].own_desk, records);
        }
    }
    return err;
}

/* Without its retraction, a former node would pass for a current one. */
static enum assay_err gather_retractions(struct store_view *view,
                                         const struct assay_id *desk,
                                         struct store_lsn_set *records)
{
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(view, desk, ASSAY_KIND_RETRACT, &lsn,
                                  &row)) == ASSAY_OK) {
        err = store_lsn_set_add(records, lsn);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_prove_gather_receipts(struct store_witness_search *search,
                                           struct store_lsn_set *records,
                                           struct assay_buffer *parts)
{
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < records->count; at++) {
        err = store_view_by_lsn(search->view, records->list[at], &row);
        if (err == ASSAY_OK) {
            err = store_gate_row(search->view, STORE_AT_HOME, &row);
        }
        if (err == ASSAY_OK && row.record.payload.kind == ASSAY_KIND_DESK) {
            err = gather_retractions(search->view, &row.record.id, records);
        } else if (err == ASSAY_OK && row.record.body.data != NULL) {
            err = gather_one(search, &row.record, records, parts);
        }
    }
    (void)system_array_unique(parts, sizeof(struct part), compare_parts);
    return err == ASSAY_OK ? assay_buffer_err(parts) : err;
}

static bool picks(void *context, const struct assay_id *id)
{
    struct cutting *cutting = context;

    cutting->part.record = *id;
    return system_array_has(cutting->parts, &cutting->part, sizeof(struct part),
                            compare_parts);
}

enum assay_err store_prove_write_receipts(struct store_view *view,
                                          const struct assay_buffer *parts,
                                          struct assay_proof_writer *writer)
{
    const struct part *all = system_array_items(parts);
    struct assay_testimony testimony;
    enum assay_err err = ASSAY_OK;

    /* Receipts must not make a proof too long that would fit without them. */
    for (size_t i = 0;
         err == ASSAY_OK && i < parts->len / sizeof(*all) &&
         writer->out.len + 2 * (size_t)ASSAY_RECEIPT_MAX < writer->out.cap;
         i++) {
        if (i > 0 && all[i].row == all[i - 1].row) {
            continue;
        }
        err = store_receipts_get(view, all[i].row, &testimony);
        if (err == ASSAY_OK) {
            testimony.desk = all[i].desk;
            assay_proof_write_receipt(writer, &testimony, picks,
                                      &(struct cutting){parts, all[i]});
        }
    }
    return err;
}
