/* SPDX-License-Identifier: Apache-2.0 */
/*
 * edit_import.h - the edit that an import makes of a check. Not installed.
 *
 * It is planned like any edit (edit.h), with three differences. It is laid over
 * the version that it names and no other, so it takes nobody's draft along. It
 * needs no cause, since a source seldom states one. And it publishes nothing
 * that has to wait: an import is published whole.
 */
#ifndef ASSAY_STORE_ACTS_EDIT_IMPORT_H
#define ASSAY_STORE_ACTS_EDIT_IMPORT_H

#include "begin.h"

enum store_import_obstacle {
    STORE_IMPORT_MAY_EDIT,
    STORE_IMPORT_DRAFT_WAITS,
    STORE_IMPORT_HAS_RIVALS,
    /* It is another desk's, has too many wordings, or its parts would keep a
     * speaker that it loses. */
    STORE_IMPORT_FIXED_CLAIM
};

/* Whether a member's import may edit a verdict, and reword its claim unless
 * speaker, that of the new wording, is NULL. The errors are the view's. */
ASSAY_MUST_CHECK
enum assay_err store_import_obstacle_find(
    struct store_view *view, const struct assay_id *grant,
    const struct assay_id *verdict, const struct assay_bytes *speaker,
    enum store_import_obstacle *obstacle_out);

struct store_import_edit {
    struct assay_id
        from; /* The verdict. It may be retracted, and comes back. */
    const struct assay_claim *wording; /* NULL: it stays. */
    bool is_minor;                     /* Of the wording. */
    /* NULL: its fields stay. Then it is minor, too, or has only moved. */
    const struct assay_verdict *verdict;
    struct assay_bytes moved_to;
    /* Signs the new sources on the claim, and gives all that the verdict cites.
     */
    struct store_evidence (*add_sources)(void *context,
                                         const struct assay_id *claim,
                                         bool is_new);
    void *context;
};

/* The outcome's id is the new verdict. */
void store_act_edit_imported(struct store_act *act,
                             const struct store_import_edit *import);

#endif
