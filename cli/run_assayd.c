/* SPDX-License-Identifier: Apache-2.0 */
#include "run_assayd.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "report.h"

/* How the program of a node is called. */
#define PROGRAM "assayd"

/* The program beside our own, where it was installed with it; malloc'ed. */
static char *program_beside(void)
{
    char own[4096];
    ssize_t len = readlink("/proc/self/exe", own, sizeof(own));

    while (len > 0 && own[len - 1] != '/') {
        len--;
    }
    if (len <= 0 || (size_t)len >= sizeof(own)) {
        return NULL;
    }
    size_t size = (size_t)len + sizeof(PROGRAM);
    char *path = malloc(size);
    if (path != NULL) {
        memcpy(path, own, (size_t)len);
        memcpy(path + len, PROGRAM, sizeof(PROGRAM));
    }
    return path;
}

void cli_assayd_exec(char *const *arguments)
{
    char *beside = program_beside();

    (void)fflush(stdout);
    if (beside != NULL && access(beside, X_OK) == 0) {
        (void)execv(beside, arguments);
    }
    (void)execvp(PROGRAM, arguments);
    cli_report("no node is running here, and the program %s cannot be started. "
               "Is it installed?",
               PROGRAM);
    free(beside);
}

static enum cli_exit exec_node(struct cli_context *context, char *address)
{
    char *folder = cli_context_folder(context);
    char name[] = "assay"; /* Its messages are this command's. */
    char ledger[] = "--ledger";
    char log[] = "--log";
    char level[] = "warn";
    char once[] = "--sync-once";
    char json[] = "--json";
    char *arguments[] = {name,  ledger, folder,  log,
                         level, once,   address, context->json ? json : NULL,
                         NULL};

    if (folder == NULL) {
        return CLI_ENVIRONMENT;
    }
    cli_assayd_exec(arguments);
    free(folder);
    return CLI_ENVIRONMENT;
}

enum cli_exit cli_once_exec(struct cli_context *context, const char *address)
{
    char *copied = strdup(address);

    if (copied == NULL) {
        return cli_report_err(address, ASSAY_E_NOMEM, NULL);
    }
    enum cli_exit code = exec_node(context, copied);
    free(copied);
    return code;
}

enum cli_exit cli_once_run(const struct cli_context *context,
                           const char *address)
{
    struct cli_context plain = {.ledger_option = context->ledger_option};
    int status = 0;

    (void)fflush(stdout);
    const pid_t child = fork();
    if (child == 0) {
        int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);

        (void)dup2(nowhere < 0 ? STDERR_FILENO : nowhere, STDOUT_FILENO);
        _exit((int)cli_once_exec(&plain, address));
    }
    if (child < 0 || waitpid(child, &status, 0) < 0) {
        cli_report("%s cannot be run: %s.", PROGRAM, strerror(errno));
        return CLI_ENVIRONMENT;
    }
    if (!WIFEXITED(status)) {
        cli_report("%s was killed. To try again: assay sync %s", PROGRAM,
                   address);
        return CLI_ENVIRONMENT;
    }
    return WEXITSTATUS(status) < CLI_ENVIRONMENT
               ? (enum cli_exit)WEXITSTATUS(status)
               : CLI_ENVIRONMENT;
}
