/* SPDX-License-Identifier: Apache-2.0 */
/*
 * covers.h - what commands need to know about takedowns, and about the reach of
 * an operator's hiding and erasing. The ledger is open, and has no view.
 */
#ifndef ASSAY_CLI_WRITE_COVERS_H
#define ASSAY_CLI_WRITE_COVERS_H

#include "../context.h"
#include "store/public/cover.h"

/* What keeps a record out of the room of its own team; zeros after a failure.
 */
struct store_cover cli_cover_of(const struct cli_context *context,
                                const struct assay_id *id);

/* Says so below a command's output, if readers don't see a record. */
void cli_cover_tell_takedown(const struct cli_context *context,
                             struct store_view *view,
                             const struct assay_id *id);

/* If the command has published onto a covered check, says so in place of the
 * usual note. */
void cli_cover_tell_unseen(struct cli_context *context);

/* Warns if this is a node of the record's desk that the others don't follow,
 * and returns whether it is. */
bool cli_cover_warn_if_local(const struct cli_context *context,
                             const struct assay_id *id);

/* Names the blacked-out copy of a record, if it has one. */
void cli_cover_tell_copy(const struct cli_context *context,
                         const struct assay_id *id);

#endif
