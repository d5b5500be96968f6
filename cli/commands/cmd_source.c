/* SPDX-License-Identifier: Apache-2.0 */
#include "../capture/save_option.h"
#include "../query/resolve.h"
#include "../report.h"
#include "../write/place_details.h"

#include "protocol/kinds/source.h"

struct request {
    struct assay_id claim;
    struct assay_source source;
};

static const struct cli_option options[] = {
    {"stance", "supports|refutes|context",
     "whether it supports or refutes the claim, or gives context", true, false},
    {"url", "URL", "the web address of the evidence", false, false},
    {"capture", "CAPTURE", "the saved copy of the evidence, or its file", false,
     false},
    {"title", "TITLE", "its title (default: that of the saved page)", false,
     false},
    {"quote", "TEXT", "the exact words there that matter", false, false},
    {"prefix", "TEXT", "the words just before the quote", false, false},
    {"suffix", "TEXT", "the words just after the quote", false, false},
    {"in-source", NULL, "quote the page's source code, which readers don't see",
     false, false},
    CLI_PLACE_DETAIL_OPTIONS,
    CLI_SAVE_OPTIONS,
    {"note", "TEXT", "what the evidence says (- reads standard input)", false,
     false},
    {"publish", NULL, "publish it now, without waiting for a verdict", false,
     false},
    {NULL, NULL, NULL, false, false}};

/* No page is saved for a claim that can't be found. */
static enum cli_exit prepare(struct cli_statement *statement)
{
    struct store_view *view = NULL;
    struct request *request = statement->request;
    enum cli_exit code = cli_context_view(statement->context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_resolve_certain(
            statement->context, view, &statement->signer.team,
            cli_args_positional(statement->args, 0), &request->claim);
    }
    store_view_end(view);
    return code == CLI_DONE ? cli_save_option_run(statement) : code;
}

static enum cli_exit read_place(struct cli_statement *statement)
{
    struct request *request = statement->request;
    struct assay_place *place = &request->source.place;
    const enum cli_exit code = cli_statement_place(statement, place);

    if (code == CLI_DONE && !place->has_capture && place->url.data == NULL) {
        cli_report("a source needs a --url or a --capture.");
        return CLI_USAGE;
    }
    return code;
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes note)
{
    struct request *request = statement->request;

    request->source.note = note;
    store_act_source(act, &request->claim, &request->source);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .option = "note", .prepare = prepare, .read = read_place, .plan = plan};
    const char *stance = cli_args_value(args, "stance");
    struct request request = {.claim = {{0}}};

    context->publishing.is_asked = cli_args_has(args, "publish");
    request.source.stance = assay_stance_by_name(assay_bytes_of(stance));
    if (request.source.stance == 0) {
        cli_report("--stance must be supports, refutes or context, not %s.",
                   stance);
        return CLI_USAGE;
    }
    const enum cli_exit code = cli_builder_option(args, "title", FMT_TEXT_TITLE,
                                                  &request.source.title);

    return code == CLI_DONE ? cli_statement_make(context, args, &form, &request)
                            : code;
}

const struct cli_command cli_cmd_source_add = {
    .name = "source",
    .sub = "add",
    .team = CLI_TEAM_HEEDED,
    .summary = "Add evidence for or against a claim.",
    .arguments = "CLAIM",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = CLI_RESOLVE_CERTAIN_HELP
    "\n\nSelect the quote on the page and paste it. If you "
    "give only a --url, readers see that no copy was saved. --capture also "
    "takes a file, and saves it as assay capture does.",
    .example = "assay source add claim1qqqqqqqq --stance refutes --url "
               "https://example.org/statistics --note \"Table 2\"",
    .run = run};
