/* SPDX-License-Identifier: Apache-2.0 */
/*
 * in_use.h - the records of a former partner that rooms here may still show.
 * Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_IN_USE_H
#define ASSAY_STORE_PUBLIC_IN_USE_H

#include "../teams/former.h"

struct store_in_use {
    struct assay_id claim; /* That it belongs to; zeros for a file or name. */
    struct assay_id id;
};

struct store_use {
    uint64_t last_s;     /* When the team's last record arrived. */
    struct assay_id via; /* Of a team that had no tie: a team that names it. */
};

/* Fills an empty array, sorted by claim, with the team's records that have
 * words, their files, and its members' names. Pages of the past show all of a
 * former partner's or ally's. Of another team that doesn't count here, it takes
 * only those that a published record names, so that asking about them gives no
 * draft away. It leaves out those that a partner names which is not among the
 * formers, and has not parted from it. Reads all of the team's records. The
 * view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_in_use_list(struct store_view *view,
                                 const struct store_former *former,
                                 const struct assay_buffer *formers,
                                 struct assay_buffer *records,
                                 struct store_use *use_out);

#endif
