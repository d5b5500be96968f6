/* SPDX-License-Identifier: Apache-2.0 */
/* assay verdict review: marks a verdict as under review, or ends that. */
#include "../report.h"
#include "../write/statement.h"

static const struct cli_option options[] = {
    {"reason", "TEXT",
     "the reason, for readers (- reads standard input; without it, an editor "
     "opens)",
     false, false},
    {"end", NULL, "end the review and keep the verdict", false, false},
    {0},
};

static enum cli_exit read_target(struct cli_statement *statement)
{
    return cli_context_record(statement->view,
                              cli_args_positional(statement->args, 0),
                              ASSAY_KIND_VERDICT, statement->request);
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes reason)
{
    if (cli_args_has(statement->args, "end")) {
        store_act_end_review(act, statement->request, reason);
    } else {
        store_act_review(act, statement->request, reason);
    }
}

static void warn(struct cli_statement *statement, struct store_act *act)
{
    (void)statement;
    if ((act->outcome.hints & STORE_HINT_MORE_REVIEWS) != 0) {
        cli_note("Several editors began a review of this verdict. This ends "
                 "one; repeat the command for the rest.");
    }
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const struct cli_statement_form form = {
        .name = "review",
        .option = "reason",
        .hint = cli_args_has(args, "end")
                    ? "Tell readers why the verdict stays."
                    : "Tell readers why you are checking the verdict again.",
        .read = read_target,
        .plan = plan,
        .warn = warn};
    struct assay_id verdict;

    return cli_statement_make(context, args, &form, &verdict);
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
