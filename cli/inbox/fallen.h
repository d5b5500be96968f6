/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fallen.h - tells a desk of the work that a change of terms has made invalid.
 */
#ifndef ASSAY_CLI_INBOX_FALLEN_H
#define ASSAY_CLI_INBOX_FALLEN_H

#include "desks.h"

/* Prints a note for each such grant of the inbox's desk, during the week
 * after its end has arrived. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_inbox_tell_fallen(const struct cli_inbox *inbox);

#endif
