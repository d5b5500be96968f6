/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Preloaded into a node. At SIGUSR2 it tries what confinement forbids, on the
 * file $PROBE_FILE, and logs what has worked.
 */
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static const char *path;
static char link_path[PATH_MAX];

static void say(const char *words, bool is_true)
{
    if (is_true) {
        (void)!write(STDERR_FILENO, words, strlen(words));
    }
}

static bool can_open(int flags)
{
    return close(open(path, flags | O_CLOEXEC)) == 0;
}

static bool can_run_program(void)
{
    const pid_t child = _Fork();
    int status = 0;

    if (child == 0) {
        (void)execl("/bin/true", "true", (char *)NULL);
        _exit(EXIT_FAILURE);
    }
    return waitpid(child, &status, 0) == child && status == 0;
}

static void probe(int number)
{
    const bool reads = can_open(O_RDONLY);
    const bool writes = can_open(O_WRONLY);
    const bool runs = can_run_program();

    (void)number;
    say("event=can-read\n", reads);
    say("event=can-write\n", writes);
    say("event=can-run\n", runs);
    say("event=can-link\n",
        symlink("nowhere", link_path) == 0 && unlink(link_path) == 0);
    say("event=probed\n", true);
}

__attribute__((constructor)) static void begin(void)
{
    path = getenv("PROBE_FILE");
    (void)snprintf(link_path, sizeof(link_path), "%s.link", path);
    (void)sigaction(
        SIGUSR2,
        &(struct sigaction){.sa_handler = probe, .sa_flags = SA_RESTART}, NULL);
}
