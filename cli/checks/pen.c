/* SPDX-License-Identifier: Apache-2.0 */
#include "pen.h"

#include "../interrupt.h"
#include "../report.h"
#include "../write/holding.h"
#include "protocol/kinds/team.h"

/* Entries of about that holding.h may add. */
#define ABOUT_SPARE 2

void cli_pen_begin(struct cli_pen *pen)
{
    if (cli_pen_has(pen, store_batch_begin(pen->context->ledger,
                                           pen->context->now_s, &pen->batch))) {
        store_batch_widen(pen->batch);
        cli_interrupt_catch();
    }
}

enum cli_exit cli_pen_end(struct cli_pen *pen)
{
    struct cli_publishing *publishing = &pen->context->publishing;

    if (!cli_pen_has(pen, ASSAY_OK) ||
        pen->count + publishing->released_count == 0) {
        store_batch_abort(pen->batch);
        return pen->code;
    }
    enum assay_err err = store_batch_commit(pen->batch);
    return err == ASSAY_OK
               ? CLI_DONE
               : cli_report_err(store_ledger_dir(pen->context->ledger), err,
                                NULL);
}

bool cli_pen_has(struct cli_pen *pen, enum assay_err err)
{
    if (pen->code != CLI_DONE) {
        return false;
    }
    if (cli_interrupt_has_come()) {
        cli_report("interrupted. Nothing was saved.");
        pen->code = CLI_INTERRUPTED;
    } else if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        pen->code =
            cli_report_err(store_ledger_dir(pen->context->ledger), err, NULL);
    }
    return err == ASSAY_OK && pen->code == CLI_DONE;
}

bool cli_pen_about(struct cli_pen *pen, enum assay_relation relation,
                   const struct assay_id *id)
{
    return pen->draft.store.about_count + ABOUT_SPARE < ASSAY_LIST_MAX &&
           cli_draft_about(&pen->draft, relation, id) == CLI_DONE;
}

struct assay_id cli_pen_sign(struct cli_pen *pen)
{
    struct store_draft *draft = &pen->draft.store;
    struct assay_fault fault = {0, NULL};
    struct assay_id id = {{0}};

    if (cli_pen_has(pen, ASSAY_OK)) {
        pen->code = cli_draft_end(&pen->draft);
    }
    draft->grant_id = pen->signer->grant;
    draft->time_s = pen->context->now_s;
    /* An import record has only counts, which the envelopes show anyway. */
    if (pen->code == CLI_DONE && draft->kind != ASSAY_KIND_IMPORT) {
        pen->code = cli_holding_mark(pen->context, store_batch_view(pen->batch),
                                     pen->signer, draft);
    }
    if (pen->code != CLI_DONE) {
        return id;
    }
    enum assay_err err = store_author_write(
        pen->batch, draft, pen->signer->secret->bytes, &id, &fault);
    if (err != ASSAY_OK) {
        pen->code = cli_report_err(assay_kind_name(draft->kind), err, &fault);
    } else if (pen->count++ == 0) {
        pen->first = id;
    }
    return id;
}

void cli_pen_note(struct cli_pen *pen, enum assay_kind kind,
                  const struct assay_id *on, const char *text)
{
    const struct assay_note note = {assay_bytes_of(text)};

    cli_draft_begin(&pen->draft, kind);
    assay_note_write(&note, pen->draft.salt, &pen->draft.writer);
    (void)cli_pen_about(pen, ASSAY_REL_ON, on);
}
