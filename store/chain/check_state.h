/* SPDX-License-Identifier: Apache-2.0 */
/*
 * check_state.h - the states in which a check can be.
 */
#ifndef ASSAY_STORE_CHAIN_CHECK_STATE_H
#define ASSAY_STORE_CHAIN_CHECK_STATE_H

/* The state of a check. The first that fits holds. */
enum store_state {
    STORE_STATE_REPLACED,  /* Another wording than the one that is shown. */
    STORE_STATE_WITHDRAWN, /* The claim was retracted. */
    STORE_STATE_RATED,
    STORE_STATE_REWORDED,      /* Only an earlier text was rated. */
    STORE_STATE_BASIS_CHANGED, /* The desk's borrowed verdict is stale. */
    STORE_STATE_RETRACTED,
    STORE_STATE_TAKEN_DOWN, /* The verdict is hidden or taken down. */
    STORE_STATE_ERASED,     /* The verdict or the claim. */
    STORE_STATE_IN_PARTS,   /* Only its parts were rated. */
    STORE_STATE_ELSEWHERE,  /* Checked by a desk that has not signed it. */
    STORE_STATE_NONE
};

#endif
