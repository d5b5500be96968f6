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

/* Names a team's verdicts that are stale through the retractions after an LSN.
 * Failures are passed over. */
void cli_stale_name(struct cli_context *context, struct store_view *view,
                    const struct assay_id *team, uint64_t after_lsn);

#endif
