/* SPDX-License-Identifier: Apache-2.0 */
#include "batch_signer.h"

#include "../interrupt.h"
#include "../report.h"
#include "protocol/kinds/team.h"
#include "store/acts/cancel.h"
#include "store/desk/schedule.h"
#include "store/transfer/unsigned_write.h"

/* Entries of about that holding.h may add. */
#define ABOUT_SPARE 2

void cli_batch_begin(struct cli_batch_signer *writer)
{
    writer->code = cli_context_batch(writer->context, &writer->batch);
    writer->act.err = ASSAY_E_STOPPED;
    if (writer->code == CLI_DONE) {
        store_batch_widen(writer->batch);
        writer->before_lsn =
            store_view_last_lsn(store_batch_view(writer->batch));
        cli_act_begin(writer->context, writer->batch, writer->signer,
                      &writer->act);
        /* An import brings finished checks. */
        writer->act.holds_unfinished = false;
        writer->act.will_publish = writer->act.publishes;
        writer->act.publishes = false;
        cli_interrupt_catch();
    }
}

enum cli_exit cli_batch_end(struct cli_batch_signer *writer)
{
    struct cli_context *context = writer->context;

    /* A browser signs only the records that it expects of an import. */
    if (writer->code == CLI_DONE && writer->count > 0 &&
        context->unsigned_fd == 0) {
        store_act_cancel_stale(&writer->act);
        writer->code = cli_act_check(context, &writer->act, NULL);
    }
    const bool has_records =
        cli_batch_ok(writer, assay_buffer_err(&writer->marks)) &&
        writer->count + context->publishing.released_count > 0;

    if ((has_records || (writer->has_marks && writer->code == CLI_DONE)) &&
        context->unsigned_fd == 0) {
        (void)cli_batch_ok(writer, store_schedule_give_back(
                                       writer->batch, writer->before_lsn));
        return cli_context_batch_end(context, writer->batch, writer->code);
    }
    if (has_records) {
        (void)cli_batch_ok(
            writer, store_unsigned_write(store_batch_view(writer->batch),
                                         writer->before_lsn,
                                         assay_buffer_bytes(&writer->marks),
                                         context->unsigned_fd));
    }
    assay_buffer_clear(&writer->marks);
    store_batch_abort(writer->batch);
    return writer->code;
}

bool cli_batch_ok(struct cli_batch_signer *writer, enum assay_err err)
{
    if (writer->code != CLI_DONE) {
        return false;
    }
    if (cli_interrupt_has_come()) {
        cli_report("interrupted. Nothing was saved.");
        writer->code = CLI_INTERRUPTED;
    } else if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        writer->code = cli_report_err(store_ledger_dir(writer->context->ledger),
                                      err, NULL);
    }
    return err == ASSAY_OK && writer->code == CLI_DONE;
}

bool cli_batch_about(struct cli_batch_signer *writer,
                     enum assay_relation relation, const struct assay_id *id)
{
    return writer->builder.store.about_count + ABOUT_SPARE < ASSAY_LIST_MAX &&
           cli_builder_about(&writer->builder, relation, id) == CLI_DONE;
}

struct assay_id cli_batch_planned(struct cli_batch_signer *writer)
{
    if (cli_batch_ok(writer, ASSAY_OK)) {
        writer->code = cli_act_check(writer->context, &writer->act, NULL);
    }
    if (writer->code != CLI_DONE) {
        (void)store_act_ok(&writer->act, ASSAY_E_STOPPED);
    } else if (writer->count++ == 0) {
        writer->first = writer->act.outcome.id;
    }
    return writer->act.outcome.id;
}

struct assay_id cli_batch_sign(struct cli_batch_signer *writer)
{
    struct store_draft *draft = &writer->builder.store;
    struct store_act *act = &writer->act;

    if (cli_batch_ok(writer, ASSAY_OK)) {
        writer->code = cli_builder_end(&writer->builder);
    }
    if (writer->code != CLI_DONE) {
        return (struct assay_id){{0}};
    }
    /* An import record has only counts, which the envelopes show anyway. */
    act->outcome.id = draft->kind == ASSAY_KIND_IMPORT
                          ? store_act_write(act, draft)
                          : store_act_put(act, draft);
    /* The node refuses a prepared write, with a code for the app. */
    if (act->outcome.refusal == STORE_REFUSAL_REMOVES_PUBLIC &&
        writer->context->unsigned_fd != 0) {
        act->outcome.refusal = STORE_ALLOWED;
        act->err = ASSAY_OK;
        act->outcome.id = store_act_write(act, draft);
    }
    return cli_batch_planned(writer);
}

void cli_batch_mark(struct cli_batch_signer *writer, const struct assay_id *key,
                    const struct store_mark_value *value)
{
    if (writer->code == CLI_DONE) {
        (void)cli_batch_ok(writer,
                           store_import_mark(writer->batch, key, value));
        writer->has_marks = true;
    }
    if (writer->context->unsigned_fd != 0) {
        store_unsigned_add_mark(&writer->marks, key, value);
    }
}

void cli_batch_note(struct cli_batch_signer *writer, enum assay_kind kind,
                    const struct assay_id *on, const char *text)
{
    const struct assay_note note = {assay_bytes_of(text)};

    cli_builder_begin(&writer->builder, kind);
    assay_note_write(&note, writer->builder.salt, &writer->builder.writer);
    (void)cli_batch_about(writer, ASSAY_REL_ON, on);
}
