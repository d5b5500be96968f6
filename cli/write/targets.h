/* SPDX-License-Identifier: Apache-2.0 */
/*
 * targets.h - the records that one command withdraws or erases: the record
 * that was named, and those that belong to it.
 */
#ifndef ASSAY_CLI_WRITE_TARGETS_H
#define ASSAY_CLI_WRITE_TARGETS_H

#include "../context.h"
#include "store/chain/chain.h"

struct cli_targets {
    struct assay_id named;
    /* Whether the command would change anything for a record. */
    bool (*applies)(const void *context, struct store_view *view,
                    const struct store_item *item);
    const void *context;
    struct assay_id *ids; /* Out: malloc'ed; the named one first, if at all. */
    size_t count;
};

/* Finds the records to which the command applies, and makes the named one the
 * subject of its effect. CLI_REFUSED where they are more than one batch takes.
 */
enum cli_exit cli_targets_find(struct cli_context *context,
                               struct cli_targets *targets,
                               struct store_view *view, bool takes_all);

#endif
