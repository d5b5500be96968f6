/* SPDX-License-Identifier: Apache-2.0 */
/*
 * second_opinion.h - judges several proofs of one claim together, to find
 * what the first has left out (docs/engineers/records.md section 14.5). Not
 * installed.
 */
#ifndef ASSAY_PROTOCOL_PROOF_SECOND_OPINION_H
#define ASSAY_PROTOCOL_PROOF_SECOND_OPINION_H

#include "../buffer.h"
#include "proof.h"

/* Rooms that one proof names, and that a reader asks. */
#define ASSAY_ROOMS_MAX 8

enum assay_omission_sort {
    ASSAY_OMITS_RETRACTION,
    ASSAY_OMITS_CORRECTION, /* Of a verdict or of the claim. */
    ASSAY_OMITS_VERDICT, /* Another one by a team that the proof has one of. */
    ASSAY_OMITS_REVOCATION, /* Or a rotation. */
    ASSAY_OMITS_REVIEW,
    ASSAY_OMITS_TAKEDOWN,
    ASSAY_OMITS_BLACKOUT
};

struct assay_omission {
    enum assay_omission_sort sort;
    struct assay_proof_item item; /* The record that was left out. */
    bool is_remark; /* A revocation by which no record of the proof falls. */
};

/* A verdict whose words a proof openly lacks. That is no omission. */
struct assay_withheld {
    struct assay_proof_item item;
    bool is_signed; /* By its own desk; else it is only the room's word. */
};

/* Makes the proof that has the records and paths of both, as far as first knows
 * their teams, in an empty buffer, which the caller clears in any case.
 * ASSAY_E_LIMIT, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_proof_merge(const struct assay_proof *first,
                                 const struct assay_proof *other,
                                 struct assay_buffer *file);

/* Adds a struct assay_omission for each record of merged that first lacks. They
 * live as long as merged. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_proof_omissions(const struct assay_proof *first,
                                     const struct assay_proof *merged,
                                     struct assay_buffer *omissions);

/* The same with a struct assay_withheld for each verdict that was taken down.
 */
ASSAY_MUST_CHECK
enum assay_err assay_proof_withheld(const struct assay_proof *first,
                                    const struct assay_proof *merged,
                                    struct assay_buffer *withheld);

/* Whether the room that made a proof shows in it that it counts a team. */
bool assay_proof_counts_team(const struct assay_proof *proof,
                             const struct assay_id *team);

/* For programs and people; static. */
const char *assay_omission_name(enum assay_omission_sort sort);

#endif
