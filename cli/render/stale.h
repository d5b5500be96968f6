/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stale.h - tells a desk that a check which it relies on has changed.
 */
#ifndef ASSAY_CLI_RENDER_STALE_H
#define ASSAY_CLI_RENDER_STALE_H

#include "paging.h"

/* Lists the stale verdicts of --team, or of the ledger's own teams. */
enum cli_exit cli_stale_list(struct cli_context *context,
                             const struct cli_args *args,
                             struct store_view *view);

/* After a command on a terminal: a note, if such a change has arrived since the
 * last one. Failures are passed over; the next command tries again. */
void cli_stale_tell(struct cli_context *context);

#endif
