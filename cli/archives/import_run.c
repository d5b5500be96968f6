/* SPDX-License-Identifier: Apache-2.0 */
#include "import_run.h"

#include "../interrupt.h"
#include "../report.h"
#include "approve_import.h"
#include "formats/tables/join.h"
#include "sign_import.h"
#include "workflow/import/plan.h"

static void check_limits(const struct cli_import *import)
{
    const struct cli_signer *signer = &import->signer;
    struct import_job *job = import->job;

    if (cli_signing_count(job) > CLI_IMPORT_RECORDS_MAX) {
        fmt_table_refuse(
            &job->table,
            "would need more than %d records. Split it into several files.",
            CLI_IMPORT_RECORDS_MAX);
    }
    if (job->corrects_public && signer->does_team_hold &&
        signer->signoffs == 0) {
        fmt_table_refuse(&job->table,
                         "changes published verdicts. Yours need no sign-off, "
                         "so the changes can't wait as drafts. Add --publish.");
    }
}

/* A withdrawal never waits as a draft. */
static bool only_withdraws(const struct import_job *job)
{
    const size_t count = import_job_count(job, IMPORT_DIFFERENCE_WITHDRAWN);

    return count > 0 && count == job->counts[IMPORT_ROW_STATUS_NEW] +
                                     job->counts[IMPORT_ROW_STATUS_CHANGED];
}

static enum cli_exit plan(struct cli_import *import, struct store_view *view)
{
    const struct cli_signer *signer = &import->signer;
    struct import_job *job = import->job;
    struct cli_watch watch;

    const struct assay_authority *by = NULL;
    const enum cli_exit code = cli_builder_signer(view, signer, &by);

    if (code != CLI_DONE) {
        return code;
    }
    job->signer = *by;
    job->does_team_hold = signer->does_team_hold;
    import_job_reset(job);
    import->before_lsn = store_view_last_lsn(view);
    job->team = signer->team;
    job->watch = &watch.store;
    cli_watch_begin(&watch, "checks read");
    import_plan_make(job, view);
    cli_watch_end(&watch);
    job->watch = NULL;
    if (job->table.err == ASSAY_OK) {
        import->tally = import_tally_of(job);
        import->preview = import_preview_of(job);
        import->waits = (signer->does_team_hold && !only_withdraws(job)) ||
                        (signer->signoffs > 0 && job->verdict_count > 0);
        check_limits(import);
    }
    return cli_import_outcome(import);
}

enum cli_exit cli_import_init(struct cli_import *import,
                              struct cli_context *context)
{
    *import = (struct cli_import){.context = context, .job = import_job_new()};
    if (import->job == NULL) {
        return cli_report_err("memory", ASSAY_E_NOMEM, NULL);
    }
    import->job->now_s = context->now_s;
    import->inputs.job = import->job;
    return CLI_DONE;
}

void cli_import_clear(struct cli_import *import)
{
    cli_signer_clear(&import->signer);
    cli_inputs_clear(&import->inputs);
    assay_buffer_clear(&import->map_file.text);
    import_job_free(import->job);
}

enum cli_exit cli_import_outcome(const struct cli_import *import)
{
    const struct fmt_table *table = &import->job->table;

    if (table->err == ASSAY_E_MALFORMED) {
        cli_report("%s %s", import->inputs.name, table->remark.words);
        return CLI_REFUSED;
    }
    if (table->err == ASSAY_E_STOPPED) {
        cli_report("interrupted. Nothing was saved.");
        return CLI_INTERRUPTED;
    }
    return table->err == ASSAY_OK
               ? CLI_DONE
               : cli_report_err(import->inputs.name, table->err, NULL);
}

const char *cli_import_lacks(const struct cli_import *import)
{
    const struct fmt_table *table = &import->job->table;

    if (import->inputs.lacks_encoding) {
        return "encoding";
    }
    if (table->header.count == 0 || fmt_join_has_checks(table)) {
        return NULL;
    }
    return table->columns[FMT_FIELD_CLAIM] != 0 ? "rating" : "claim";
}

enum cli_exit cli_import_publish_at_once(struct cli_import *import)
{
    if (import->signer.signoffs > 0) {
        cli_report("your work needs a sign-off, so you can't use --publish. "
                   "Import without it; an editor then approves the whole "
                   "import.");
        return CLI_REFUSED;
    }
    import->signer.does_team_hold = false;
    import->context->publishing.is_asked = true;
    return CLI_DONE;
}

enum cli_exit cli_import_plan(struct cli_import *import)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(import->context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = plan(import, view);
        cli_interrupt_release();
    }
    store_view_end(view);
    return code;
}

/* The plan is made in the batch, so that two imports at once add nothing twice.
 */
enum cli_exit cli_import_sign(struct cli_import *import)
{
    struct cli_batch_signer writer = {.context = import->context,
                                      .signer = &import->signer};
    struct cli_publishing *publishing = &import->context->publishing;

    cli_batch_begin(&writer);
    if (writer.code == CLI_DONE) {
        writer.code = plan(import, store_batch_view(writer.batch));
    }
    if (writer.code == CLI_DONE) {
        writer.code =
            cli_map_file_save(&import->map_file, import->job, &import->tally);
    }
    if (writer.code == CLI_DONE) {
        cli_signing_remember(import->job, &writer);
    }
    if (writer.code == CLI_DONE && cli_signing_count(import->job) > 0) {
        import->id = cli_signing_write(import->job, &writer);
        import->is_written = true;
    }
    /* A change to a check that waits is held back with that check. */
    if (publishing->is_asked && publishing->held_count > 0) {
        (void)cli_import_publish(&writer, &import->id);
    }
    import->waits |= !publishing->is_asked && publishing->held_count > 0;
    const enum cli_exit code = cli_batch_end(&writer);
    publishing->held_count = 0; /* The summary says what waits. */
    return code;
}
