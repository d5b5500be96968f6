/* SPDX-License-Identifier: Apache-2.0 */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "../context.h"
#include "../report.h"
#include "store/contents.h"

static bool has_database(const char *folder)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof(path), "%s/" STORE_PATH_DATA, folder);
    return access(path, F_OK) == 0;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct assay_fault fault = {0, NULL};
    char *folder = cli_context_folder(context);
    enum cli_exit code = CLI_DONE;
    enum assay_err err;

    (void)args;
    if (folder == NULL) {
        return CLI_ENVIRONMENT;
    }
    err = store_ledger_init(folder, &fault);
    if (err == ASSAY_E_EXISTS && !has_database(folder)) {
        cli_report("%s has other files. A ledger needs an empty folder.",
                   folder);
        code = CLI_ENVIRONMENT;
    } else if (err == ASSAY_E_EXISTS) {
        cli_report("there is already a ledger at %s. Nothing was changed.",
                   folder);
        code = CLI_ENVIRONMENT;
    } else if (err == ASSAY_E_NOT_FOUND) {
        cli_report("%s: the folder cannot be created.", folder);
        code = CLI_ENVIRONMENT;
    } else if (err != ASSAY_OK) {
        code = cli_report_err(folder, err, &fault);
    } else {
        (void)printf("%s\n", folder);
        cli_note("The new ledger is ready. Next, create a key: assay key new "
                 "--name NAME");
    }
    free(folder);
    return code;
}

static const struct cli_option options[] = {{0}};

const struct cli_command cli_cmd_init = {
    .name = "init",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Create a new, empty ledger.",
    .arguments = "",
    .options = options,
    .details = "The ledger is a folder that only you can read. It is created "
               "at --ledger DIR, else $ASSAY_LEDGER, else "
               "$XDG_DATA_HOME/assay, else ~/.local/share/assay.",
    .example = "assay --ledger desk init",
    .run = run,
};
