/* SPDX-License-Identifier: Apache-2.0 */
/*
 * finish.h - the commands endorse and publish, for all checks of a thread.
 */
#ifndef ASSAY_CLI_FINISH_FINISH_H
#define ASSAY_CLI_FINISH_FINISH_H

#include "../thread_option.h"

/* clang-format off */
#define CLI_FINISH_OPTIONS \
    CLI_THREAD_OPTION("all checks of this thread: a file, address or id"), \
    {"leave-out", "CLAIM", "with --thread: not this check", false, true}
/* clang-format on */

#define CLI_FINISH_HELP                                                        \
    "With --thread, it takes all checks of a thread that have a verdict, and " \
    "never the thread's private file. On a terminal it shows what goes out, "  \
    "and you can leave checks out by their numbers. It names those that "      \
    "can't "                                                                   \
    "go on; the exit code is 1 if none can. With --at, each check gets a "     \
    "schedule of its own."

/* Whether a command line names either a thread or one record, which it calls
 * what. Reports it if not. */
bool cli_finish_is_named(const struct cli_args *args, const char *what);

/* Shows the checks of --thread, asks, and signs. With approves, the member
 * gives her sign-offs, too. CLI_NO if no check can go on. */
enum cli_exit cli_finish_thread(struct cli_context *context,
                                const struct cli_args *args, bool approves);

#endif
