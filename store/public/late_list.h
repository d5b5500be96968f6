/* SPDX-License-Identifier: Apache-2.0 */
/*
 * late_list.h - what a removal leaves for people to decide: late records, and
 * saved files that still have a check's words. Failures are noted in the
 * visibility. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_LATE_LIST_H
#define ASSAY_STORE_PUBLIC_LATE_LIST_H

#include "visibility.h"

struct store_late_item {
    struct assay_id claim; /* The same for all items of a check. */
    struct assay_id id;
    uint64_t lsn;
    bool needs_editor; /* Else only an operator can show it. */
    /* It has nothing to decide: a sign-off, the link of a late wording, or its
     * text is erased. It only has to be let out with the others. */
    bool is_bare;
};

/* Adds a team's late records of a claim's check to an array. It leaves out
 * those that are retracted but still have their text. */
void store_late_list_check(struct store_visibility *visibility,
                           const struct assay_id *team,
                           const struct assay_id *claim,
                           struct assay_buffer *items);

/* The same for all checks of a team, one after the other. */
void store_late_list_team(struct store_visibility *visibility,
                          const struct assay_id *team,
                          struct assay_buffer *items);

/* Adds to an array the ids of the saved files and threads in which a claim was
 * found, and which the room shows although it withholds or has erased the
 * claim. */
void store_late_list_files(struct store_visibility *visibility,
                           const struct assay_id *claim,
                           struct assay_buffer *ids);

#endif
