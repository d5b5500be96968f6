/* SPDX-License-Identifier: Apache-2.0 */
#include "import_file.h"

#include "../interrupt.h"
#include "../report.h"
#include "approve_import.h"
#include "checked_before.h"
#include "files.h"
#include "formats/tables/detect_format.h"
#include "map_file.h"
#include "protocol/hash.h"
#include "refused_rows.h"
#include "sign_import.h"
#include "summary.h"
#include "workflow/import/cells.h"
#include "workflow/import/plan.h"

#include <stdlib.h>
#include <sys/stat.h>

#define NAMES_SHOWN_MAX 240

struct run {
    struct cli_context *context;
    const struct cli_args *args;
    const char *path;
    struct import_job *job;
    struct cli_map_file map_file;
    struct cli_signer signer;
    struct cli_summary summary;
    struct assay_id import;
    struct cli_watch watch;
    uint64_t before_lsn; /* The last record before the import. */
};

static enum cli_exit outcome(const struct run *run)
{
    const struct fmt_table *table = &run->job->table;

    if (table->err == ASSAY_E_MALFORMED) {
        cli_report("%s %s", run->summary.name, table->remark.words);
        return CLI_REFUSED;
    }
    if (table->err == ASSAY_E_STOPPED) {
        cli_report("interrupted. Nothing was saved.");
        return CLI_INTERRUPTED;
    }
    return table->err == ASSAY_OK
               ? CLI_DONE
               : cli_report_err(run->summary.name, table->err, NULL);
}

static bool would_overwrite(const char *path, int fd)
{
    struct stat input;
    struct stat output;

    return path != NULL && fstat(fd, &input) == 0 && stat(path, &output) == 0 &&
           input.st_dev == output.st_dev && input.st_ino == output.st_ino;
}

static enum cli_exit read_table(struct run *run, int fd)
{
    const char *encoding = cli_args_value(run->args, "encoding");
    const struct assay_charset *charset =
        encoding != NULL ? assay_charset_find(assay_bytes_of(encoding)) : NULL;
    struct fmt_table *table = &run->job->table;
    struct assay_buffer bytes = {0};

    if (encoding != NULL && charset == NULL) {
        cli_report("unknown encoding \"%s\". Use a name such as utf-8, "
                   "windows-1250 or shift_jis.",
                   encoding);
        return CLI_USAGE;
    }
    if (would_overwrite(cli_args_value(run->args, "refused"), fd)) {
        cli_report("--refused would overwrite %s. Name another file.",
                   run->summary.name);
        return CLI_USAGE;
    }
    enum cli_exit code =
        cli_files_read(fd, run->summary.name, FMT_TABLE_FILE_MIB, &bytes);
    if (code == CLI_DONE) {
        fmt_table_read(table, assay_buffer_bytes(&bytes), charset,
                       &run->job->map);
        code = outcome(run);
    }
    if (code == CLI_DONE && table->remark.words[0] != '\0' &&
        !cli_args_has(run->args, "quiet")) {
        cli_note("%s %s If that is wrong, add --encoding.", run->summary.name,
                 table->remark.words);
    }
    assay_buffer_clear(&bytes);
    return code;
}

static enum cli_exit check_columns(struct run *run)
{
    struct fmt_table *table = &run->job->table;
    const bool has_claim = table->columns[FMT_FIELD_CLAIM] != 0;
    const char *field = has_claim ? "rating" : "claim";
    struct assay_buffer names = {0};

    if (has_claim &&
        table->columns[FMT_FIELD_WORD] + table->columns[FMT_FIELD_RATING] !=
            0) {
        return CLI_DONE;
    }
    for (size_t i = 0; i < table->header.count; i++) {
        assay_buffer_add(&names, assay_bytes_of(i > 0 ? ", " : ""));
        assay_buffer_add(&names, assay_bytes_of(table->header.cells[i]));
    }
    const struct assay_bytes shown = import_cells_shorten(
        table, assay_buffer_bytes(&names), NAMES_SHOWN_MAX);
    cli_report("%s has no column that is clearly the %s. Its header seems to "
               "be row %zu: %.*s. Name the column: --column \"%s=NAME\"",
               run->summary.name, field, table->header.number, (int)shown.len,
               (const char *)shown.data, field);
    assay_buffer_clear(&names);
    (void)cli_map_file_save(&run->map_file, run->job, &run->summary.tally);
    return CLI_REFUSED;
}

/* A file is known again by its path, and a sheet from a pipe by its header. */
static void set_origin(const struct run *run)
{
    const struct fmt_table *table = &run->job->table;
    char *path = strcmp(run->path, "-") != 0 ? realpath(run->path, NULL) : NULL;
    uint8_t hash[ASSAY_HASH_SIZE];
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher, assay_bytes_of(path != NULL ? path : "-"));
    for (size_t i = 0; path == NULL && i < table->header.count; i++) {
        assay_hasher_add(&hasher, assay_bytes_of(table->header.cells[i]));
    }
    assay_hasher_end(&hasher, hash);
    if (path == NULL && table->separator == 0) {
        cli_signer_salt(hash);
    }
    memcpy(run->job->origin, hash, sizeof(run->job->origin));
    free(path);
}

static enum cli_exit choose_signer(struct run *run)
{
    struct cli_signer *signer = &run->signer;
    const enum cli_exit code = cli_signer_choose(run->context, false, signer);

    if (code != CLI_DONE) {
        return code;
    }
    if (cli_args_has(run->args, "publish")) {
        if (signer->signoffs > 0) {
            cli_report(
                "your work needs a sign-off, so you can't use --publish. "
                "Import without it; an editor then approves the whole import.");
            return CLI_REFUSED;
        }
        signer->does_team_hold = false;
        run->context->publishing.is_asked = true;
    }
    run->job->team = signer->team;
    run->job->is_forced = cli_args_has(run->args, "force");
    set_origin(run);
    return run->summary.is_dry ? CLI_DONE
                               : cli_signer_unlock(run->context, signer);
}

static enum cli_exit plan(struct run *run, struct store_view *view)
{
    const struct cli_signer *signer = &run->signer;
    struct import_job *job = run->job;

    run->before_lsn = store_view_last_lsn(view);
    job->watch = &run->watch.store;
    cli_watch_begin(&run->watch, "checks read");
    import_plan_make(job, view);
    cli_watch_end(&run->watch);
    run->watch.what = NULL; /* Later steps only ask for Ctrl-C. */
    if (job->table.err != ASSAY_OK) {
        return outcome(run);
    }
    run->summary.tally = import_tally_of(job);
    run->summary.waits = signer->does_team_hold ||
                         (signer->signoffs > 0 && job->verdict_count > 0);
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
    return job->table.err == ASSAY_OK
               ? cli_map_file_save(&run->map_file, job, &run->summary.tally)
               : outcome(run);
}

static enum cli_exit rehearse(struct run *run)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(run->context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = plan(run, view);
        cli_interrupt_release();
    }
    store_view_end(view);
    return code;
}

/* The plan is made in the batch, so that two imports at once add nothing twice.
 */
static enum cli_exit perform(struct run *run)
{
    struct cli_batch_signer writer = {.context = run->context,
                                      .signer = &run->signer};
    struct cli_publishing *publishing = &run->context->publishing;

    cli_batch_begin(&writer);
    if (writer.code == CLI_DONE) {
        writer.code = plan(run, store_batch_view(writer.batch));
    }
    if (writer.code == CLI_DONE && cli_signing_count(run->job) > 0) {
        run->import = cli_signing_write(run->job, &writer);
        run->summary.import = &run->import;
    }
    /* A change to a check that waits is held back with that check. */
    if (publishing->is_asked && publishing->held_count > 0) {
        (void)cli_import_publish(&writer, &run->import);
    }
    run->summary.waits |= !publishing->is_asked && publishing->held_count > 0;
    const enum cli_exit code = cli_batch_end(&writer);
    publishing->held_count = 0; /* The summary says what waits. */
    return code;
}

static enum cli_exit tell(struct run *run)
{
    const char *refused_path = cli_args_value(run->args, "refused");
    const bool has_refused = run->job->counts[IMPORT_ROW_STATUS_REFUSED] > 0;
    const bool is_loud =
        !run->context->json && !cli_args_has(run->args, "quiet");
    enum cli_exit code = CLI_DONE;

    if (has_refused || refused_path != NULL) {
        run->summary.refused_path =
            cli_refusals_save(run->job, refused_path, run->path);
    }
    if (run->context->json) {
        code = cli_summary_json(&run->summary);
    } else if (is_loud) {
        cli_summary_print(&run->summary);
    }
    if (is_loud && run->summary.import != NULL) {
        cli_earlier_show(run->context, run->job, run->before_lsn);
    }
    (void)fflush(stdout);
    cli_summary_refusals(&run->summary);
    return code == CLI_DONE && has_refused ? CLI_REFUSED : code;
}

enum cli_exit cli_import_file(struct cli_context *context,
                              const struct cli_args *args, int fd)
{
    struct run run = {.context = context,
                      .args = args,
                      .path = cli_args_positional(args, 0),
                      .job = import_job_new()};

    if (run.job == NULL) {
        return cli_report_err("memory", ASSAY_E_NOMEM, NULL);
    }
    run.summary = (struct cli_summary){
        .job = run.job,
        .signer = &run.signer,
        .name = strcmp(run.path, "-") == 0 ? "standard input" : run.path,
        .map_path = cli_args_value(args, "map"),
        .is_dry = cli_args_has(args, "dry-run")};
    enum cli_exit code = cli_map_file_load(&run.map_file, args, &run.job->map);
    if (code == CLI_DONE) {
        code = read_table(&run, fd);
    }
    if (code == CLI_DONE) {
        code = check_columns(&run);
    }
    if (code == CLI_DONE) {
        code = choose_signer(&run);
    }
    if (code == CLI_DONE) {
        code = run.summary.is_dry ? rehearse(&run) : perform(&run);
    }
    cli_signer_clear(&run.signer);
    if (code == CLI_DONE) {
        code = tell(&run);
    }
    assay_buffer_clear(&run.map_file.text);
    import_job_free(run.job);
    return code;
}
