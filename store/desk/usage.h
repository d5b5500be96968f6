/* SPDX-License-Identifier: Apache-2.0 */
/*
 * usage.h - how much each team's saved files take, on the disk or in the
 * bucket. A file counts once for each team that has a capture of it. Not
 * installed.
 */
#ifndef ASSAY_STORE_DESK_USAGE_H
#define ASSAY_STORE_DESK_USAGE_H

#include "../view.h"
#include "protocol/buffer.h"

struct store_usage {
    struct assay_id team;
    uint64_t file_count;
    uint64_t size;
};

/* Fills an empty buffer with a struct store_usage for each team that has files,
 * or only for one team. Looks at every capture. The view's errors, and
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_usage_count(struct store_ledger *ledger,
                                 const struct assay_id *only,
                                 struct assay_buffer *list);

/* A team's entry, which is added if need be; NULL without memory. */
struct store_usage *store_usage_of(struct assay_buffer *list,
                                   const struct assay_id *team);

/* A running node notes what each team may take, so that commands can show it.
 * Reading fails if no node has noted it. */
void store_usage_note_quota(struct store_ledger *ledger, uint64_t quota);
bool store_usage_noted_quota(struct store_ledger *ledger, uint64_t *quota_out);

#endif
