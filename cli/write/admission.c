/* SPDX-License-Identifier: Apache-2.0 */
#include "admission.h"

#include "../report.h"
#include "../terminal/lines.h"
#include "formats/text/display.h"
#include "store/teams/profile.h"
#include "workflow/partners/joining.h"

struct cli_needs cli_admission_needs(uint32_t signoffs)
{
    struct cli_needs needs = {"no sign-off"};

    if (signoffs > 0) {
        (void)snprintf(needs.text, sizeof(needs.text), "%u sign-off%s",
                       (unsigned)signoffs, signoffs == 1 ? "" : "s");
    }
    return needs;
}

enum cli_exit cli_admission_suggest(struct cli_context *context,
                                    const struct assay_id *team,
                                    const struct store_admission *admission)
{
    struct assay_buffer command = {0};
    char id[ASSAY_ID_TEXT_MAX];
    char words[sizeof(id) + 96];

    assay_id_format(ASSAY_ID_KEY, admission->key.bytes, id);
    (void)snprintf(
        words, sizeof(words), " team member %s --role %s --signoffs %u%s", id,
        assay_role_name(admission->role), (unsigned)admission->signoffs,
        admission->is_name_public ? " --public-name" : "");
    cli_shell_begin(&command, context->ledger_option);
    assay_buffer_add(&command, assay_bytes_of(words));
    cli_shell_add(&command, " --name ", admission->name);
    fmt_id_short(ASSAY_ID_TEAM, team->hash, 0, id);
    cli_shell_add(&command, " --team ", assay_bytes_of(id));
    cli_shell_add(&command, " --as ", assay_bytes_of(context->as_option));
    return cli_context_err(context, cli_shell_print(&command));
}

enum cli_exit cli_admission_role(const struct cli_args *args,
                                 enum assay_role *role_out)
{
    const char *text = cli_args_value(args, "role");

    if (text == NULL) {
        return CLI_DONE;
    }
    *role_out = assay_role_by_name(assay_bytes_of(text));
    if (*role_out == 0) {
        cli_report("\"%s\" is not a role. Use checker, editor or archivist.",
                   text);
        return CLI_USAGE;
    }
    return CLI_DONE;
}

enum assay_err cli_admission_signoffs(struct store_view *view,
                                      const struct assay_id *team,
                                      uint32_t *signoffs_out)
{
    struct assay_profile profile;
    const enum assay_err err = store_team_profile(view, team, &profile);

    if (err == ASSAY_OK) {
        *signoffs_out = profile.has_signoffs ? profile.signoffs : 0;
    }
    return err;
}

void cli_admission_plan(void *admission, struct store_act *act,
                        const struct store_nodes_seen *seen)
{
    const struct store_admission *request = admission;

    store_act_admit(act, seen, request);
    (void)store_act_ok(
        act, partners_join_close(act->batch, &act->by.team, &request->key));
}
