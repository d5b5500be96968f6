/* SPDX-License-Identifier: Apache-2.0 */
/* assay restore: a ledger from a backup. */
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

#include "../context.h"
#include "../erasing.h"
#include "../interrupt.h"
#include "../report.h"
#include "store/contents.h"
#include "store/transfer/restore.h"

/* Says where the erasures came from, if no list was given. */
static void tell_of_erasures(const char *folder)
{
    struct store_erasures kept = {NULL, 0, 0};
    char path[PATH_MAX];

    (void)snprintf(path, sizeof(path), "%s/" STORE_PATH_ERASURES, folder);
    enum assay_err err = store_erasures_of_path(&kept, AT_FDCWD, path);
    store_erasures_clear(&kept);
    if (err == ASSAY_OK) {
        cli_note("The list of erasures in %s was applied. If you have a newer "
                 "list or backup: assay --ledger %s erasures import FILE",
                 path, folder);
        return;
    }
    if (err != ASSAY_E_NOT_FOUND) {
        cli_note("A list of erasures in %s is damaged.", path);
    }
    cli_note("No newer list of erasures was given, so any text erased after "
             "this backup is back. Before you start the node, apply a newer "
             "list or backup: assay --ledger %s erasures import FILE",
             folder);
}

static enum cli_exit restore(struct cli_context *context,
                             const struct cli_args *args,
                             const struct store_erasures *erasures)
{
    const char *path = cli_args_positional(args, 0);
    char *folder = cli_context_folder(context);
    struct assay_fault fault = {0, NULL};
    struct cli_watch watch;
    enum cli_exit code = CLI_DONE;
    enum assay_err err;

    if (folder == NULL) {
        return CLI_ENVIRONMENT;
    }
    cli_watch_begin(&watch, "bytes copied");
    err = store_restore_erased(path, folder, erasures, &watch.store, &fault);
    cli_watch_end(&watch);
    if (err == ASSAY_E_EXISTS) {
        cli_report("there is already a ledger at %s. Nothing was changed. To "
                   "restore to another folder, use --ledger DIR.",
                   folder);
        code = CLI_ENVIRONMENT;
    } else if (err == ASSAY_E_STOPPED) {
        cli_report(
            "interrupted. Nothing was left at %s. Run the command again.",
            folder);
        code = CLI_INTERRUPTED;
    } else if (err == ASSAY_E_NOT_FOUND) {
        cli_report("%s does not exist.", path);
        code = CLI_ENVIRONMENT;
    } else if (err == ASSAY_E_CORRUPT) {
        cli_report("%s is damaged, or is not a file from assay backup.", path);
        code = CLI_ENVIRONMENT;
    } else if (err != ASSAY_OK) {
        (void)cli_report_err(path, err, &fault);
        code = CLI_ENVIRONMENT;
    } else {
        cli_note("The records were restored to %s. If you also copied "
                 "captures, keys and node.key, put them there now. To test the "
                 "ledger: assay --ledger %s check",
                 folder, folder);
        if (!cli_args_has(args, "erasures")) {
            tell_of_erasures(folder);
        }
        cli_erasing_enforce(context);
    }
    free(folder);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct store_erasures erasures = {NULL, 0, 0};
    const size_t count = cli_args_count(args, "erasures");
    enum cli_exit code = CLI_DONE;

    for (size_t i = 0; i < count && code == CLI_DONE; i++) {
        code =
            cli_erasing_read(cli_args_value_at(args, "erasures", i), &erasures);
    }
    if (code == CLI_DONE) {
        code = restore(context, args, &erasures);
    }
    store_erasures_clear(&erasures);
    return code;
}

static const struct cli_option options[] = {
    {"erasures", "FILE",
     "a newer list of erasures, a newer backup, or the old ledger's folder "
     "(repeatable)",
     false, true},
    {0},
};

const struct cli_command cli_cmd_restore = {
    .name = "restore",
    .summary = "Create a ledger from a backup.",
    .arguments = "FILE",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "A backup still has the texts that were erased after it was "
               "made. They are erased again if you give --erasures, or restore "
               "into the old ledger's folder.",
    .example = "assay --ledger new restore ledger.mdb",
    .run = run,
};
