/* SPDX-License-Identifier: Apache-2.0 */
#include "undo_import.h"

#include "../terminal/progress.h"
#include "formats/url/clean.h"
#include "protocol/record/earlier.h"
#include "store/chain/item.h"
#include "store/desk/imports.h"
#include "store/desk/stage.h"
#include "store/fact_check/parts.h"
#include "store/fact_check/still_replaces.h"
#include "store/lsn_set.h"
#include "store/public/removal.h"
#include "store/refs.h"
#include "workflow/import/erasure_marks.h"

/* Valid until the writer signs. */
struct part {
    struct store_view *view;
    struct store_row row;
    struct store_stage stage;
    struct assay_id on; /* Zeros for a claim. */
};

/* Lists the records from the last to the first. */
static void list_parts(struct cli_batch_signer *writer,
                       const struct assay_id *import,
                       struct store_lsn_set *parts)
{
    struct store_view *view =
        writer->code == CLI_DONE ? store_batch_view(writer->batch) : NULL;
    struct store_row last;

    if (view == NULL ||
        !cli_batch_ok(writer, store_view_by_id(view, import, &last)) ||
        !cli_batch_ok(writer,
                      store_lsn_set_init(parts, store_view_last_lsn(view)))) {
        return;
    }
    struct store_row row = last;
    while (cli_batch_ok(writer, store_import_step(view, &last.record, &row))) {
        (void)cli_batch_ok(writer, store_lsn_set_add(parts, row.lsn));
    }
}

static bool read_part(struct cli_batch_signer *writer, uint64_t lsn,
                      struct part *part_out)
{
    struct store_view *view = store_batch_view(writer->batch);

    if (!cli_batch_ok(writer, store_view_by_lsn(view, lsn, &part_out->row))) {
        return false;
    }
    const struct assay_id *on =
        assay_record_about(&part_out->row.record, ASSAY_REL_ON);
    part_out->view = view;
    part_out->on = on != NULL ? *on : (struct assay_id){{0}};
    return cli_batch_ok(writer,
                        store_stage_of(view, &part_out->row, &part_out->stage));
}

/* Whether a record that is not withdrawn names the part: a check, or for a
 * saved page any record. The import's own were withdrawn before. */
static bool is_named_by(struct cli_batch_signer *writer,
                        const struct part *part, uint64_t kind)
{
    const struct assay_record *record = &part->row.record;
    const struct assay_id *page =
        assay_record_about(record, ASSAY_REL_BELONGS_TO);
    struct store_item item;
    struct store_row row;
    uint64_t cursor = 0;

    while (cli_batch_ok(
        writer, store_refs_next(part->view, page != NULL ? page : &record->id,
                                kind, &cursor, &row))) {
        if ((record->payload.kind == ASSAY_KIND_CAPTURE ||
             store_import_is_check(&row.record)) &&
            cli_batch_ok(writer,
                         store_item_fill(part->view, &row, false, &item)) &&
            item.validity.state == ASSAY_STANDS && !item.is_retracted) {
            return true;
        }
    }
    return false;
}

static bool is_needed(struct cli_batch_signer *writer, const struct part *part)
{
    const struct assay_record *record = &part->row.record;

    /* Without the middle one of three versions, two would count. */
    if (record->payload.kind == ASSAY_KIND_VERDICT) {
        return part->stage.is_dropped && assay_has_earlier(record);
    }
    return is_named_by(writer, part, ASSAY_KIND_VERDICT) ||
           is_named_by(writer, part, ASSAY_KIND_SOURCE);
}

/* A retraction is final, so the source that it withdrew is signed anew. */
static void restore(struct cli_batch_signer *writer,
                    const struct part *retraction)
{
    char url[ASSAY_URL_MAX + 1];
    struct assay_source source;
    struct store_stage stage;
    struct store_row claim;
    struct store_row row;

    if (!cli_batch_ok(writer, store_view_by_id(retraction->view,
                                               &retraction->on, &row)) ||
        row.record.payload.kind != ASSAY_KIND_SOURCE ||
        row.record.body.data == NULL ||
        assay_source_read(row.record.body, &source, NULL) != ASSAY_OK) {
        return;
    }
    const struct assay_id *on = assay_record_about(&row.record, ASSAY_REL_ON);
    if (on != NULL &&
        cli_batch_ok(writer,
                     store_stage_find(retraction->view, on, &claim, &stage)) &&
        !stage.is_dropped) {
        cli_builder_begin(&writer->builder, ASSAY_KIND_SOURCE);
        source.place.url = fmt_url_without_private(source.place.url, url);
        assay_source_write(&source, writer->builder.salt,
                           &writer->builder.writer);
        (void)cli_batch_about(writer, ASSAY_REL_ON, on);
        if (source.place.has_capture) {
            (void)cli_batch_about(writer, ASSAY_REL_CAPTURE,
                                  &source.place.capture);
        }
        (void)cli_batch_sign(writer);
    }
}

/* Makes the retraction in the builder a part of the removal of a whole check.
 */
static void mark_removal(struct cli_batch_signer *writer,
                         const struct part *part)
{
    struct store_draft *retraction = &writer->builder.store;
    const struct assay_authority *by = NULL;

    if (writer->code == CLI_DONE) {
        writer->code = cli_builder_signer(part->view, writer->signer, &by);
    }
    if (writer->code == CLI_DONE &&
        cli_batch_ok(writer, store_still_replaces_mark(part->view, by, true,
                                                       retraction)) &&
        part->row.record.payload.kind == ASSAY_KIND_CLAIM) {
        (void)cli_batch_ok(writer, store_removal_mark(part->view, by,
                                                      &part->row.record.id,
                                                      retraction));
    }
}

static void withdraw(struct cli_batch_signer *writer, struct part *part,
                     struct cli_undo *undo)
{
    const struct assay_id id = part->row.record.id;
    struct store_item item;

    if (!cli_batch_ok(writer,
                      store_item_fill(part->view, &part->row, false, &item)) ||
        (item.is_retracted && (!undo->erases || part->row.is_erased))) {
        return;
    }
    if (!undo->erases && is_needed(writer, part)) {
        undo->kept_count++;
        return;
    }
    writer->code = cli_builder_retraction(&writer->builder, part->view, &id,
                                          undo->reason, undo->erases);
    if (undo->takes_all) {
        mark_removal(writer, part);
    }
    if (undo->erases) {
        (void)cli_batch_ok(writer, import_marks_leave(writer->batch, &id));
    }
    (void)cli_batch_sign(writer);
    undo->withdrawn_count++;
}

/* Adds what the team has written on an imported claim since. */
static void add_later(struct cli_batch_signer *writer, const struct part *claim,
                      const struct store_lsn_set *imported,
                      struct store_lsn_set *later)
{
    struct store_parts parts = {0};

    (void)cli_batch_ok(writer,
                       store_parts_gather(claim->view, &claim->row.record.id,
                                          STORE_TO_WITHDRAW, true, &parts));
    for (size_t i = 0; i < parts.own.count; i++) {
        const uint64_t lsn = parts.own.list[i];

        if (lsn > claim->row.lsn && !store_lsn_set_has(imported, lsn)) {
            (void)cli_batch_ok(writer, store_lsn_set_add(later, lsn));
        }
    }
    store_parts_clear(&parts);
}

/* A sign-off goes along only to lose its remark. */
static bool goes_along(struct cli_batch_signer *writer, const struct part *part,
                       const struct cli_undo *undo)
{
    const struct assay_record *record = &part->row.record;
    const struct assay_authority *by = NULL;

    writer->code = cli_builder_signer(part->view, writer->signer, &by);
    return writer->code == CLI_DONE && part->stage.author != NULL &&
           assay_validity_may_retract(by, record, part->stage.author) &&
           (undo->erases || record->payload.kind != ASSAY_KIND_ENDORSE);
}

/* Finds later wordings, corrections and replies, and withdraws or counts them.
 */
static void withdraw_later(struct cli_batch_signer *writer,
                           const struct store_lsn_set *imported,
                           struct cli_undo *undo)
{
    struct store_lsn_set later = {.count = 0};
    struct part part;

    (void)cli_batch_ok(writer, store_lsn_set_init(&later, writer->before_lsn));
    for (size_t i = 0;
         i < imported->count && read_part(writer, imported->list[i], &part);
         i++) {
        if (part.row.record.payload.kind == ASSAY_KIND_CLAIM) {
            add_later(writer, &part, imported, &later);
        }
    }
    store_lsn_set_sort(&later);
    for (size_t i = later.count;
         i > 0 && read_part(writer, later.list[i - 1], &part); i--) {
        const uint64_t kind = part.row.record.payload.kind;

        if (undo->takes_all && goes_along(writer, &part, undo)) {
            withdraw(writer, &part, undo);
        } else if (kind == ASSAY_KIND_CLAIM || kind == ASSAY_KIND_VERDICT) {
            undo->later_count += !part.row.is_erased;
        }
    }
    store_lsn_set_clear(&later);
}

/* The version that replaced or dropped a source was signed just before the
 * retractions. */
static bool is_cause_upheld(struct cli_batch_signer *writer,
                            const struct store_lsn_set *parts, size_t index)
{
    struct part newer;

    while (++index < parts->count &&
           read_part(writer, parts->list[index], &newer)) {
        if (newer.row.record.payload.kind != ASSAY_KIND_RETRACT) {
            return !newer.stage.is_dropped;
        }
    }
    return false;
}

static bool withdraws_verdict(const struct part *retraction)
{
    struct store_row row;

    return store_view_by_id(retraction->view, &retraction->on, &row) ==
               ASSAY_OK &&
           row.record.payload.kind == ASSAY_KIND_VERDICT;
}

void cli_undo_import(struct cli_batch_signer *writer,
                     const struct assay_id *import, struct cli_undo *undo)
{
    struct store_lsn_set parts = {.count = 0};
    struct cli_progress progress;
    struct part part;

    list_parts(writer, import, &parts);
    if (undo->takes_all || undo->erases) {
        withdraw_later(writer, &parts, undo);
    }
    cli_batch_note(writer, ASSAY_KIND_RETRACT, import, undo->reason);
    (void)cli_batch_sign(writer);
    cli_progress_begin(&progress);
    for (size_t i = 0;
         i < parts.count && read_part(writer, parts.list[i], &part); i++) {
        if (part.row.record.payload.kind != ASSAY_KIND_RETRACT) {
            withdraw(writer, &part, undo);
        } else if (withdraws_verdict(&part)) {
            undo->has_withdrawals = true;
        } else if (is_cause_upheld(writer, &parts, i)) {
            restore(writer, &part);
        }
        cli_progress_show(&progress, i, parts.count, "records");
    }
    cli_progress_end(&progress);
    store_lsn_set_clear(&parts);
}
