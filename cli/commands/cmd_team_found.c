/* SPDX-License-Identifier: Apache-2.0 */
#include "../write/found.h"
#include "../write/profile.h"
#include "../write/root_keys.h"
#include "../write/team.h"
#include "protocol/kinds/team.h"

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct cli_signer signer = {.secret = NULL};
    struct assay_profile profile = {0};
    struct cli_builder builder;
    enum cli_exit code = cli_signer_key(context, NULL, &signer);

    if (code == CLI_DONE) {
        code = cli_profile_options(args, &profile);
    }
    if (code == CLI_DONE) {
        code = cli_team_draft(&profile, ASSAY_KIND_FOUND, &builder);
    }
    if (code == CLI_DONE) {
        code = cli_signer_unlock(context, &signer);
    }
    if (code == CLI_DONE) {
        code = cli_found_team(context, args, &signer, &builder);
    }
    cli_signer_clear(&signer);
    return code;
}

static const struct cli_option options[] = {
    {"name", "NAME", "the team's name", true, false},
    {"url", "URL", "the team's web page", false, false},
    {"contact", "TEXT", "how to reach the team", false, false},
    {"lang", "LANG", "a language the team works in (repeatable)", false, true},
    {"hold", "yes|no",
     "yes: even verdicts wait to be published; no: nothing waits (default: "
     "claims, sources and saved pages wait)",
     false, false},
    {"signoffs", "K", "sign-offs that a new member's verdicts need", false,
     false},
    CLI_ROOT_KEYS_OPTION,
    {0},
};

const struct cli_command cli_cmd_team_found = {
    .name = "team",
    .sub = "found",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Create a team. The key that signs becomes its root key.",
    .arguments = "",
    .options = options,
    .details = "Prints the team's id, which never changes. It also creates a "
               "spare key, NAME.next-TEAM, which can replace the root key. If "
               "you work alone, create a team of one.",
    .example = "assay team found --name \"Harbor Desk\" --as ann",
    .run = run,
};
