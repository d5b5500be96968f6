/* SPDX-License-Identifier: Apache-2.0 */
#include "../archives/import_commands.h"
#include "../finish/finish.h"
#include "../report.h"
#include "../write/statement.h"
#include "store/acts/publish.h"

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes text)
{
    (void)text;
    if (cli_args_has(statement->args, "late")) {
        store_act_let_out_check(act, statement->request);
    } else {
        store_act_publish(act, statement->request);
    }
}

static enum cli_exit run_one(struct cli_context *context,
                             const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .name = "publish", .read = cli_statement_record, .plan = plan};
    struct assay_id id;

    if (cli_args_has(args, "late") && cli_args_has(args, "at")) {
        cli_report("late records can't be scheduled. Leave --at out.");
        return CLI_USAGE;
    }
    const enum cli_exit code = cli_act_options(context, args);

    return code == CLI_DONE ? cli_statement_make(context, args, &form, &id)
                            : code;
}

static const struct cli_option options[] = {
    {"at", "TIME", "publish at this time, such as 2035-10-09T06:00:00Z", false,
     false},
    {"late", NULL, "let out the check's edits that a removal had not seen",
     false, false},
    CLI_FINISH_OPTIONS,
    CLI_EFFECT_OPTIONS,
    {0},
};

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    if (!cli_finish_is_named(args, "a record")) {
        return CLI_USAGE;
    }
    if (!cli_args_has(args, "thread")) {
        return cli_whole_run(context, args, CLI_IMPORT_PUBLISH, run_one);
    }
    if (cli_args_has(args, "late")) {
        cli_report("--late is for one check. Name it in place of --thread.");
        return CLI_USAGE;
    }
    return cli_finish_thread(context, args, false);
}

const struct cli_command cli_cmd_publish = {
    .name = "publish",
    .team = CLI_TEAM_HEEDED,
    .summary = "Publish a draft.",
    .arguments = "[RECORD]",
    .positional_min = 0,
    .positional_max = 1,
    .options = options,
    .details =
        "New claims, sources and saved pages stay in the desk until a verdict "
        "takes them out. If your team's verdicts need a sign-off, or it has "
        "run \"assay team profile --hold yes\", verdicts wait, too. With "
        "--hold no, nothing waits. Drafts are in your ledger and on the nodes "
        "in \"assay desk list\".\n\nThis command publishes what needs no "
        "further sign-off. A verdict goes out with its claim, its approvals, "
        "the sources that it cites, what those are traced to, and their saved "
        "pages. A first verdict that cites nothing takes the sources that its "
        "author has added, and so does a claim without a verdict. Other "
        "sources stay in the desk until you publish them by their ids. "
        "Publishing can't be undone.\n\nWith --at, the command prints the id "
        "of the scheduled publication; \"assay retract\" cancels it, and "
        "leaves the draft. To move the hour, run this command again. A desk "
        "node must be running at that time.\n\nAn edit that a colleague made "
        "without knowing of \"assay retract --all\" or \"assay blackout\" is "
        "late, and readers don't get it. \"assay room list\" lists such "
        "records, and --late lets out all those of a check.\n\nWith the id of "
        "an import, the command publishes all its checks.\n\n" CLI_FINISH_HELP,
    .example = "assay publish claim1qqqqqqqq",
    .run = run,
};
