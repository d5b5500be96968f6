/* SPDX-License-Identifier: Apache-2.0 */
/*
 * joint.h - what the current verdicts on joined claims amount to, counting
 * checks and not their echoes (docs/engineers/records.md, section 9.7).
 */
#ifndef ASSAY_PROTOCOL_RULES_JOINT_H
#define ASSAY_PROTOCOL_RULES_JOINT_H

#include "basis.h"
#include "joining.h"
#include "standing.h"

/* What a verdict is in the joint standing. */
enum assay_part {
    ASSAY_PART_NONE, /* Not current, or its team has judged a better wording. */
    ASSAY_PART_CHECK,
    ASSAY_PART_REPEAT,
    ASSAY_PART_STALE,
    ASSAY_PART_WITHHELD /* Taken down or hidden, but the asker can read it. */
};

/* One verdict that is current, or would be if its body were there. */
struct assay_voice {
    struct assay_id id;
    struct assay_id team;
    struct assay_id origin; /* Who made the check. */
    enum assay_rating rating;
    enum assay_part part;
    size_t claim_index;   /* Among the joined claims. */
    bool never_gives_way; /* To its team's verdict on a later wording. */
    bool is_concurrent;   /* With another version; then it doesn't, either. */
};

struct assay_joint {
    enum assay_standing standing;
    size_t check_count;
    size_t team_count;   /* Teams with a check or a repeat. */
    size_t repeat_count; /* Those of them that only repeat. */
    size_t stale_count;  /* Verdicts that are left out as stale. */
    size_t ratings[ASSAY_RATING_COUNT + 1]; /* Checks, by enum assay_rating. */
    size_t origin_count; /* Who made the checks: one may have made several. */
};

/* Whether a verdict has a voice; one without a body must also be no draft and
 * no blacked-out copy. It then has no part, but its team's verdicts on earlier
 * wordings still stop counting. */
bool assay_joint_has_voice(const struct assay_finding *finding);

struct assay_voice assay_joint_voice(const struct assay_finding *finding,
                                     const struct assay_basis *basis,
                                     size_t claim_index);

/* Weighs the voices, in time n log n. Changes their order, and the part of
 * those that give way. joined may be NULL for one claim alone. */
struct assay_joint assay_joint_of(struct assay_voice *voices, size_t count,
                                  const struct assay_joined *joined);

/* What a headline may say beyond the standing. */
struct assay_summary {
    size_t desk_count; /* The origins, but no more than the teams. */
    bool contradicts;  /* A check is on the true side, and one on the false. */
};

struct assay_summary assay_joint_summary(const struct assay_joint *joint);

/* "check", "repeat", "stale", "withheld"; NULL for none. */
const char *assay_part_name(enum assay_part part);

#endif
