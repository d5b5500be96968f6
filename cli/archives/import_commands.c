/* SPDX-License-Identifier: Apache-2.0 */
#include "import_commands.h"

#include "../erasing.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../write/statement.h"
#include "approve_import.h"
#include "protocol/rules/holding.h"
#include "store/desk/stage.h"
#include "undo_import.h"

struct request {
    const struct cli_args *args;
    enum cli_import_action action;
    struct assay_id import;
    struct cli_signer signer;
    struct cli_text text;
};

static enum cli_exit find(struct cli_context *context, struct request *request,
                          bool *is_import_out)
{
    const char *text = cli_args_positional(request->args, 0);
    struct store_view *view = NULL;
    struct assay_id_prefix prefix;
    struct store_row row;
    size_t count = 0;

    /* The command itself explains an id that names no single record. */
    if (assay_id_parse(assay_bytes_of(text), &prefix, NULL) != ASSAY_OK ||
        prefix.type != ASSAY_ID_RECORD) {
        return CLI_DONE;
    }
    enum cli_exit code = cli_builder_view(context, &view);
    *is_import_out =
        code == CLI_DONE &&
        store_view_by_prefix(view, &prefix, &request->import, 1, &count) ==
            ASSAY_OK &&
        count == 1 &&
        store_view_by_id(view, &request->import, &row) == ASSAY_OK &&
        row.record.payload.kind == ASSAY_KIND_IMPORT;
    store_view_end(view);
    return code;
}

/* Why the signer can't act on the import; NULL if nothing is in the way. */
static const char *obstacle(const struct request *request,
                            const struct assay_authority *author,
                            const struct assay_authority *by)
{
    const bool is_author = assay_validity_same_person(author, by);
    const bool is_editor = by->role == ASSAY_ROLE_EDITOR;

    if (!assay_id_equal(&author->team, &by->team)) {
        return "that import belongs to another team.";
    }
    if (cli_args_has(request->args, "at")) {
        return "--at doesn't work for an import. Run the command when the hour "
               "has come.";
    }
    if (request->action == CLI_IMPORT_RETRACT) {
        return is_author || is_editor
                   ? NULL
                   : "only its author or an editor can take an import back.";
    }
    if (request->action == CLI_IMPORT_PUBLISH) {
        return assay_holding_may_release(by)
                   ? NULL
                   : "your work needs a sign-off, so you can't publish. Ask an "
                     "editor.";
    }
    if (is_author) {
        return "that import is your own. Another editor has to approve it.";
    }
    return is_editor ? NULL : "only an editor can approve an import.";
}

static enum cli_exit check(struct store_view *view,
                           const struct request *request)
{
    const struct assay_authority *author = NULL;
    const struct assay_authority *by = NULL;
    struct store_stage stage;
    struct store_row row;
    enum cli_exit code =
        cli_builder_target(view, &request->import, &row, &author);

    if (code == CLI_DONE) {
        code = cli_builder_signer(view, &request->signer, &by);
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (store_stage_of(view, &row, &stage) == ASSAY_OK && stage.is_dropped &&
        !cli_args_has(request->args, "erase")) {
        cli_report("that import was taken back already. Nothing was saved.");
        return CLI_NO;
    }
    const char *words = obstacle(request, author, by);
    if (words != NULL) {
        cli_report("%s", words);
    }
    return words != NULL ? CLI_REFUSED : CLI_DONE;
}

static enum cli_exit take_back(struct cli_batch_signer *writer,
                               const struct request *request)
{
    struct cli_undo undo = {.reason = request->text.value,
                            .erases = cli_args_has(request->args, "erase")};

    cli_undo_import(writer, &request->import, &undo);
    const enum cli_exit code = cli_batch_end(writer);
    if (code != CLI_DONE) {
        return code;
    }
    cli_print_id(assay_id_type_of_kind(ASSAY_KIND_RETRACT), writer->first.hash);
    cli_note("The import was taken back. Records withdrawn: %zu.",
             undo.withdrawn_count);
    if (undo.kept_count > 0) {
        cli_note("Records kept because later checks build on them: %zu.",
                 undo.kept_count);
    }
    if (undo.erases) {
        cli_erasing_warn(writer->context);
    }
    return CLI_DONE;
}

static enum cli_exit release(struct cli_batch_signer *writer,
                             const struct request *request)
{
    if (request->action == CLI_IMPORT_ENDORSE) {
        cli_import_approve(writer, &request->import, request->text.value);
    }
    const bool is_lacking = !cli_import_publish(writer, &request->import);
    const enum cli_exit code = cli_batch_end(writer);

    if (code != CLI_DONE) {
        return code;
    }
    if (writer->count > 0) {
        cli_note("Approved %zu verdict%s.%s", writer->count,
                 writer->count == 1 ? "" : "s",
                 is_lacking
                     ? " The import needs another editor's sign-off, too."
                     : "");
    } else if (is_lacking) {
        cli_report("the import needs another sign-off, which will publish it. "
                   "An editor runs: assay endorse %s",
                   cli_args_positional(request->args, 0));
        return CLI_REFUSED;
    } else if (writer->context->publishing.released_count == 0) {
        cli_report("nothing of this import waits. Nothing was saved.");
        return CLI_NO;
    }
    return CLI_DONE;
}

enum cli_exit cli_whole_run(struct cli_context *context,
                            const struct cli_args *args,
                            enum cli_import_action action,
                            cli_import_other_fn other)
{
    struct request request = {
        .args = args, .action = action, .text = {.option = "note"}};
    struct cli_batch_signer writer = {.context = context,
                                      .signer = &request.signer};
    struct store_view *view = NULL;
    bool is_import = false;
    enum cli_exit code = find(context, &request, &is_import);

    if (!is_import) {
        return code == CLI_DONE ? other(context, args) : code;
    }
    if (action == CLI_IMPORT_RETRACT) {
        request.text = (struct cli_text){
            .option = "reason", .hint = "Say why the import is taken back."};
    }
    code = cli_signer_choose(context, false, &request.signer);
    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = check(view, &request);
    }
    store_view_end(view);
    if (code == CLI_DONE) {
        code =
            cli_statement_read(context, &request.signer, args, &request.text);
    }
    if (code == CLI_DONE) {
        cli_batch_begin(&writer);
        code = (action == CLI_IMPORT_RETRACT ? take_back : release)(&writer,
                                                                    &request);
    }
    cli_signer_clear(&request.signer);
    return cli_input_text_end(&request.text, code);
}
