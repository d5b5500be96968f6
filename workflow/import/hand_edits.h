/* SPDX-License-Identifier: Apache-2.0 */
/*
 * hand_edits.h - compares a sheet's row with its check field by field, so that
 * what people have edited here stays, and what the sheet has changed comes in.
 *
 * A field's base is the version that has what the sheet last said about it. A
 * cell is old if the base or a version since agrees with it. An old cell gets
 * the value that the check has now, and compare.h then sees only the row's
 * news. Topics and places are compared item by item.
 *
 * As a rule, the base is the last imported version. But an import that keeps a
 * hand edit signs a value that the sheet doesn't have. So it leaves a mark
 * (store/desk/imports.h) from its verdict to that field's base. And if a cell
 * has caught up with a hand edit, that version becomes the base. It gets a mark
 * for the file, also if nothing is signed.
 *
 * Rating, headline and reasons are one field, the finding. If the sheet changes
 * it, but still has a part that was edited here, neither side is known to be
 * the later one. The check then keeps its finding, and the row says so. The
 * same holds for a new rating without reasons, if the check's were written
 * here. To tell that, the reasons also have a base of their own.
 *
 * A finding holds for the words that it was given for. So claim and finding
 * come from different sides only if the claims agree in numbers and denials.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_HAND_EDITS_H
#define ASSAY_WORKFLOW_IMPORT_HAND_EDITS_H

#include "job.h"

/* The single texts, the finding, the topics, the places and the reasons. */
#define IMPORT_HAND_FIELD_COUNT 11
/* Added to a field's number in the mark of a version that a cell has reached.
 */
#define IMPORT_HAND_CAUGHT_UP 0x80U

/* Why none of a row's news can be signed. */
enum import_obstacle {
    IMPORT_OBSTACLE_NONE,
    IMPORT_OBSTACLE_REPLACED, /* The row is an older version. */
    IMPORT_OBSTACLE_WAITING,  /* It would publish somebody's waiting edit. */
    IMPORT_OBSTACLE_RIVALS,   /* The check has two current versions. */
    IMPORT_OBSTACLE_UNRATED   /* Nobody gave that finding for that claim. */
};

/* A mark that the row leaves. */
struct import_base {
    unsigned field;
    struct assay_id version;
};

struct import_hand_edits {
    bool has_old_cell;  /* One differs from the check as it is now. */
    bool has_late_cell; /* One has changed, to a value that was edited away. */
    bool has_old_claim;
    bool keeps_finding;
    bool has_conflict;  /* In the finding. */
    bool lacks_reasons; /* That is the conflict. */
    enum import_obstacle obstacle;
    struct import_base bases[IMPORT_HAND_FIELD_COUNT];
    size_t base_count;
    struct import_base caught_up[IMPORT_HAND_FIELD_COUNT];
    size_t caught_up_count;
};

/* Replaces the row's old cells, and sets entry->hand_edits if the check has
 * changed since its bases. known is the check's current version, which is in
 * job->held before and afterwards. */
void import_hand_edits_keep(struct import_job *job, struct store_view *view,
                            struct import_entry *entry,
                            const struct import_known *known);

#endif
