/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team_proof.h - checks a desk's proof: that of its name and its texts
 * (docs/engineers/records.md section 10.6). Not installed.
 */
#ifndef ASSAY_PROTOCOL_PROOF_TEAM_PROOF_H
#define ASSAY_PROTOCOL_PROOF_TEAM_PROOF_H

#include "../kinds/team_texts.h"

/* The name and the texts borrow from the proof. */
struct assay_team_proof {
    struct assay_id team;
    struct assay_bytes name;
    struct assay_team_texts texts;
    bool has_root_fork;
    size_t record_count;
    size_t bodiless_count;
};

/* Checks every signature. The errors are those of assay_proof_open. */
ASSAY_MUST_CHECK
enum assay_err assay_team_proof_open(struct assay_bytes file,
                                     struct assay_team_proof *proof_out);

#endif
