/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wordings.h - which wordings of a claim in a proof a takedown covers. Not
 * installed.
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

#endif
