/* SPDX-License-Identifier: Apache-2.0 */
#include "undo.h"

#include "../terminal/progress.h"
#include "members.h"
#include "store/chain/chain.h"
#include "store/refs.h"

/* Whether a check that is not withdrawn names the member. The import's own
 * checks were withdrawn before. */
static bool is_named_by(struct cli_pen *pen, const struct cli_member *member,
                        uint64_t kind)
{
    struct store_item item;
    struct store_row row;
    uint64_t cursor = 0;

    while (
        cli_pen_has(pen, store_refs_next(member->view, &member->row.record.id,
                                         kind, &cursor, &row))) {
        if (store_import_is_check(&row.record) &&
            cli_pen_has(pen,
                        store_item_fill(member->view, &row, false, &item)) &&
            item.validity.state == ASSAY_STANDS && !item.is_retracted) {
            return true;
        }
    }
    return false;
}

static bool is_needed(struct cli_pen *pen, const struct cli_member *member)
{
    const struct assay_record *record = &member->row.record;

    /* Without the middle one of three versions, two would count. */
    if (record->payload.kind == ASSAY_KIND_VERDICT) {
        return member->stage.is_dropped &&
               assay_record_about(record, ASSAY_REL_SUPERSEDES) != NULL;
    }
    return is_named_by(pen, member, ASSAY_KIND_VERDICT) ||
           is_named_by(pen, member, ASSAY_KIND_SOURCE);
}

/* A retraction is final, so the source that it withdrew is signed anew. */
static void restore(struct cli_pen *pen, const struct cli_member *retraction)
{
    struct assay_source source;
    struct store_stage stage;
    struct store_row claim;
    struct store_row row;

    if (!cli_pen_has(
            pen, store_view_by_id(retraction->view, &retraction->on, &row)) ||
        row.record.payload.kind != ASSAY_KIND_SOURCE ||
        row.record.body.data == NULL ||
        assay_source_read(row.record.body, &source, NULL) != ASSAY_OK) {
        return;
    }
    const struct assay_id *on = assay_record_about(&row.record, ASSAY_REL_ON);
    if (on != NULL &&
        cli_pen_has(pen,
                    store_stage_find(retraction->view, on, &claim, &stage)) &&
        !stage.is_dropped) {
        cli_draft_begin(&pen->draft, ASSAY_KIND_SOURCE);
        assay_source_write(&source, pen->draft.salt, &pen->draft.writer);
        (void)cli_pen_about(pen, ASSAY_REL_ON, on);
        if (source.place.has_capture) {
            (void)cli_pen_about(pen, ASSAY_REL_CAPTURE, &source.place.capture);
        }
        (void)cli_pen_sign(pen);
    }
}

static void withdraw(struct cli_pen *pen, struct cli_member *member,
                     struct cli_undo *undo)
{
    const struct assay_id id = member->row.record.id;
    struct store_item item;

    if (!cli_pen_has(
            pen, store_item_fill(member->view, &member->row, false, &item)) ||
        (item.is_retracted && (!undo->erases || member->row.is_erased))) {
        return;
    }
    if (!undo->erases && is_needed(pen, member)) {
        undo->kept_count++;
        return;
    }
    cli_pen_note(pen, ASSAY_KIND_RETRACT, &id, undo->reason);
    if (undo->erases) {
        (void)cli_pen_about(pen, ASSAY_REL_ERASES, &id);
    }
    (void)cli_pen_sign(pen);
    undo->withdrawn_count++;
}

void cli_undo_import(struct cli_pen *pen, const struct assay_id *import,
                     struct cli_undo *undo)
{
    struct store_lsn_set members = {.count = 0};
    struct cli_progress progress;
    struct cli_member member;
    struct cli_member newer;

    cli_members_find(pen, import, &members);
    cli_pen_note(pen, ASSAY_KIND_RETRACT, import, undo->reason);
    (void)cli_pen_sign(pen);
    cli_progress_begin(&progress);
    for (size_t i = 0;
         i < members.count && cli_members_read(pen, members.list[i], &member);
         i++) {
        if (member.row.record.payload.kind != ASSAY_KIND_RETRACT) {
            withdraw(pen, &member, undo);
        } else if (i + 1 < members.count &&
                   cli_members_read(pen, members.list[i + 1], &newer) &&
                   !newer.stage.is_dropped) {
            /* The version that replaced the source was signed just before. */
            restore(pen, &member);
        }
        cli_progress_show(&progress, i, members.count, "records");
    }
    cli_progress_end(&progress);
    store_lsn_set_clear(&members);
}
