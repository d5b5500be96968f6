/* SPDX-License-Identifier: Apache-2.0 */
#include "../query/resolve.h"
#include "../render/brief_words.h"
#include "../render/claim_words.h"
#include "../report.h"
#include "../write/covers.h"
#include "../write/statement.h"
#include "formats/text/display.h"

static const struct cli_option options[] = {
    {"note", "TEXT", "a note for readers", false, false},
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

struct request {
    enum assay_relation relation;
    struct assay_id from;
    struct assay_id to;
};

static enum cli_exit find_end(struct cli_statement *statement, size_t position,
                              struct assay_id *id_out)
{
    const struct request *request = statement->request;
    const char *text = cli_args_positional(statement->args, position);

    if (request->relation == ASSAY_REL_RESTS_ON) {
        return cli_context_record(statement->view, text, ASSAY_KIND_SOURCE,
                                  id_out);
    }
    return cli_resolve_certain(statement->context, statement->view,
                               &statement->signer.team, text, id_out);
}

/* The same words are another claim if somebody else said them, or at another
 * time. */
static void show_end(struct store_view *view, const struct assay_id *id)
{
    struct assay_claim claim;
    struct cli_term term;
    struct store_row row;

    if (store_view_by_id(view, id, &row) != ASSAY_OK ||
        assay_claim_read(row.record.body, &claim, NULL) != ASSAY_OK) {
        return;
    }
    cli_term_open(&term, stderr, NULL);
    cli_claim_put(&term, &(struct cli_claim_words){.words.text = claim.text,
                                                   .style = CLI_BOLD});
    cli_end(&term);
    cli_put(&term, CLI_PLAIN,
            claim.speaker.len > 0 ? "Said by " : "No speaker");
    cli_brief_text(&term, CLI_PLAIN, claim.speaker, 1);
    cli_put(&term, CLI_PLAIN, claim.said.len > 0 ? ", " : ", no date");
    if (claim.said.len > 0) {
        cli_brief_date(&term, claim.said);
    }
    cli_end(&term);
    cli_term_close(&term);
}

static enum cli_exit read_ends(struct cli_statement *statement)
{
    struct request *request = statement->request;
    enum cli_exit code = find_end(statement, 0, &request->from);

    if (code == CLI_DONE) {
        code = find_end(statement, 2, &request->to);
    }
    if (code == CLI_DONE && request->relation == ASSAY_REL_SAME_AS &&
        (cli_is_terminal(stderr) || statement->context->effect.is_dry_run)) {
        show_end(statement->view, &request->from);
        show_end(statement->view, &request->to);
    }
    return code;
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes note)
{
    const struct request *request = statement->request;

    store_act_link(act, &request->from, request->relation, &request->to, note);
}

/* A hiding has taken only the parts that were there. */
static void tell(struct cli_statement *statement,
                 const struct store_outcome *outcome, enum cli_exit code)
{
    const struct request *request = statement->request;
    (void)outcome;

    if (code != CLI_DONE || request->relation != ASSAY_REL_PART_OF) {
        return;
    }
    const struct store_cover cover =
        cli_cover_of(statement->context, &request->to);
    char part[ASSAY_ID_TEXT_MAX];

    if (cover.is_hidden) {
        fmt_id_short(ASSAY_ID_CLAIM, request->from.hash, 0, part);
        cli_note(
            "That whole is hidden here, but its new part is not. To hide it, "
            "too: assay hide %s",
            part);
    }
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {.name = "link",
                                                   .option = "note",
                                                   .read = read_ends,
                                                   .plan = plan,
                                                   .then = tell};
    const char *name = cli_args_positional(args, 1);
    const uint64_t named = assay_relation_by_name(assay_bytes_of(name));
    struct request request = {.relation = (enum assay_relation)named};

    if (named != ASSAY_REL_RESTS_ON && !assay_relation_is_link(named)) {
        cli_report("\"%s\" is not a relation. Use same-as, contradicts, "
                   "part-of, translation-of, repeats, replaces or apart. For "
                   "two sources, use rests-on.",
                   name);
        return CLI_USAGE;
    }
    return cli_statement_make(context, args, &form, &request);
}

const struct cli_command cli_cmd_link = {
    .name = "link",
    .sub = NULL,
    .team = CLI_TEAM_HEEDED,
    .summary = "Say how two claims, or two sources, are related.",
    .arguments = "CLAIM RELATION CLAIM",
    .positional_min = 3,
    .positional_max = 3,
    .options = options,
    .details = "RELATION is same-as, contradicts, part-of, translation-of, "
               "repeats, replaces (the first claim is worded better) or apart "
               "(they are not the same claim).\n\nsame-as, replaces and apart "
               "can change the headline of a published check. If your work "
               "needs a sign-off, the link waits until an editor publishes "
               "it.\n\nWith rests-on, give two sources: the first has its "
               "facts from the second, as an article has from a study.",
    .example = "assay link claim1qqqqqqqq repeats claim1pppppppp",
    .run = run};
