/* SPDX-License-Identifier: Apache-2.0 */
/*
 * in_use.h - the records of another team that rooms here may still show. Not
 * installed.
 */
#ifndef ASSAY_STORE_PUBLIC_IN_USE_H
#define ASSAY_STORE_PUBLIC_IN_USE_H

#include "../view.h"
#include "protocol/buffer.h"

struct store_in_use {
    struct assay_id claim; /* That it belongs to; zeros for a file or name. */
    struct assay_id id;
};

/* Begins as zeros. */
struct store_use {
    struct assay_buffer records; /* Of struct store_in_use, sorted by claim. */
    struct assay_buffer users;   /* Ids of the teams that name any of them. */
    uint64_t last_s;             /* When the team's last record arrived. */
};

/* Lists the team's records that have words, their files, and its members'
 * names. Pages of the past show all of a team that has ever counted, and its
 * users are not looked for. Of any other team, it takes only those that a
 * published record names, so that asking about them gives no draft away. Reads
 * all of the team's records. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_use_find(struct store_view *view,
                              const struct assay_id *team, bool has_counted,
                              struct store_use *use);

void store_use_clear(struct store_use *use);

#endif
