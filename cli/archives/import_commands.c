/* SPDX-License-Identifier: Apache-2.0 */
#include "import_commands.h"

#include "../erasing.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "../write/statement.h"
#include "approve_import.h"
#include "formats/text/display.h"
#include "protocol/rules/holding.h"
#include "store/desk/stage.h"
#include "undo_import.h"

static enum cli_exit find(struct cli_context *context, const char *text,
                          struct assay_id *import_out, bool *is_import_out)
{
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
    *is_import_out = code == CLI_DONE &&
                     store_view_by_prefix(view, &prefix, import_out, 1,
                                          &count) == ASSAY_OK &&
                     count == 1 &&
                     store_view_by_id(view, import_out, &row) == ASSAY_OK &&
                     row.record.payload.kind == ASSAY_KIND_IMPORT;
    store_view_end(view);
    return code;
}

/* Why the signer can't act on the import; NULL if nothing is in the way. */
static const char *obstacle(const struct cli_whole *whole,
                            const struct assay_authority *author,
                            const struct assay_authority *by)
{
    const bool is_author = assay_validity_same_person(author, by);
    const bool is_editor = by->role == ASSAY_ROLE_EDITOR;

    if (!assay_id_equal(&author->team, &by->team)) {
        return "that import belongs to another team.";
    }
    if (whole->action == CLI_IMPORT_RETRACT) {
        return is_author || is_editor
                   ? NULL
                   : "only its author or an editor can take an import back.";
    }
    if (whole->action == CLI_IMPORT_PUBLISH) {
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
                           const struct cli_whole *whole)
{
    const struct assay_authority *author = NULL;
    const struct assay_authority *by = NULL;
    struct store_stage stage;
    struct store_row row;
    enum cli_exit code =
        cli_builder_target(view, &whole->import, &row, &author);

    if (code == CLI_DONE) {
        code = cli_builder_signer(view, &whole->signer, &by);
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (store_stage_of(view, &row, &stage) == ASSAY_OK && stage.is_dropped &&
        !whole->erases) {
        cli_report("that import was taken back already. Nothing was saved.");
        return CLI_NO;
    }
    const char *words = obstacle(whole, author, by);
    if (words != NULL) {
        cli_report("%s", words);
    }
    return words != NULL ? CLI_REFUSED : CLI_DONE;
}

static enum cli_exit take_back(struct cli_batch_signer *writer,
                               const struct cli_whole *whole)
{
    struct cli_undo undo = {.reason = whole->text,
                            .erases = whole->erases,
                            .takes_all = whole->takes_all};

    cli_undo_import(writer, &whole->import, &undo);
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
    if (undo.has_withdrawals) {
        cli_note("The checks that it withdrew stay withdrawn. They are "
                 "proposed again once they are back on the website.");
    }
    if (undo.later_count > 0) {
        cli_note("Later wordings and corrections that stay: %zu. An editor can "
                 "take them along with --all.",
                 undo.later_count);
    }
    if (undo.erases) {
        cli_erasing_warn(writer->context);
    }
    return CLI_DONE;
}

static enum cli_exit release(struct cli_batch_signer *writer,
                             const struct cli_whole *whole)
{
    if (whole->action == CLI_IMPORT_ENDORSE) {
        cli_import_approve(writer, &whole->import, whole->text);
    }
    const bool is_lacking = !cli_import_publish(writer, &whole->import);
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
        char id[ASSAY_ID_TEXT_MAX];

        fmt_id_short(ASSAY_ID_RECORD, whole->import.hash, 0, id);
        cli_report("the import needs another sign-off, which will publish it. "
                   "An editor runs: assay endorse %s",
                   id);
        return CLI_REFUSED;
    } else if (writer->context->publishing.released_count == 0) {
        cli_report("nothing of this import waits. Nothing was saved.");
        return CLI_NO;
    }
    return CLI_DONE;
}

enum cli_exit cli_whole_check(struct cli_context *context,
                              const struct cli_whole *whole)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = check(view, whole);
    }
    store_view_end(view);
    return code;
}

enum cli_exit cli_whole_act(struct cli_context *context,
                            const struct cli_whole *whole)
{
    struct cli_batch_signer writer = {.context = context,
                                      .signer = &whole->signer};

    cli_batch_begin(&writer);
    return (whole->action == CLI_IMPORT_RETRACT ? take_back : release)(&writer,
                                                                       whole);
}

enum cli_exit cli_whole_run(struct cli_context *context,
                            const struct cli_args *args,
                            enum cli_import_action action,
                            cli_import_other_fn other)
{
    struct cli_whole whole = {.action = action,
                              .erases = cli_args_has(args, "erase"),
                              .takes_all = cli_args_has(args, "all")};
    struct cli_text text = {.option = "note"};
    bool is_import = false;
    enum cli_exit code =
        find(context, cli_args_positional(args, 0), &whole.import, &is_import);

    if (!is_import) {
        return code == CLI_DONE ? other(context, args) : code;
    }
    if (cli_args_has(args, "at")) {
        cli_report("--at doesn't work for an import. Run the command when the "
                   "hour has come.");
        return CLI_REFUSED;
    }
    if (action == CLI_IMPORT_RETRACT) {
        text = (struct cli_text){.option = "reason",
                                 .hint = "Say why the import is taken back."};
    }
    code = cli_signer_choose(context, false, &whole.signer);
    if (code == CLI_DONE) {
        code = cli_whole_check(context, &whole);
    }
    if (code == CLI_DONE && action != CLI_IMPORT_RETRACT &&
        !context->effect.has_shown) {
        code = cli_import_name_gone(context, &whole.import);
    }
    if (code == CLI_DONE) {
        code = cli_statement_read(context, &whole.signer, args, &text);
    }
    if (code == CLI_DONE) {
        whole.text = text.value;
        code = cli_whole_act(context, &whole);
    }
    cli_signer_clear(&whole.signer);
    return cli_input_text_end(&text, code);
}
