/* SPDX-License-Identifier: Apache-2.0 */
/* assay backup: a consistent copy of the records. */
#include "../context.h"
#include "../interrupt.h"
#include "../report.h"
#include "store/check/check.h"

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *path = cli_args_positional(args, 0);
    enum cli_exit code = cli_context_open(context, STORE_READ);
    struct cli_watch watch;
    enum assay_err err;

    if (code != CLI_DONE) {
        return code;
    }
    cli_watch_begin(&watch, "bytes copied");
    store_ledger_watch(context->ledger, &watch.store);
    err = store_backup(context->ledger, path);
    store_ledger_watch(context->ledger, NULL);
    cli_watch_end(&watch);
    if (err == ASSAY_E_STOPPED) {
        cli_report("interrupted. %s was not written. Run the command again.",
                   path);
        return CLI_INTERRUPTED;
    }
    if (err == ASSAY_E_EXISTS) {
        cli_report(
            "%s already exists and was not overwritten. Choose another name.",
            path);
        return CLI_ENVIRONMENT;
    }
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("%s cannot be written, because its folder does not exist.",
                   path);
        return CLI_ENVIRONMENT;
    }
    if (err != ASSAY_OK) {
        (void)cli_report_err(path, err, NULL);
        return CLI_ENVIRONMENT;
    }
    cli_note("%s contains only the records. To back up the saved pages and the "
             "keys as well, copy captures, keys and node.key from %s.",
             path, store_ledger_dir(context->ledger));
    return CLI_DONE;
}

static const struct cli_option options[] = {{0}};

const struct cli_command cli_cmd_backup = {
    .name = "backup",
    .summary = "Copy all records to one file.",
    .arguments = "FILE",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "You can do this while the node and other commands are running. "
               "An existing file is not overwritten. Saved pages, keys and "
               "erased texts are not in the copy. The list of erasures is.",
    .example = "assay backup ledger.mdb",
    .run = run,
};
