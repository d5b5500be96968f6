/* SPDX-License-Identifier: Apache-2.0 */
#include "spool.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "interrupt.h"
#include "report.h"
#include "system/files.h"

static bool is_listing(const struct cli_command *command)
{
    static const char *const words[] = {"chain", "list",    "log",   "search",
                                        "show",  "similar", "verify"};
    const char *word = command->sub != NULL ? command->sub : command->name;

    for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        if (strcmp(word, words[i]) == 0) {
            return true;
        }
    }
    return false;
}

static enum cli_exit write_out(int memory)
{
    char piece[BUFSIZ];
    off_t at = 0;
    ssize_t len = 0;

    cli_interrupt_release();
    while ((len = pread(memory, piece, sizeof(piece), at)) > 0 &&
           fwrite(piece, 1, (size_t)len, stdout) == (size_t)len) {
        at += len;
    }
    return len < 0 ? cli_report_err("the output", ASSAY_E_IO, NULL)
                   : cli_report_output();
}

void cli_spool_begin(struct cli_spool *spool, const struct cli_command *command)
{
    struct stat output;

    *spool = (struct cli_spool){.memory = -1, .output = -1};
    if (!is_listing(command) || fstat(STDOUT_FILENO, &output) != 0 ||
        !(S_ISFIFO(output.st_mode) || S_ISSOCK(output.st_mode))) {
        return;
    }
    spool->output = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
    spool->memory =
        spool->output < 0 ? -1 : memfd_create("output", MFD_CLOEXEC);
    if (spool->memory < 0) {
        system_files_close(spool->output);
        return;
    }
    (void)dup2(spool->memory, STDOUT_FILENO);
}

enum cli_exit cli_spool_end(struct cli_spool *spool, enum cli_exit code)
{
    if (spool->memory < 0) {
        return code;
    }
    (void)fflush(stdout);
    (void)dup2(spool->output, STDOUT_FILENO);
    (void)close(spool->output);
    enum cli_exit written = write_out(spool->memory);
    (void)close(spool->memory);
    return written == CLI_DONE || code == CLI_INTERRUPTED ? code : written;
}
