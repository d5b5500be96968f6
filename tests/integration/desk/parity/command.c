/* SPDX-License-Identifier: Apache-2.0 */
#include "command.h"

#include <pty.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

extern char **environ;

static void must(bool holds)
{
    if (!holds) {
        abort();
    }
}

static bool ends_with(const struct parity_run *run, const char *end)
{
    const size_t len = strlen(end);

    return run->len >= len &&
           memcmp(run->output + run->len - len, end, len) == 0;
}

/* A proposal has a capital letter, and an empty line accepts it. */
static void answer(int terminal, struct parity_run *run)
{
    const char *line = strrchr(run->output, '\n');
    const char *typed = "\n";

    line = line != nullptr ? line : run->output;
    if (ends_with(run, "Go ahead (y/n)? ")) {
        typed = "y\n";
    } else if (strstr(line, "(Y") == nullptr && strstr(line, "N)") == nullptr) {
        typed = "\x04";
        run->was_asked = true;
    }
    must(write(terminal, typed, strlen(typed)) > 0);
}

/* The program gets one end for its streams from first on. */
static void run_with(char **words, const int ends[static 2], int first,
                     struct parity_run *run)
{
    posix_spawn_file_actions_t actions;
    ssize_t got;
    pid_t child;

    *run = (struct parity_run){};
    must(posix_spawn_file_actions_init(&actions) == 0);
    for (int fd = first; fd <= STDERR_FILENO; fd++) {
        must(posix_spawn_file_actions_adddup2(&actions, ends[1], fd) == 0);
    }
    must(posix_spawn(&child, words[0], &actions, nullptr, words, environ) == 0);
    must(posix_spawn_file_actions_destroy(&actions) == 0 &&
         close(ends[1]) == 0);
    while ((got = read(ends[0], run->output + run->len,
                       sizeof(run->output) - 1 - run->len)) > 0) {
        run->len += (size_t)got;
        if (first == STDIN_FILENO && ends_with(run, ")? ")) {
            answer(ends[0], run);
        }
    }
    must(waitpid(child, &run->status, 0) == child && close(ends[0]) == 0 &&
         WIFEXITED(run->status));
    run->status = WEXITSTATUS(run->status);
}

void parity_run_script(char **words, struct parity_run *run_out)
{
    int ends[2];

    must(pipe(ends) == 0);
    run_with(words, ends, STDOUT_FILENO, run_out);
}

void parity_run_on_terminal(char **words, struct parity_run *run_out)
{
    const struct winsize size = {.ws_row = 24, .ws_col = 80};
    int ends[2];

    must(openpty(&ends[0], &ends[1], nullptr, nullptr, &size) == 0);
    run_with(words, ends, STDIN_FILENO, run_out);
}
