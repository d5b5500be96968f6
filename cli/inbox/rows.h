/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rows.h - what waits in a desk, as JSON (docs/engineers/json.md).
 */
#ifndef ASSAY_CLI_INBOX_ROWS_H
#define ASSAY_CLI_INBOX_ROWS_H

#include "desks.h"

/* Puts the rows, up to limit of each kind, and their counts into a desk's
 * object. The errors of the view and of files; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_inbox_put_rows(struct cli_inbox *inbox, size_t limit,
                                  json_t *desk);

#endif
