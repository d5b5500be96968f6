/* SPDX-License-Identifier: Apache-2.0 */
/*
 * whole.h - the claim that a team has split, from one of its parts. Lists and
 * the inbox have such a claim once, with its parts. Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_WHOLE_H
#define ASSAY_STORE_FACT_CHECK_WHOLE_H

#include "wordings.h"

struct store_whole_query {
    struct assay_id team;       /* Only its links count, */
    enum store_scope reader;    /* and for the desk also its drafts. */
    struct store_filter filter; /* The links and claims that may be followed. */
};

/* Finds the outermost claim that a claim is a part of, in its current wording.
 * Of several links, the first counts. Without any, and where links lead into a
 * circle, the result is the current wording of the claim itself. The errors of
 * store_wordings_find. */
ASSAY_MUST_CHECK
enum assay_err store_whole_find(struct store_view *view,
                                const struct store_whole_query *query,
                                const struct assay_id *claim,
                                struct assay_id *whole_out);

#endif
