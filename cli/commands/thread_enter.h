/* SPDX-License-Identifier: Apache-2.0 */
/*
 * thread_enter.h - assay thread --enter: asks for the checks of a thread, and
 * runs claim add, source add and verdict add with the answers. So it has their
 * rules and messages, and each step is saved before the next is asked for.
 */
#ifndef ASSAY_CLI_COMMANDS_THREAD_ENTER_H
#define ASSAY_CLI_COMMANDS_THREAD_ENTER_H

#include "../context.h"
#include "formats/threads/thread.h"

/* args are those of assay thread. The context has a session and no view. Only
 * drafts are written, whatever the desk's settings. */
enum cli_exit cli_thread_enter(struct cli_context *context,
                               const struct cli_args *args,
                               const struct fmt_thread *thread);

#endif
