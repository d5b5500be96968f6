/* SPDX-License-Identifier: Apache-2.0 */
#include <stdlib.h>

#include "../report.h"
#include "../terminal/lines.h"
#include "../write/endings.h"
#include "../write/statement.h"
#include "../write/team.h"
#include "store/acts/admit.h"
#include "store/teams/grants.h"

/* A member's nodes leave with them, also those that the root has added in their
 * place. */
static enum cli_exit drop_carried_nodes(struct cli_context *context,
                                        struct store_batch *batch,
                                        const struct cli_signer *signer,
                                        const struct assay_key *member)
{
    struct store_view *view = store_batch_view(batch);
    struct assay_desk_node node = {.cursor = 0};
    enum cli_exit code = CLI_DONE;
    enum assay_err err = ASSAY_OK;

    while (code == CLI_DONE && (err = store_team_next_node(
                                    view, &signer->team, &node)) == ASSAY_OK) {
        struct store_draft draft = {.kind = ASSAY_KIND_RETRACT,
                                    .about = {{ASSAY_REL_ON, node.record.id}},
                                    .about_count = 1};
        struct assay_key owner;
        struct assay_id id;

        if (store_admission_carried_for(view, &node, &owner) &&
            assay_key_equal(&owner, member) &&
            store_admission_is_left_behind(view, &node)) {
            code = cli_team_put_note(context, batch, signer, &draft,
                                     "The node has left the desk.", &id);
            view = store_batch_view(batch);
        }
    }
    return code == CLI_DONE
               ? cli_context_err(context, assay_allow_not_found(err))
               : code;
}

static void tell_of_kept(const struct store_log *log)
{
    char grant[ASSAY_ID_TEXT_MAX];

    if (log->head_count > 0) {
        assay_id_format(ASSAY_ID_RECORD, log->grant.hash, grant);
        cli_note("What the key signed under its earlier terms stays valid. If "
                 "some of that is not good, run this command with %s in place "
                 "of the key.",
                 grant);
    }
}

/* All endings in one batch: a stolen key loses every grant at once. */
static enum cli_exit write_all(struct cli_context *context,
                               const struct cli_signer *signer,
                               struct cli_endings *endings, const char *note)
{
    struct store_batch *batch = NULL;
    struct assay_id ids[CLI_ENDINGS_MAX];
    enum cli_exit code = cli_context_batch(context, &batch);

    for (size_t i = 0; code == CLI_DONE && i < endings->count; i++) {
        struct store_draft draft = {.kind = ASSAY_KIND_REVOKE,
                                    .grant = &endings->items[i].grant};

        if (!endings->items[i].is_kept) {
            code = cli_team_put_ending(context, batch, signer, &draft, note,
                                       &ids[i]);
        }
    }
    if (code == CLI_DONE) {
        code = drop_carried_nodes(context, batch, signer,
                                  &endings->items[0].log.key);
    }
    code = cli_context_batch_end(context, batch, code);
    if (code != CLI_DONE) {
        return code;
    }
    for (size_t i = 0; i < endings->count; i++) {
        if (endings->items[i].is_kept) {
            tell_of_kept(&endings->items[i].log);
        } else {
            cli_print_id(assay_id_type_of_kind(ASSAY_KIND_REVOKE), ids[i].hash);
        }
    }
    return CLI_DONE;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct cli_signer signer = {.secret = NULL};
    struct cli_endings endings = {.items = NULL};
    struct cli_text note = {.option = "note"};
    enum cli_exit code = cli_signer_choose(context, true, &signer);

    if (code == CLI_DONE) {
        code = cli_endings_find(context, args, &signer.team, &endings);
    }
    if (code == CLI_DONE) {
        code = cli_statement_read(context, &signer, args, &note);
    }
    if (code == CLI_DONE) {
        code = write_all(context, &signer, &endings, note.value);
    }
    free(endings.items);
    cli_signer_clear(&signer);
    return cli_input_text_end(&note, code);
}

static const struct cli_option options[] = {
    {"last", "RECORD", "the last good record that the key signed (repeatable)",
     false, true},
    {"nothing-good", NULL,
     "invalidate everything that the key signed, except records up to a --last",
     false, false},
    {"note", "TEXT", "the reason, which everyone can read", false, false},
    CLI_EFFECT_OPTIONS,
    {0},
};

const struct cli_command cli_cmd_team_revoke = {
    .name = "team",
    .sub = "revoke",
    .team = CLI_TEAM_HEEDED,
    .summary = "Remove a member or a stolen key from your team.",
    .arguments = "KEY",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "The key can no longer sign for the team. To end only one of its "
        "roles, give the id of that member record. Records up to the last good "
        "one stay valid; all later ones become invalid, whatever date they "
        "carry. This includes work from before a change of the member's "
        "terms. Records that one command wrote stay valid together, and so do "
        "a scheduled publication and its check. This cannot be undone; "
        "--dry-run shows which checks would change.",
    .example = "assay team revoke ben --last verdict1qxyz9k2m",
    .run = run,
};
