/* SPDX-License-Identifier: Apache-2.0 */
/*
 * work.h - how far a desk is with a check, and with a whole thread.
 */
#ifndef ASSAY_CLI_RENDER_WORK_H
#define ASSAY_CLI_RENDER_WORK_H

#include "../context.h"
#include "../terminal/term.h"
#include "present/desk/thread_work.h"

/* Adds words such as "waits for approval by Ann or Ben". */
void cli_work_put(struct cli_term *term,
                  const struct present_progress *progress);

/* Prints the counts, the next steps and the link. name is the thread's in the
 * suggested commands. */
enum cli_exit cli_work_print(const struct cli_context *context,
                             const struct present_desk *desk,
                             const struct present_thread_work *work,
                             const char *name, bool allows_private);

#endif
