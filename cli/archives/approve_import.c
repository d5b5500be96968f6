/* SPDX-License-Identifier: Apache-2.0 */
#include "approve_import.h"

#include "../report.h"
#include "../terminal/progress.h"
#include "../write/sign_publication.h"
#include "import_records.h"
#include "store/refs.h"

/* Nobody approves or publishes words unseen. */
static bool is_seen(struct cli_batch_signer *writer,
                    const struct store_row *row)
{
    if (row->record.body.data == NULL && writer->code == CLI_DONE) {
        cli_report("the texts of this import haven't all reached this ledger. "
                   "If this ledger isn't a desk node yet, run \"assay desk "
                   "add\". Then: assay sync");
        writer->code = CLI_REFUSED;
    }
    return writer->code == CLI_DONE;
}

/* Whether a part is a verdict or another desk's check, and still wanted. */
static bool is_finding(struct cli_batch_signer *writer,
                       const struct cli_import_record *part)
{
    struct store_stage stage;
    struct store_row claim;

    return !part->stage.is_dropped && is_seen(writer, &part->row) &&
           store_import_is_check(&part->row.record) &&
           cli_batch_ok(writer, store_stage_find(part->view, &part->on, &claim,
                                                 &stage)) &&
           !stage.is_dropped;
}

static struct store_approvals approvals_of(struct cli_batch_signer *writer,
                                           const struct cli_import_record *part)
{
    struct store_approvals approvals = {.lacking = 0};

    if (part->row.record.payload.kind == ASSAY_KIND_VERDICT) {
        (void)cli_batch_ok(
            writer, store_stage_approvals(part->view, &part->row.record.id,
                                          part->stage.author, &approvals));
    }
    return approvals;
}

static void add_waiting(struct cli_batch_signer *writer,
                        struct store_view *view, const struct assay_id *id,
                        struct store_lsn_set *bundle)
{
    struct store_stage stage;
    struct store_row row;

    if (cli_batch_ok(writer, store_stage_find(view, id, &row, &stage)) &&
        stage.waits && !stage.is_dropped &&
        assay_id_equal(&stage.author->team, &writer->signer->team) &&
        is_seen(writer, &row)) {
        (void)cli_batch_ok(writer, store_lsn_set_add(bundle, row.lsn));
    }
}

/* Unlike a single check, this leaves colleagues' drafts on the claim alone. */
static void add_finding(struct cli_batch_signer *writer,
                        const struct cli_import_record *part,
                        struct store_lsn_set *bundle)
{
    const struct assay_record *record = &part->row.record;
    struct store_row row;
    uint64_t cursor = 0;

    add_waiting(writer, part->view, &record->id, bundle);
    for (size_t i = 0; i < record->payload.about_count; i++) {
        if (record->payload.about[i].relation <= ASSAY_REL_CITES) {
            add_waiting(writer, part->view, &record->payload.about[i].id,
                        bundle);
        }
    }
    while (cli_batch_ok(writer,
                        store_refs_next(part->view, &record->id,
                                        ASSAY_KIND_ENDORSE, &cursor, &row))) {
        add_waiting(writer, part->view, &row.record.id, bundle);
    }
}

void cli_import_approve(struct cli_batch_signer *writer,
                        const struct assay_id *import, const char *note)
{
    const struct assay_authority *by = NULL;
    struct store_lsn_set parts = {.count = 0};
    struct cli_progress progress;
    struct cli_import_record part;

    cli_import_records_find(writer, import, &parts);
    cli_progress_begin(&progress);
    for (size_t i = parts.count;
         i > 0 && cli_import_records_read(writer, parts.list[i - 1], &part);
         i--) {
        const struct store_approvals approvals =
            is_finding(writer, &part) ? approvals_of(writer, &part)
                                      : (struct store_approvals){.lacking = 0};

        if (approvals.lacking > 0) {
            writer->code = cli_builder_signer(part.view, writer->signer, &by);
        }
        if (approvals.lacking > 0 && writer->code == CLI_DONE &&
            !store_approvals_have(&approvals, by)) {
            cli_batch_note(writer, ASSAY_KIND_ENDORSE, &part.row.record.id,
                           note);
            (void)cli_batch_sign(writer);
        }
        cli_progress_show(&progress, parts.count - i, parts.count, "records");
    }
    cli_progress_end(&progress);
    store_lsn_set_clear(&parts);
}

size_t cli_import_publish(struct cli_batch_signer *writer,
                          const struct assay_id *import)
{
    struct store_lsn_set parts = {.count = 0};
    struct store_lsn_set bundle = {.count = 0};
    struct assay_id going = {{0}}; /* The claim of a check that goes out. */
    struct cli_import_record part;
    size_t lacking = 0;

    cli_import_records_find(writer, import, &parts);
    if (writer->code == CLI_DONE) {
        (void)cli_batch_ok(
            writer,
            store_lsn_set_init(
                &bundle, store_view_last_lsn(store_batch_view(writer->batch))));
    }
    /* Backwards, a check's finding comes just before its sources and link. */
    for (size_t i = 0; i < parts.count &&
                       cli_import_records_read(writer, parts.list[i], &part);
         i++) {
        const uint64_t kind = part.row.record.payload.kind;

        if (store_import_is_check(&part.row.record)) {
            going = (struct assay_id){{0}};
        }
        if (!is_finding(writer, &part)) {
            if ((kind == ASSAY_KIND_SOURCE || kind == ASSAY_KIND_LINK) &&
                assay_id_equal(&part.on, &going)) {
                add_waiting(writer, part.view, &part.row.record.id, &bundle);
            }
        } else if (approvals_of(writer, &part).lacking > 0) {
            lacking++;
        } else {
            add_finding(writer, &part, &bundle);
            going = part.on;
        }
    }
    if (writer->code == CLI_DONE && bundle.count > 0 && lacking == 0) {
        store_lsn_set_sort(&bundle);
        writer->code = cli_publication_release(writer->context, writer->batch,
                                               writer->signer, &bundle, &going);
    }
    store_lsn_set_clear(&bundle);
    store_lsn_set_clear(&parts);
    return lacking;
}
