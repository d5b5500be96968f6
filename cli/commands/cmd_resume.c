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
    if (!store_restored_may_lack(store_batch_view(batch))) {
        store_batch_abort(batch);
        cli_note("This ledger is not waiting to catch up after a restore. "
                 "Nothing was changed.");
        return CLI_DONE;
    }
    code = cli_context_batch_end(
        context, batch,
        cli_context_err(context, store_restored_give_up(batch)));
    if (code == CLI_DONE) {
        cli_note("The node no longer waits before it serves this ledger. It "
                 "still catches up with peers and mirrors when they connect.");
    }
    return code;
}

const struct cli_command cli_cmd_resume = {
    .name = "resume",
    .summary = "Serve a restored ledger without waiting for peers.",
    .arguments = "",
    .details =
        "After assay restore, the node first asks its peers and mirrors what "
        "was retracted, taken down or erased since the backup. Meanwhile it "
        "serves no pages, and commands that publish print a warning. The wait "
        "ends automatically. Use this command if the node must not wait, or if "
        "no node runs for this ledger. Scheduled publications from the backup "
        "stay on hold until an editor schedules them again.",
    .example = "assay resume",
    .run = run,
};
