/* SPDX-License-Identifier: Apache-2.0 */
#include "import_checks.h"

#include "../capture/visit.h"
#include "../report.h"
#include "../restored.h"
#include "../write/confirm.h"
#include "changed_answers.h"
#include "checked_before.h"
#include "questions.h"
#include "refused_rows.h"
#include "store/log.h"
#include "store/url/split.h"
#include "store/view_rules.h"
#include "summary.h"
#include "waiting_changes.h"
#include "workflow/import/articles.h"
#include "workflow/import/cells.h"

#include <stdlib.h>
#include <sys/stat.h>

#define NAMES_SHOWN_MAX 240

static bool is_address(const char *text)
{
    return store_url_begins(assay_bytes_of(text), 0);
}

static bool is_same_file(const char *path, const char *other)
{
    struct stat a;
    struct stat b;

    return stat(path, &a) == 0 &&
           (strcmp(other, "-") == 0 ? fstat(0, &b) : stat(other, &b)) == 0 &&
           a.st_dev == b.st_dev && a.st_ino == b.st_ino;
}

static enum cli_exit read_options(struct cli_import *import,
                                  const struct cli_args *args)
{
    const char *encoding = cli_args_value(args, "encoding");
    const char *refused = cli_args_value(args, "refused");
    const char *first = cli_args_positional(args, 0);

    import->inputs.name = strcmp(first, "-") == 0 ? "standard input" : first;
    import->job->is_forced = cli_args_has(args, "force");
    import->job->says_yes = cli_args_has(args, "yes");
    import->inputs.charset = assay_charset_find(assay_bytes_of(encoding));
    if (!import->context->json && !cli_args_has(args, "quiet") &&
        cli_confirm_asks(args)) {
        import->inputs.answers = &import->map_file;
    }
    for (size_t i = 0; i < args->positional_count; i++) {
        const char *path = cli_args_positional(args, i);

        if (refused != NULL && is_same_file(refused, path)) {
            cli_report("--refused would overwrite %s. Name another file.",
                       path);
            return CLI_USAGE;
        }
        if (args->positional_count > 1 &&
            (is_address(path) || strcmp(path, "-") == 0)) {
            cli_report("%s can't be imported beside other files. Import it "
                       "alone.",
                       path);
            return CLI_USAGE;
        }
    }
    return cli_map_file_load(&import->map_file, args, &import->job->map);
}

static bool has_key_of(const struct cli_context *context,
                       struct store_view *view, const struct assay_id *team)
{
    struct store_key_info *keys = NULL;
    const struct assay_authority *signer = NULL;
    size_t count = 0;
    bool has_key =
        store_keyring_list(context->ledger, &keys, &count) != ASSAY_OK;

    for (size_t i = 0; i < count && !has_key; i++) {
        const struct store_log_query query = {team, &keys[i].key};
        uint64_t after = 0;

        has_key =
            store_view_next_signer(view, &query, &after, &signer) == ASSAY_OK;
    }
    free(keys);
    return has_key;
}

/* A dry run for a team that is named needs no key of it. */
static enum cli_exit choose_signer(struct cli_import *import,
                                   const struct cli_args *args)
{
    struct cli_context *context = import->context;
    struct store_view *view = NULL;
    struct assay_id team;

    if (!cli_args_has(args, "dry-run") || context->team_option == NULL ||
        context->as_option != NULL) {
        return cli_signer_choose(context, false, &import->signer);
    }
    enum cli_exit code = cli_context_open(context, STORE_WRITE);
    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = cli_context_team(view, context->team_option, &team);
    }
    const bool has_key = code == CLI_DONE && has_key_of(context, view, &team);
    store_view_end(view);
    if (code != CLI_DONE) {
        return code;
    }
    return has_key ? cli_signer_choose(context, false, &import->signer)
                   : cli_signer_of_grant(context, &team, &import->signer);
}

static enum cli_exit read_site(struct cli_import *import,
                               const struct cli_args *args)
{
    struct cli_inputs *inputs = &import->inputs;
    const struct website_options options = {
        .takes_archive = cli_args_has(args, "archive"),
        .allows_private = cli_args_has(args, "allow-private")};
    enum cli_exit code = cli_visit_open(import->context, &import->signer.team,
                                        inputs->name, &inputs->site);

    if (code == CLI_DONE) {
        code = cli_answers_reopen(inputs);
    }
    if (code == CLI_DONE) {
        code = cli_visit_run(import->context, inputs->site, options, NULL);
    }
    return code == CLI_DONE ? cli_inputs_add_site(inputs) : code;
}

static enum cli_exit read_paths(struct cli_import *import,
                                const struct cli_args *args)
{
    struct fmt_table *table = &import->job->table;
    enum cli_exit code = CLI_DONE;

    import->inputs.are_several = true;
    if (args->positional_count > 1) {
        import->inputs.name =
            fmt_table_say(table, "%s and %zu more", import->inputs.name,
                          args->positional_count - 1);
    }
    for (size_t i = 0; code == CLI_DONE && i < args->positional_count; i++) {
        code =
            cli_inputs_add_path(&import->inputs, cli_args_positional(args, i));
    }
    if (code == CLI_DONE && table->err == ASSAY_OK && table->row_count == 0) {
        cli_summary_files(import);
        cli_report("there are no checks in %s. See: assay help import",
                   import->inputs.name);
        return CLI_REFUSED;
    }
    return code;
}

static enum cli_exit check_table(struct cli_import *import)
{
    struct fmt_table *table = &import->job->table;
    const char *field = cli_import_lacks(import);
    struct assay_buffer names = {0};

    if (table->err != ASSAY_OK) {
        return cli_import_outcome(import);
    }
    if (field == NULL) {
        return CLI_DONE;
    }
    for (size_t i = 0; i < table->header.count; i++) {
        if (strcmp(table->header.cells[i], "assay-claim") == 0) {
            cli_report(
                "%s lists citations or versions, which can't be imported. To "
                "get a sheet that can, export without --rows.",
                import->inputs.name);
            assay_buffer_clear(&names);
            return CLI_REFUSED;
        }
        assay_buffer_add(&names, assay_bytes_of(i > 0 ? ", " : ""));
        assay_buffer_add(&names, assay_bytes_of(table->header.cells[i]));
    }
    const struct assay_bytes shown = import_cells_shorten(
        table, assay_buffer_bytes(&names), NAMES_SHOWN_MAX);
    cli_report("%s has no column that is clearly the %s. Its header seems to "
               "be row %zu: %.*s. Name the column: --column \"%s=NAME\"",
               import->inputs.name, field, table->header.number, (int)shown.len,
               (const char *)shown.data, field);
    assay_buffer_clear(&names);
    (void)cli_map_file_save(&import->map_file, import->job, &import->tally);
    return CLI_REFUSED;
}

/* A wrong file is named before a missing key is. */
static enum cli_exit begin(struct cli_import *import,
                           const struct cli_args *args, int fd)
{
    const char *first = cli_args_positional(args, 0);
    const bool is_site = fd < 0 && is_address(first);
    enum cli_exit code = is_site ? choose_signer(import, args) : CLI_DONE;

    if (code == CLI_DONE && fd >= 0) {
        code = cli_inputs_add_fd(&import->inputs, first, fd);
    } else if (code == CLI_DONE) {
        code = (is_site ? read_site : read_paths)(import, args);
    }
    if (code == CLI_DONE) {
        code = check_table(import);
    }
    if (code == CLI_DONE && !is_site) {
        code = choose_signer(import, args);
    }
    return code == CLI_DONE && cli_args_has(args, "publish")
               ? cli_import_publish_at_once(import)
               : code;
}

static enum cli_exit rehearse(struct cli_import *import)
{
    const enum cli_exit code = cli_import_plan(import);

    return code == CLI_DONE ? cli_map_file_save(&import->map_file, import->job,
                                                &import->tally)
                            : code;
}

static enum cli_exit perform(struct cli_import *import,
                             const struct cli_args *args)
{
    enum cli_exit code = CLI_DONE;

    if (!import->context->json && !cli_args_has(args, "quiet") &&
        cli_confirm_asks(args)) {
        code = cli_questions_ask(import);
    }
    if (code == CLI_DONE) {
        code = cli_signer_unlock(import->context, &import->signer);
    }
    if (code == CLI_DONE) {
        code = cli_import_sign(import);
    }
    cli_signer_clear(&import->signer);
    return code;
}

/* Old articles without markup are only offered. */
static bool needs_answer(const struct import_job *job)
{
    for (size_t i = 0; i < job->table.row_count; i++) {
        const struct import_entry *entry = &job->entries[i];

        if (import_entry_defers(entry)) {
            return true;
        }
        if (entry->status == IMPORT_ROW_STATUS_WAITING &&
            !(job->inputs[entry->row->file].is_backlog &&
              import_article_is_blank(entry))) {
            return true;
        }
    }
    return false;
}

static enum cli_exit tell(struct cli_import *import,
                          const struct cli_args *args)
{
    const size_t *counts = import->job->counts;
    const char *refused_path = cli_args_value(args, "refused");
    const bool is_loud = !import->context->json && !cli_args_has(args, "quiet");
    const char *first = cli_args_positional(args, 0);
    enum cli_exit code = CLI_DONE;

    if (refused_path != NULL || (counts[IMPORT_ROW_STATUS_REFUSED] > 0 &&
                                 import->inputs.site == NULL)) {
        import->refused_path =
            cli_refusals_save(import->job, refused_path, first);
    }
    if (import->context->json) {
        code = cli_summary_json(import);
    } else if (is_loud) {
        cli_summary_print(import, cli_args_has(args, "dry-run"));
    } else {
        cli_summary_left_out(import);
    }
    if (is_loud && import->is_written) {
        cli_earlier_show(import->context, import->job, import->before_lsn);
    }
    (void)fflush(stdout);
    const bool has_refused = cli_summary_refusals(import);
    cli_questions_print(import);
    cli_answers_note_unused(import->job, args);
    if (code != CLI_DONE || has_refused) {
        return code != CLI_DONE ? code : CLI_REFUSED;
    }
    return needs_answer(import->job) ? CLI_WAITING : CLI_DONE;
}

bool cli_import_is_beyond_a_file(const struct cli_args *args)
{
    const char *first = cli_args_positional(args, 0);
    struct stat about;

    return args->positional_count > 1 ||
           (stat(first, &about) == 0 ? S_ISDIR(about.st_mode)
                                     : is_address(first));
}

enum cli_exit cli_import_checks(struct cli_context *context,
                                const struct cli_args *args, int fd)
{
    const bool is_dry = cli_args_has(args, "dry-run");
    struct cli_import import;
    enum cli_exit code = cli_import_init(&import, context);

    if (code == CLI_DONE) {
        code = read_options(&import, args);
    }
    if (code == CLI_DONE) {
        code = begin(&import, args, fd);
    }
    if (code == CLI_DONE) {
        cli_restored_wait(context);
        code = is_dry ? rehearse(&import) : perform(&import, args);
    }
    enum cli_exit of_inbox = CLI_DONE;

    if (code == CLI_DONE && !is_dry) {
        of_inbox = cli_waiting_changes_save(&import, args);
        cli_inputs_settle(&import.inputs, 1U << IMPORT_ROW_STATUS_NEW |
                                              1U << IMPORT_ROW_STATUS_CHANGED |
                                              1U << IMPORT_ROW_STATUS_SKIPPED);
    }
    if (code == CLI_DONE) {
        code = tell(&import, args);
    }
    cli_import_clear(&import);
    return of_inbox != CLI_DONE ? of_inbox : code;
}
