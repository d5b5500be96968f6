/* SPDX-License-Identifier: Apache-2.0 */
#include "losses.h"

#include "../teams/lost.h"
#include "internal.h"
#include "system/array.h"

static enum assay_err note_log(void *context,
                               const struct store_reader_entry *entry)
{
    struct store_frontier row;
    struct store_lost_log log;

    if (entry->value.len < sizeof(row)) {
        return ASSAY_OK;
    }
    memcpy(&row, entry->value.data, sizeof(row));
    memcpy(log.grant.hash, row.grant, sizeof(row.grant));
    memcpy(log.team.hash, row.team, sizeof(row.team));
    log.record_count = row.record_count;
    return store_lost_note(context, &log);
}

static bool lacks_text(const struct store_row *row)
{
    return !row->is_erased && row->record.body.data == NULL;
}

enum assay_err store_losses_add(struct store_repaired *repaired,
                                const struct store_loss *loss)
{
    return SYSTEM_ARRAY_PUSH(repaired->losses, repaired->loss_count, loss);
}

enum assay_err store_losses_note_record(struct store_view *view,
                                        const struct assay_record *record)
{
    /* If the grant is lost, too, it may have been the team's founding record.
     */
    struct store_lost_log lost = {.grant = *assay_record_log(record),
                                  .team = *assay_record_log(record),
                                  .record_count = record->payload.seq};
    struct store_log log;

    if (store_log_find(view, &lost.grant, &log) == ASSAY_OK) {
        lost.team = log.team;
    }
    return store_lost_note(view, &lost);
}

enum assay_err store_losses_note_logs(struct store_view *view,
                                      struct store_reader *old)
{
    const struct store_reader_visitor visitor = {view, note_log};
    const char *name = store_integrity_table_name(STORE_FRONTIER);
    bool is_whole = false;
    enum assay_err err =
        store_reader_table(old, STORE_READER_NOW, name, &visitor, &is_whole);

    return err != ASSAY_OK || is_whole
               ? err
               : store_reader_table(old, STORE_READER_BEFORE, name, &visitor,
                                    &is_whole);
}

bool store_loss_is_back(struct store_view *view, const struct store_loss *loss)
{
    struct assay_id_prefix prefix = {.type = ASSAY_ID_RECORD,
                                     .bit_count = 8 * sizeof(loss->id)};
    struct assay_id id;
    struct store_row row;
    size_t count = 0;

    store_put_u64(prefix.bytes, loss->id);
    return store_view_by_prefix(view, &prefix, &id, 1, &count) == ASSAY_OK &&
           count > 0 && store_view_by_id(view, &id, &row) == ASSAY_OK &&
           (!loss->is_text || !lacks_text(&row));
}

enum assay_err store_losses_count(struct store_view *view,
                                  struct store_ledger *earlier,
                                  uint64_t *count_out)
{
    struct store_view *before = NULL;
    struct store_row old = {.lsn = 0};
    struct store_row row;
    uint64_t count = 0;
    enum assay_err err = store_view_begin(earlier, STORE_NOW, &before);

    while (err == ASSAY_OK &&
           (err = store_view_next(before, old.lsn, &old)) == ASSAY_OK) {
        err = store_view_by_id(view, &old.record.id, &row);
        count += err != ASSAY_OK ||
                 (lacks_text(&row) && old.record.body.data != NULL);
        err = assay_allow_not_found(err);
    }
    store_view_end(before);
    if (err == ASSAY_E_NOT_FOUND) {
        *count_out = count;
    }
    return assay_allow_not_found(err);
}
