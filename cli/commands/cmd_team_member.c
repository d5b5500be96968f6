/* SPDX-License-Identifier: Apache-2.0 */
#include "../report.h"
#include "../write/admission.h"
#include "../write/team.h"
#include "protocol/key.h"

static enum cli_exit read_member(const struct cli_team_act *act,
                                 bool has_signoffs,
                                 struct store_admission *admission)
{
    const char *text = cli_args_positional(act->args, 0);
    const struct assay_id *team = &act->signer.team;
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(act->context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code =
            cli_team_read_key(act->context, view, team, text, &admission->key);
    }
    if (code == CLI_DONE && !has_signoffs) {
        code = cli_context_err(
            act->context,
            cli_admission_signoffs(view, team, &admission->signoffs));
    }
    store_view_end(view);
    return code == CLI_DONE && !assay_key_is_prime_order(&admission->key)
               ? cli_report_err(text, ASSAY_E_KEY, NULL)
               : code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct store_admission admission = {
        .name = assay_bytes_of(cli_args_value(args, "name")),
        .is_name_public = cli_args_has(args, "public-name")};
    struct cli_team_act act = {.context = context,
                               .args = args,
                               .plan = cli_admission_plan,
                               .request = &admission};
    bool has_signoffs = false;
    enum cli_exit code = cli_admission_role(args, &admission.role);

    if (code != CLI_DONE ||
        !cli_team_signoffs(args, &has_signoffs, &admission.signoffs)) {
        return CLI_USAGE;
    }
    code = cli_signer_choose(context, true, &act.signer);
    if (code == CLI_DONE) {
        code = read_member(&act, has_signoffs, &admission);
    }
    if (code == CLI_DONE) {
        code = cli_team_act_run(&act);
    }
    cli_signer_clear(&act.signer);
    return code;
}

static const struct cli_option options[] = {
    {"name", "NAME", "the member's name, which only the desk sees", true,
     false},
    {"public-name", NULL, "show the name to everybody", false, false},
    {"role", "checker|editor|archivist", "the member's role", true, false},
    {"signoffs", "K",
     "sign-offs that the member's verdicts need (default: as in the team's "
     "profile)",
     false, false},
    CLI_UNREACHED_OPTION,
    CLI_YES_OPTION,
    {0},
};

const struct cli_command cli_cmd_team_member = {
    .name = "team",
    .sub = "member",
    .team = CLI_TEAM_HEEDED,
    .summary = "Admit a member to your team.",
    .arguments = "KEY",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "KEY is the key1... that \"assay key new\" printed for the new member, "
        "the name of a key in this ledger, or a member's name. The team's root "
        "key must sign. "
        "The command prints the id of the membership.\n\nTo add a colleague "
        "together with their computer, use a link. See: assay help team "
        "invite\n\nAdmitting a member "
        "again replaces their role and sign-offs. Only the archivist's role is "
        "added to another.\n\n"
        "Before stricter terms, the command syncs with the desk's other nodes. "
        "If one that may have the member's work doesn't answer, a terminal "
        "asks, "
        "and a script needs --skip-unreached. "
        "Work that this ledger lacks becomes invalid. The member's next "
        "\"assay sync\" signs it again, as drafts.",
    .example = "assay team member ben --name \"Ben Ito\" --role editor",
    .run = run,
};
