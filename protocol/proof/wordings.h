/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wordings.h - what a proof shows of the wordings of a claim: which of them a
 * takedown covers, and which have an outdated text. Not installed.
 */
#ifndef ASSAY_PROTOCOL_PROOF_WORDINGS_H
#define ASSAY_PROTOCOL_PROOF_WORDINGS_H

#include "proof.h"

/* Bounds the work on a stranger's file. RECORDS 14.5: "256 wordings at most" */
#define ASSAY_WORDINGS_MAX 256

struct assay_wordings {
    struct assay_id ids[ASSAY_WORDINGS_MAX];
    size_t count;
};

/* Lists a record and, for a claim, the wordings that are taken down with it
 * (RECORDS 15.2). The list is empty if id is NULL. */
void assay_wordings_find(const struct assay_proof *proof,
                         const struct assay_id *id,
                         struct assay_wordings *wordings_out);

/* False if id is NULL. */
bool assay_wordings_have(const struct assay_wordings *wordings,
                         const struct assay_id *id);

/* Whether the current wording of a joined claim has another text, for all that
 * the proof shows. */
bool assay_wordings_is_outdated(const struct assay_proof *proof,
                                const struct assay_joined *joined,
                                size_t index);

#endif
