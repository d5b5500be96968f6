/* SPDX-License-Identifier: Apache-2.0 */
#include "guard.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

#define EXIT_ENVIRONMENT 4

/* A signal handler has no context. */
/* NOLINTNEXTLINE(cppcoreguidelines-avoid-non-const-global-variables) */
static const char *name = "assay";

static void on_signal(int number)
{
    const char *const parts[] = {
        name, ": the ledger's database is damaged, or its disk is failing or "
              "full.\nCheck the disk, then run: assay check --repair\n"};

    (void)number;
    for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++) {
        if (write(STDERR_FILENO, parts[i], strlen(parts[i])) < 0) {
            break;
        }
    }
    _exit(EXIT_ENVIRONMENT);
}

static void catch_signal(int number)
{
    struct sigaction action = {.sa_handler = on_signal};

    (void)sigemptyset(&action.sa_mask);
    (void)sigaction(number, &action, NULL);
}

void store_guard_begin(const char *program)
{
    name = program;
    catch_signal(SIGBUS);
}

void store_guard_widen(void)
{
    catch_signal(SIGSEGV);
    catch_signal(SIGFPE);
    catch_signal(SIGABRT);
}
