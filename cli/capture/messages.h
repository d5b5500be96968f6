/* SPDX-License-Identifier: Apache-2.0 */
/*
 * messages.h - the sentences for the codes of workflow/capture/job.h.
 */
#ifndef ASSAY_CLI_CAPTURE_MESSAGES_H
#define ASSAY_CLI_CAPTURE_MESSAGES_H

#include "../command.h"
#include "workflow/capture/job.h"

/* Prints why a job has failed, if it has, and returns the exit code. */
enum cli_exit cli_capture_report(const struct capture_job *job,
                                 enum capture_reason reason);

void cli_capture_note(enum capture_note note, const char *subject,
                      uint64_t number);

#endif
