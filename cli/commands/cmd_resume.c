/* SPDX-License-Identifier: Apache-2.0 */
/* assay resume: ends the wait of a restored ledger. */
#include "../context.h"
#include "../report.h"
#include "store/teams/restored.h"

static enum assay_err give_up_old_mirrors(struct store_batch *batch,
                                          bool *has_any_out)
{
    struct store_restored_node node = {.asking = STORE_NOT_TRIED};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_restored_next(store_batch_view(batch), &node)) ==
               ASSAY_OK) {
        if (node.asking == STORE_MIRROR_TOO_OLD) {
            node.asking = STORE_MIRROR_GIVEN_UP;
            err = store_restored_note(batch, &node);
            *has_any_out = true;
        }
    }
    return assay_allow_not_found(err);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    (void)args;
    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    if (code != CLI_DONE) {
        return code;
    }
    bool has_old_mirror = false;
    enum assay_err err = give_up_old_mirrors(batch, &has_old_mirror);

    if (err == ASSAY_OK && !has_old_mirror &&
        store_restored_state(store_batch_view(batch)) != STORE_BEHIND) {
        store_batch_abort(batch);
        cli_note("This ledger is not waiting. Nothing was changed.");
        return CLI_DONE;
    }
    if (err == ASSAY_OK) {
        err = store_restored_resume(batch);
    }
    code = cli_context_batch_end(context, batch, cli_context_err(context, err));
    if (code == CLI_DONE) {
        cli_note("The ledger is served as it is. Peers and mirrors are still "
                 "asked when they connect.");
    }
    return code;
}

static const struct cli_option options[] = {{0}};

const struct cli_command cli_cmd_resume = {
    .name = "resume",
    .summary = "Serve a restored ledger without waiting for peers.",
    .arguments = "",
    .options = options,
    .details = "After assay restore, the node first asks its peers and mirrors "
               "what was taken back since the backup, and commands that "
               "publish warn. That ends by itself. Use this command if the "
               "node must not wait, or if no node runs for this ledger. Set "
               "hours from the backup still wait for an editor.\n\nMirrors "
               "that assay status lists as too old then copy this ledger, and "
               "show again what was hidden or taken down after the backup.",
    .example = "assay resume",
    .run = run,
};
