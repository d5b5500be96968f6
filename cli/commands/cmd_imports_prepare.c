/* SPDX-License-Identifier: Apache-2.0 */
#include "../archives/files.h"
#include "../archives/import_commands.h"
#include "../archives/sign_blackout.h"
#include "../archives/summary.h"
#include "../archives/waiting_changes.h"
#include "../capture/visit.h"
#include "../report.h"
#include "protocol/reading/ascii.h"

#include <fcntl.h>
#include <unistd.h>

/* The descriptors of the files' bytes, and of the unsigned records. */
#define FILES_FD 3
#define RECORDS_FD 4
#define REQUEST_MIB 1

static bool is_action(const json_t *request, const char *name)
{
    return assay_ascii_is(fmt_doc_text(request, "action"), name);
}

static enum cli_exit refuse_request(void)
{
    cli_report("the request is not as docs/engineers/desk-api.md describes it. "
               "To import a file yourself, use: assay import FILE");
    return CLI_USAGE;
}

static enum cli_exit read_map(struct cli_import *import, const json_t *lines)
{
    struct fmt_remark remark;

    for (size_t i = 0; i < json_array_size(lines); i++) {
        const char *line = json_string_value(json_array_get(lines, i));

        if (!fmt_map_read_line(&import->job->map, assay_bytes_of(line),
                               &remark)) {
            cli_report("the line \"%s\" %s", line, remark.words);
            return CLI_REFUSED;
        }
    }
    return cli_context_err(import->context, fmt_map_err(&import->job->map));
}

/* The browser knows no paths, so a file is known again by its name. */
static enum cli_exit read_files(struct cli_import *import, const json_t *files)
{
    struct fmt_table *table = &import->job->table;
    struct assay_buffer bytes = {0};
    size_t begin = 0;
    enum cli_exit code =
        json_array_size(files) > 0
            ? cli_files_read(FILES_FD, "the upload", FMT_TABLE_FILE_MIB, &bytes)
            : refuse_request();

    import->inputs.are_several = json_array_size(files) > 1;
    for (size_t i = 0; code == CLI_DONE && table->err == ASSAY_OK &&
                       i < json_array_size(files);
         i++) {
        const json_t *file = json_array_get(files, i);
        const char *name = fmt_table_keep(table, fmt_doc_text(file, "name"));
        const size_t size =
            (size_t)json_integer_value(json_object_get(file, "size"));

        if (size > bytes.len - begin) {
            code = refuse_request();
            break;
        }
        import->inputs.name = import->inputs.are_several ? "the upload" : name;
        cli_inputs_add(
            &import->inputs, name,
            assay_ascii_slice(assay_buffer_bytes(&bytes), begin, begin + size),
            fmt_table_say(table, "desk:%s", name));
        begin += size;
    }
    assay_buffer_clear(&bytes);
    return code;
}

static enum cli_exit read_inputs(struct cli_import *import,
                                 const json_t *request)
{
    const char *url = json_string_value(json_object_get(request, "url"));
    enum cli_exit code = read_map(import, json_object_get(request, "map"));

    import->inputs.is_for_app = true;
    import->job->shows_all_changes = true;
    import->job->is_forced = json_is_true(json_object_get(request, "force"));
    if (code == CLI_DONE && url == NULL) {
        code = read_files(import, json_object_get(request, "files"));
    } else if (code == CLI_DONE) {
        import->inputs.name = url;
        code = cli_visit_open(import->context, &import->signer.team, url,
                              &import->inputs.site);
        code = code == CLI_DONE ? cli_inputs_add_site(&import->inputs) : code;
    }
    if (code == CLI_DONE && json_is_true(json_object_get(request, "publish"))) {
        code = cli_import_publish_at_once(import);
    }
    return code == CLI_DONE ? cli_import_outcome(import) : code;
}

/* Of more files than a command could name, the first stands for the rest. */
static enum cli_exit tell_inbox(const struct cli_import *import,
                                const json_t *files)
{
    struct cli_args args = {};

    while (args.positional_count < json_array_size(files) &&
           args.positional_count < CLI_ARGS_MAX) {
        const json_t *file = json_array_get(files, args.positional_count);

        args.positionals[args.positional_count++] =
            fmt_table_keep(&import->job->table, fmt_doc_text(file, "name"));
    }
    return cli_waiting_changes_save(import, &args);
}

static enum cli_exit prepare_import(struct cli_context *context,
                                    const json_t *request,
                                    struct cli_signer *signer)
{
    const bool is_signed = is_action(request, "import");
    struct cli_import import;
    enum cli_exit code = cli_import_init(&import, context);

    import.signer = *signer;
    signer->secret = NULL; /* The import has it now. */
    if (code == CLI_DONE) {
        code = read_inputs(&import, request);
    }
    if (code == CLI_DONE && cli_import_lacks(&import) == NULL) {
        code = (is_signed ? cli_import_sign : cli_import_plan)(&import);
    }
    /* No signature follows a plan in which all changes wait. */
    if (code == CLI_DONE && import.job->entries != NULL &&
        (is_signed || import.job->counts[IMPORT_ROW_STATUS_NEW] +
                              import.job->counts[IMPORT_ROW_STATUS_CHANGED] ==
                          0)) {
        code = tell_inbox(&import, json_object_get(request, "files"));
    }
    if (code == CLI_DONE) {
        cli_inputs_settle(&import.inputs,
                          is_signed ? 1U << IMPORT_ROW_STATUS_SKIPPED : 0);
        code = cli_summary_json(&import);
    }
    cli_import_clear(&import);
    return code;
}

static enum cli_exit prepare_whole(struct cli_context *context,
                                   const json_t *request,
                                   const struct cli_signer *signer)
{
    struct cli_whole whole = {
        .action = is_action(request, "approve")   ? CLI_IMPORT_ENDORSE
                  : is_action(request, "publish") ? CLI_IMPORT_PUBLISH
                                                  : CLI_IMPORT_RETRACT,
        .signer = *signer,
        .text = json_string_value(json_object_get(request, "reason")),
        .takes_all = json_is_true(json_object_get(request, "all")),
        .erases = json_is_true(json_object_get(request, "erase"))};

    if (!fmt_doc_id(request, "import", ASSAY_ID_RECORD, whole.import.hash) ||
        (whole.action == CLI_IMPORT_RETRACT &&
         !is_action(request, "retract"))) {
        return refuse_request();
    }
    struct store_view *view = NULL;
    struct store_row row;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);
    const bool is_import =
        code == CLI_DONE &&
        store_view_by_id(view, &whole.import, &row) == ASSAY_OK &&
        row.record.payload.kind == ASSAY_KIND_IMPORT;
    store_view_end(view);
    code = is_import ? cli_whole_check(context, &whole) : refuse_request();
    return code == CLI_DONE ? cli_whole_act(context, &whole) : code;
}

static enum cli_exit prepare(struct cli_context *context, const json_t *request)
{
    struct cli_signer signer = {.secret = NULL};
    struct assay_id grant;

    if (!fmt_doc_id(request, "grant", ASSAY_ID_RECORD, grant.hash) &&
        !fmt_doc_id(request, "grant", ASSAY_ID_TEAM, grant.hash)) {
        return refuse_request();
    }
    context->effect.is_dry_run = true;
    context->unsigned_fd = RECORDS_FD;
    enum cli_exit code = cli_signer_of_grant(context, &grant, &signer);
    if (code == CLI_DONE) {
        code = cli_signer_unlock(context, &signer);
    }
    if (code == CLI_DONE && is_action(request, "blackout")) {
        code = cli_blackout_prepare(context, request, &signer);
    } else if (code == CLI_DONE) {
        code = is_action(request, "plan") || is_action(request, "import")
                   ? prepare_import(context, request, &signer)
                   : prepare_whole(context, request, &signer);
    }
    cli_signer_clear(&signer);
    context->publishing = (struct cli_publishing){0}; /* Nothing is out yet. */
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct assay_buffer text = {0};

    (void)args;
    /* Else the ledger's own files would get these numbers. */
    if (fcntl(FILES_FD, F_GETFD) < 0 || fcntl(RECORDS_FD, F_GETFD) < 0) {
        return refuse_request();
    }
    enum cli_exit code =
        cli_files_read(STDIN_FILENO, "the request", REQUEST_MIB, &text);
    json_t *request = code == CLI_DONE ? json_loadb((const char *)text.data,
                                                    text.len, 0, NULL)
                                       : NULL;
    if (code == CLI_DONE) {
        code = prepare(context, request);
    }
    json_decref(request);
    assay_buffer_clear(&text);
    return code;
}

const struct cli_command cli_cmd_imports_prepare = {
    .name = "imports",
    .sub = "prepare",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Prepare an import for a key in a browser; assayd runs this.",
    .arguments = "",
    .details =
        "It reads a request of the desk app from standard input, and the "
        "files' bytes from descriptor 3. It prints the plan, and writes "
        "the records without signatures to descriptor 4. No record "
        "reaches the ledger.",
    .example = "assay imports prepare <request.json 3<checks.csv 4>unsigned",
    .run = run,
};
