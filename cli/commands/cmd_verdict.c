/* SPDX-License-Identifier: Apache-2.0 */
#include "../query/resolve.h"
#include "../report.h"
#include "../write/choices.h"
#include "../write/hints.h"
#include "../write/own_sources.h"
#include "../write/verdict_options.h"
#include "formats/text/display.h"
#include "protocol/kinds/ratings.h"

#include <string.h>

struct request {
    struct store_judgement judgement;
    struct cli_ids cites;
    struct cli_ids supersedes;
    struct assay_id basis;
};

static const struct cli_option options[] = {
    {"rating", "RATING", "the rating, such as misleading (see above)", false,
     false},
    {"rationale", "TEXT",
     "the reasons (- reads standard input; without it, an editor opens)", false,
     false},
    {"markdown", NULL, "the reasons are CommonMark, not plain text", false,
     false},
    {"headline", "TITLE", "a headline for the reasons", false, false},
    {"label", "TEXT", "your team's own word for the rating", false, false},
    {"publish", NULL, "if no sign-off is needed: publish at once", false,
     false},
    {"at", "TIME", "if no sign-off is needed: publish at this time", false,
     false},
    {"cite", "SOURCE", "a source for the verdict (repeatable)", false, true},
    {"cite-all", NULL, "cite all of your team's sources on the claim", false,
     false},
    {"rests-on", "VERDICT", "another team's verdict that yours relies on",
     false, false},
    {"supersedes", "VERDICT", "replace only this earlier verdict of your team",
     false, true},
    {"beside", NULL, "keep your team's earlier verdicts on the claim", false,
     false},
    {"correction", "TEXT", "what the earlier verdict got wrong", false, false},
    {"update", "TEXT", "which facts are new since the earlier verdict", false,
     false},
    {"published", "DATE", "when the check first appeared, if not today", false,
     false},
    {"review-url", "URL", "the web address of the published article", false,
     false},
    {"lang", "TAG", "the language of the rationale", false, false},
    CLI_HEADLINE_OPTION,
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

static enum cli_exit read_options(const struct cli_args *args,
                                  struct assay_verdict *verdict)
{
    if (cli_args_has(args, "beside") && cli_args_has(args, "supersedes")) {
        cli_report("use either --beside or --supersedes.");
        return CLI_USAGE;
    }
    const enum cli_exit code = cli_verdict_options(args, verdict);

    return code == CLI_DONE ? cli_verdict_change(args, &verdict->change) : code;
}

static enum cli_exit read_claim(struct cli_statement *statement)
{
    struct request *request = statement->request;

    return cli_resolve_certain(
        statement->context, statement->view, &statement->signer.team,
        cli_args_positional(statement->args, 0), &request->judgement.claim);
}

static enum cli_exit read_request(struct cli_statement *statement)
{
    struct request *request = statement->request;
    const char *basis = cli_args_value(statement->args, "rests-on");
    enum cli_exit code = read_claim(statement);

    if (code == CLI_DONE) {
        code = cli_statement_ids(statement, "supersedes", ASSAY_KIND_VERDICT,
                                 &request->supersedes);
    }
    if (code == CLI_DONE) {
        code = cli_statement_ids(statement, "cite", ASSAY_KIND_SOURCE,
                                 &request->cites);
    }
    if (code == CLI_DONE && basis != NULL) {
        request->judgement.evidence.basis = &request->basis;
        code = cli_context_record(statement->view, basis, ASSAY_KIND_VERDICT,
                                  &request->basis);
    }
    if (code == CLI_DONE) {
        code = read_options(statement->args, &request->judgement.verdict);
    }
    return code == CLI_DONE
               ? cli_own_sources_cite(statement, &request->judgement.claim,
                                      &request->cites)
               : code;
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes rationale)
{
    const struct request *request = statement->request;
    const struct store_ids supersedes = cli_ids_of(&request->supersedes);
    struct store_judgement judgement = request->judgement;

    judgement.verdict.rationale = rationale;
    judgement.evidence.cites = cli_ids_of(&request->cites);
    if (supersedes.count > 0 || cli_args_has(statement->args, "beside")) {
        judgement.supersedes = &supersedes;
    }
    store_act_judge(act, &judgement);
}

static void plan_same(struct cli_statement *statement, struct store_act *act,
                      struct assay_bytes text)
{
    const struct request *request = statement->request;

    (void)text;
    store_act_keep_verdict(act, &request->judgement.claim);
}

static void warn(struct cli_statement *statement, struct store_act *act)
{
    (void)statement;
    cli_hints_report(&act->outcome);
}

static void tell(struct cli_statement *statement,
                 const struct store_outcome *outcome, enum cli_exit code)
{
    char id[ASSAY_ID_TEXT_MAX];

    (void)statement;
    if (code == CLI_DONE && outcome->replaced_count > 0) {
        fmt_id_short(ASSAY_ID_VERDICT, outcome->replaced.hash, 0, id);
        cli_note("This verdict replaces your team's %s%s.", id,
                 outcome->replaced_count > 1 ? " and its other earlier ones"
                                             : "");
    }
}

/* The same verdict takes no option that would make it another. */
static bool has_new_field(const struct cli_args *args)
{
    for (const struct cli_option *at = options; at->name != NULL; at++) {
        if (at->value != NULL && strcmp(at->name, "at") != 0 &&
            cli_args_has(args, at->name)) {
            return true;
        }
    }
    return cli_args_has(args, "beside") || cli_args_has(args, "markdown") ||
           cli_args_has(args, "cite-all");
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .name = "verdict",
        .keeps_hour = true,
        .has_choices = true,
        .option = "rationale",
        .hint = "Give your reasons, so that a reader can follow them from the "
                "sources.",
        .read = read_request,
        .plan = plan,
        .warn = warn,
        .then = tell};
    static const struct cli_statement_form same_form = {.name = "verdict",
                                                        .read = read_claim,
                                                        .plan = plan_same,
                                                        .warn = warn,
                                                        .then = tell};
    const bool is_same = !cli_args_has(args, "rating");
    struct request request = {.cites.count = 0};

    context->publishing.is_asked = cli_args_has(args, "publish");
    enum cli_exit code = cli_act_options(context, args);

    if (code == CLI_DONE && is_same && has_new_field(args)) {
        cli_report("--rating RATING is required. See: assay help verdict add");
        return CLI_USAGE;
    }
    if (code == CLI_DONE) {
        code = cli_verdict_rating(args, &request.judgement.verdict.rating);
    }
    return code == CLI_DONE
               ? cli_statement_make(context, args, is_same ? &same_form : &form,
                                    &request)
               : code;
}

const struct cli_command cli_cmd_verdict_add = {
    .name = "verdict",
    .sub = "add",
    .team = CLI_TEAM_HEEDED,
    .summary = "Give your team's verdict on a claim.",
    .arguments = "CLAIM",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = CLI_RESOLVE_CERTAIN_HELP
    "\n\nRatings: " ASSAY_RATING_NAMES ".\n\nA new verdict replaces "
    "your team's earlier verdicts and drafts on the claim, unless "
    "you add --beside. Say what changed with --correction or "
    "--update.\n\nAfter assay claim correct, leave out --rating and "
    "the reasons to sign the same verdict for the new wording, with "
    "its sources, address and date. Otherwise --rating is "
    "required.\n\nIf you rely on another team's check, name it with "
    "--rests-on. The two then count as one check, and you are told "
    "if that team changes its verdict.",
    .example = "assay verdict add claim1qqqqqqqq --rating misleading "
               "--rationale \"The sample is too small.\" --cite "
               "source1qqqqqqqq",
    .run = run};
