/* SPDX-License-Identifier: Apache-2.0 */
/*
 * admit.h - admitting a member, and changing the terms of a role. Not
 * installed.
 */
#ifndef ASSAY_STORE_ACTS_ADMIT_H
#define ASSAY_STORE_ACTS_ADMIT_H

#include "acts.h"
#include "protocol/rules/holding.h"

struct store_admission {
    struct assay_key key;
    enum assay_role role;
    uint32_t signoffs;
    struct assay_bytes name;
    bool is_name_public;
    bool is_for_device; /* It adds a grant, and replaces none. */
};

/* Whether an admission ends a grant of the same key. */
bool store_admission_replaces(const struct store_admission *admission,
                              const struct assay_authority *old);

/*
 * Signs a grant, whose id is the outcome's. The act must be the root's. The
 * key's grants for the same role with other sign-offs end after their last
 * records, and their nodes stay in the desk.
 */
void store_act_admit(struct store_act *act,
                     const struct store_admission *admission);

/* Moves to the next desk record that the root has signed in a member's place
 * when it changed their terms. Begin with a cursor of 0. ASSAY_E_NOT_FOUND at
 * the end; the view's errors. */
ASSAY_MUST_CHECK
enum assay_err store_admission_next_carried(struct store_view *view,
                                            const struct assay_id *team,
                                            const struct assay_key *member,
                                            struct assay_desk_node *node);

#endif
