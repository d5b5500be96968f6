/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_sync.h - syncs with a desk's other nodes before and after a grant ends.
 *
 * After a restore, the nodes that have not answered since count among them,
 * since a partner may have the desk's later work. The ledger must be open for
 * writing, without a view, and is so afterwards.
 */
#ifndef ASSAY_CLI_WRITE_DESK_SYNC_H
#define ASSAY_CLI_WRITE_DESK_SYNC_H

#include "../context.h"

bool cli_desk_has_other_nodes(struct cli_context *context,
                              const struct assay_id *team);

/* Notes the nodes that it could not sync with in the context's effect. */
enum cli_exit cli_desk_sync(struct cli_context *context,
                            const struct cli_args *args,
                            const struct assay_id *team);

/* CLI_WAITING if the desk has other nodes, none has synced, and no node runs
 * here. */
enum cli_exit cli_desk_send(struct cli_context *context,
                            const struct cli_args *args,
                            const struct assay_id *team);

#endif
