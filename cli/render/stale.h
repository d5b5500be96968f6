/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stale.h - tells a desk that a check which it relies on has changed.
 */
#ifndef ASSAY_CLI_RENDER_STALE_H
#define ASSAY_CLI_RENDER_STALE_H

#include "paging.h"
#include "store/public/changed_checks.h"

/* Writes the command that deals with a changed check, without "assay". Returns
 * the words that lead up to it. */
const char *cli_stale_advise(const struct store_changed_check *check,
                             char command_out[CLI_ADVICE_MAX]);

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
