/* SPDX-License-Identifier: Apache-2.0 */
/* assay resume: ends the wait of a restored ledger. */
#include "../context.h"
#include "../report.h"
#include "store/teams/restored.h"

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
    if (store_restored_state(store_batch_view(batch)) != STORE_BEHIND) {
        store_batch_abort(batch);
        cli_note("This ledger is not waiting. Nothing was changed.");
        return CLI_DONE;
    }
    code = cli_context_batch_end(
        context, batch, cli_context_err(context, store_restored_resume(batch)));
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
               "hours from the backup still wait for an editor.",
    .example = "assay resume",
    .run = run,
};
