/* SPDX-License-Identifier: Apache-2.0 */
/*
 * members.h - the records of an import, while a batch is written. Failures go
 * to the pen.
 */
#ifndef ASSAY_CLI_CHECKS_MEMBERS_H
#define ASSAY_CLI_CHECKS_MEMBERS_H

#include "pen.h"
#include "store/desk/imports.h"
#include "store/desk/stage.h"
#include "store/transfer/lsn_set.h"

/* Valid until the pen signs. */
struct cli_member {
    struct store_view *view;
    struct store_row row;
    struct store_stage stage;
    struct assay_id on; /* Zeros for a claim. */
};

/* Lists the records from the last to the first. The caller clears the set. */
void cli_members_find(struct cli_pen *pen, const struct assay_id *import,
                      struct store_lsn_set *members);

bool cli_members_read(struct cli_pen *pen, uint64_t lsn,
                      struct cli_member *member_out);

#endif
