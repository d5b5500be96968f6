/* SPDX-License-Identifier: Apache-2.0 */
#include "answer.h"

#include "../log.h"
#include "../refs.h"

static enum assay_err find_objected(struct store_view *view,
                                    const struct assay_record *challenge,
                                    struct store_log *log_out)
{
    const struct assay_id *on = assay_record_about(challenge, ASSAY_REL_ON);
    struct store_row row;
    enum assay_err err =
        on == NULL ? ASSAY_E_NOT_FOUND : store_view_by_id(view, on, &row);

    return err == ASSAY_OK
               ? store_log_find(view, assay_record_log(&row.record), log_out)
               : err;
}

static bool is_answer(const struct store_item *item,
                      const struct assay_id *team, struct assay_note *note_out)
{
    return item->validity.state == ASSAY_STANDS && !item->is_retracted &&
           item->body == STORE_BODY_HELD &&
           assay_id_equal(&item->validity.authority->team, team) &&
           assay_note_read(ASSAY_KIND_CARRY, item->row->record.body, note_out,
                           NULL) == ASSAY_OK &&
           note_out->text.len > 0;
}

enum assay_err store_answer_find(struct store_view *view,
                                 const struct assay_record *challenge,
                                 struct store_row *row_out,
                                 struct assay_bytes *text_out)
{
    struct store_log objected;
    struct store_item item;
    struct store_row row;
    struct assay_note note;
    uint64_t cursor = 0;
    bool is_found = false;
    enum assay_err err = find_objected(view, challenge, &objected);

    while (err == ASSAY_OK) {
        err = store_refs_next(view, &challenge->id, ASSAY_KIND_CARRY, &cursor,
                              &row);
        if (err == ASSAY_OK) {
            err = store_item_fill(view, &row, false, &item);
        }
        if (err == ASSAY_OK &&
            assay_record_is_on(&row.record, &challenge->id) &&
            is_answer(&item, &objected.team, &note) &&
            (!is_found ||
             row.record.payload.time_s >= row_out->record.payload.time_s)) {
            *row_out = row;
            *text_out = note.text;
            is_found = true;
        }
    }
    return err == ASSAY_E_NOT_FOUND && is_found ? ASSAY_OK : err;
}
