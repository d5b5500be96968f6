/* SPDX-License-Identifier: Apache-2.0 */
#include "run_assayd.h"

#include "formats/text/shell.h"
#include "report.h"
#include "system/process.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

struct sync {
    struct cli_context context;
    const char *address;
    bool is_quiet;
};

int cli_assayd_exec(void *argv)
{
    char path[PATH_MAX];

    (void)fflush(stdout);
    system_program_exec(system_program_beside("assayd", path), argv);
    cli_report("no node is running here, and the program assayd cannot be "
               "started. Is it installed?");
    return CLI_ENVIRONMENT;
}

static enum cli_exit exec_sync(struct cli_context *context, const char *address)
{
    char *folder = cli_context_folder(context);
    /* It goes by this command's name, since its messages are this command's. */
    const char *argv[] = {"assay",
                          "--ledger",
                          folder,
                          "--log=warn",
                          "--sync-once",
                          address,
                          context->json ? "--json" : NULL,
                          NULL};

    if (folder != NULL) {
        (void)cli_assayd_exec(argv);
    }
    free(folder);
    return CLI_ENVIRONMENT;
}

static int sync_in_child(void *context)
{
    struct sync *sync = context;

    return sync->is_quiet && freopen("/dev/null", "w", stdout) == NULL
               ? CLI_ENVIRONMENT
               : (int)exec_sync(&sync->context, sync->address);
}

static enum cli_exit run_child(struct sync sync)
{
    const struct system_process process = {
        .orphan_signal = SIGTERM, .in_child = sync_in_child, .context = &sync};

    (void)fflush(stdout);
    const int code = system_process_wait(system_process_start(&process));
    if (code > CLI_ENVIRONMENT) {
        cli_report(
            "assayd was killed or could not start. To try again: assay sync %s",
            fmt_shell_word(sync.address).text);
        return CLI_ENVIRONMENT;
    }
    return (enum cli_exit)code;
}

enum cli_exit cli_sync_run(const struct cli_context *context,
                           const char *address)
{
    return run_child((struct sync){
        {.ledger_option = context->ledger_option}, address, true});
}

enum cli_exit cli_sync_run_and_print(const struct cli_context *context,
                                     const char *address)
{
    return run_child((struct sync){*context, address, false});
}
