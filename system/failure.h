/* SPDX-License-Identifier: Apache-2.0 */
/*
 * failure.h - why a sandboxed child did not finish its work, and the words for
 * it. A child that has only refused its input has no failure.
 */
#ifndef ASSAY_SYSTEM_FAILURE_H
#define ASSAY_SYSTEM_FAILURE_H

#include "protocol/bytes.h"

enum system_failure {
    SYSTEM_FAILURE_NONE,
    SYSTEM_FAILURE_NOT_STARTED, /* It is installed, but can't be loaded. */
    SYSTEM_FAILURE_TOO_SLOW,
    SYSTEM_FAILURE_NO_MEMORY,
    SYSTEM_FAILURE_NO_ROOM,
    SYSTEM_FAILURE_KILLED,
    SYSTEM_FAILURE_CRASHED
};

/* The lack of memory or of room that a program's errors name, if any. */
enum system_failure system_failure_said(struct assay_bytes printed);

/* What an exit code of process.h shows by itself. */
enum system_failure system_failure_of_exit(int exit_code);

/* The cause in lower case, without a full stop. Static; NULL for none. */
const char *system_failure_phrase(enum system_failure failure);

/* Two sentences, on the cause and on what to do. Static; NULL for none. */
const char *system_failure_message(enum system_failure failure);

#endif
