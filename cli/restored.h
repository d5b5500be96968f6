/* SPDX-License-Identifier: Apache-2.0 */
/*
 * restored.h - what commands say about a ledger or a desk that came from a
 * copy.
 */
#ifndef ASSAY_CLI_RESTORED_H
#define ASSAY_CLI_RESTORED_H

#include "context.h"
#include "store/erasure/list.h"

/* Waits while the open ledger's node runs and catches up. */
void cli_restored_wait(const struct cli_context *context);

/* Whether the open ledger has not caught up since its restore, and has other
 * nodes to ask. */
bool cli_restored_awaits_peers(const struct cli_context *context);

/* Warns if the open ledger has not caught up since its restore. */
void cli_restored_warn(const struct cli_context *context);

/* Names the set hours of the open ledger that wait for an editor. */
void cli_restored_tell_hours(const struct cli_context *context);

/* Says that removals of members and nodes have to be repeated, if the ledger
 * has a desk. */
void cli_restored_tell_members(const struct cli_context *context);

/* Names the desks whose move waits for an editor. */
void cli_restored_tell_moves(const struct cli_context *context);

/* Names the records whose takedown a list notes, and the open ledger lacks. */
void cli_restored_tell_takedowns(const struct cli_context *context,
                                 const struct store_erasures *list);

/* Before a desk's file is taken in: marks the open ledger as behind if it is
 * new. One that serves other desks is not held up. */
enum cli_exit cli_restored_mark_if_new(struct cli_context *context);

#endif
