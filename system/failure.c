/* SPDX-License-Identifier: Apache-2.0 */
#include "failure.h"

#include "process.h"
#include "protocol/reading/ascii.h"

#include <signal.h>

/* clang-format off */
#define WORDS(name, cause, advice) \
    [SYSTEM_FAILURE_##name] = { \
        "the program that reads the file " cause, \
        "The program that reads the file " cause ". " advice}
/* clang-format on */

static const struct {
    const char *phrase;
    const char *message;
} words[] = {
    WORDS(NOT_STARTED, "is installed, but does not start",
          "Install the system's own package of it."),
    WORDS(TOO_SLOW, "took too much time",
          "Try again when the machine is less busy, or use a smaller file."),
    WORDS(NO_MEMORY, "ran out of memory", "Use a smaller file."),
    WORDS(NO_ROOM, "found the disk full", "Make room, and try again."),
    WORDS(KILLED, "was killed",
          "Check that the machine has free memory, and try again."),
    WORDS(CRASHED, "has crashed", "Get another copy of the file."),
};

/* A child has no locale, so it speaks English. */
static const struct {
    const char *text;
    enum system_failure failure;
} signs[] = {{"no space left on device", SYSTEM_FAILURE_NO_ROOM},
             {"disk quota exceeded", SYSTEM_FAILURE_NO_ROOM},
             {"cannot allocate memory", SYSTEM_FAILURE_NO_MEMORY},
             {"out of memory", SYSTEM_FAILURE_NO_MEMORY},
             {"std::bad_alloc", SYSTEM_FAILURE_NO_MEMORY}};

enum system_failure system_failure_said(struct assay_bytes printed)
{
    for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++) {
        if (assay_ascii_contains(printed, signs[i].text)) {
            return signs[i].failure;
        }
    }
    return SYSTEM_FAILURE_NONE;
}

enum system_failure system_failure_of_exit(int exit_code)
{
    switch (exit_code) {
    case SYSTEM_EXIT_NOT_FOUND:
        return SYSTEM_FAILURE_NOT_STARTED;
    case SYSTEM_EXIT_SIGNAL + SIGALRM:
    case SYSTEM_EXIT_SIGNAL + SIGXCPU:
        return SYSTEM_FAILURE_TOO_SLOW;
    case SYSTEM_EXIT_SIGNAL + SIGABRT:
    case SYSTEM_EXIT_SIGNAL + SIGBUS:
    case SYSTEM_EXIT_SIGNAL + SIGFPE:
    case SYSTEM_EXIT_SIGNAL + SIGILL:
    case SYSTEM_EXIT_SIGNAL + SIGSEGV:
    case SYSTEM_EXIT_SIGNAL + SIGTRAP:
        return SYSTEM_FAILURE_CRASHED;
    case SYSTEM_EXIT_SIGNAL + SIGINT:  /* The user has pressed Ctrl-C. */
    case SYSTEM_EXIT_SIGNAL + SIGXFSZ: /* The input makes too much output. */
        return SYSTEM_FAILURE_NONE;
    default:
        return exit_code > SYSTEM_EXIT_SIGNAL ? SYSTEM_FAILURE_KILLED
                                              : SYSTEM_FAILURE_NONE;
    }
}

const char *system_failure_phrase(enum system_failure failure)
{
    return words[failure].phrase;
}

const char *system_failure_message(enum system_failure failure)
{
    return words[failure].message;
}
