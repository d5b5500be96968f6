/* SPDX-License-Identifier: Apache-2.0 */
/* assay verdict review: marks a verdict as under review, or ends that. */
#include "../report.h"
#include "../write/statement.h"
#include "store/chain/chain.h"

/* The chain's longest page. Verdicts that count come first. */
#define VERDICTS_MAX 4096

static const struct cli_option options[] = {
    {"reason", "TEXT",
     "the reason, for readers (- reads standard input; without it, an editor "
     "opens)",
     false, false},
    {"end", NULL, "end the review and keep the verdict", false, false},
    {0},
};

/* Reads the verdict, if the signer is an editor of its team. */
static enum cli_exit read_verdict(const struct cli_statement *statement,
                                  struct store_row *row_out,
                                  struct store_item *item_out)
{
    const char *text = cli_args_positional(statement->args, 0);
    const struct assay_authority *author = NULL;
    struct assay_id id;
    enum cli_exit code =
        cli_context_record(statement->view, text, ASSAY_KIND_VERDICT, &id);

    if (code == CLI_DONE) {
        code = cli_builder_target(statement->view, &id, row_out, &author);
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (!assay_id_equal(&author->team, &statement->signer.team) ||
        statement->signer.role != ASSAY_ROLE_EDITOR) {
        cli_report("only an editor of the verdict's team can begin or end a "
                   "review. To object to the verdict: assay challenge %s",
                   text);
        return CLI_REFUSED;
    }
    enum assay_err err =
        store_item_fill(statement->view, row_out, false, item_out);
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(text, err, NULL);
}

/* Why readers would not see a mark; NULL if they would. */
static const char *obstacle_of(const struct store_chain_verdict *verdict)
{
    if (verdict->item.is_retracted) {
        return "was withdrawn";
    }
    if (verdict->is_superseded) {
        return "was already replaced by a newer one";
    }
    return verdict->is_published ? NULL : "is not published yet";
}

static enum cli_exit check_current(const struct cli_statement *statement,
                                   const struct store_item *item)
{
    const struct store_chain_options chain_options = {
        .page_max = VERDICTS_MAX,
        .own_teams = &statement->signer.team,
        .own_team_count = 1};
    const struct assay_id *claim =
        assay_record_about(&item->row->record, ASSAY_REL_ON);
    struct store_chain *chain = NULL;
    const char *obstacle = NULL;
    enum assay_err err = claim == NULL
                             ? ASSAY_E_NOT_FOUND
                             : store_chain_walk(statement->view, NULL, claim,
                                                &chain_options, &chain);

    if (err != ASSAY_OK) {
        return cli_report_err("reading the verdict's claim", err, NULL);
    }
    for (size_t i = 0; i < chain->verdict_count; i++) {
        if (assay_id_equal(&chain->verdicts[i].item.id, &item->id)) {
            obstacle = obstacle_of(&chain->verdicts[i]);
        }
    }
    store_chain_free(chain);
    if (obstacle != NULL) {
        cli_report(
            "that verdict %s, so it cannot be under review. Nothing was saved.",
            obstacle);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

static enum cli_exit aim_mark(struct cli_statement *statement)
{
    struct store_row row;
    struct store_item item = {.row = &row};
    enum cli_exit code = read_verdict(statement, &row, &item);

    if (code == CLI_DONE && item.review.is_open) {
        cli_report("that verdict is already under review. Nothing was saved.");
        return CLI_NO;
    }
    if (code == CLI_DONE) {
        code = check_current(statement, &item);
    }
    if (code == CLI_DONE) {
        code = cli_builder_about(&statement->builder, ASSAY_REL_ON, &item.id);
    }
    return code == CLI_DONE ? cli_builder_about(&statement->builder,
                                                ASSAY_REL_REVIEWS, &item.id)
                            : code;
}

static enum cli_exit aim_end(struct cli_statement *statement)
{
    struct store_row row;
    struct store_item item = {.row = &row};
    enum cli_exit code = read_verdict(statement, &row, &item);

    if (code != CLI_DONE) {
        return code;
    }
    if (!item.review.is_open) {
        cli_report("that verdict is not under review. Nothing was saved.");
        return CLI_NO;
    }
    if (item.review.mark_count > 1) {
        cli_note("%zu editors began a review of this verdict. This ends one; "
                 "repeat the command for the rest.",
                 item.review.mark_count);
    }
    return cli_builder_about(&statement->builder, ASSAY_REL_ON,
                             &item.review.mark);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form mark = {
        .kind = ASSAY_KIND_CHALLENGE,
        .option = "reason",
        .hint = "Tell readers why you are checking the verdict again.",
        .aim = aim_mark};
    static const struct cli_statement_form end = {
        .kind = ASSAY_KIND_RETRACT,
        .option = "reason",
        .hint = "Tell readers why the verdict stays.",
        .aim = aim_end};

    return cli_statement_make(context, args,
                              cli_args_has(args, "end") ? &end : &mark, NULL);
}

const struct cli_command cli_cmd_verdict_review = {
    .name = "verdict",
    .sub = "review",
    .team = CLI_TEAM_HEEDED,
    .summary = "Mark a published verdict as under review.",
    .arguments = "VERDICT",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "Any editor of the team can do this, without a sign-off. The mark and "
        "its reason are public at once. Readers see \"under review\" beside "
        "the rating until a new verdict replaces this one, or until you use "
        "--end. The verdict still counts meanwhile.",
    .example = "assay verdict review verdict1qqqqqqqq --reason \"We are "
               "checking the figure.\"",
    .run = run,
};
