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

/* Whether an admission takes the place of a grant of the same key. */
bool store_admission_replaces(struct store_view *view,
                              const struct store_admission *admission,
                              const struct assay_authority *old);

/*
 * Signs a grant, whose id is the outcome's. The act must be the root's. The
 * key's grants for the same role with other sign-offs get successors. Those
 * with fewer end after their last records, and their nodes stay in the desk.
 */
void store_act_admit(struct store_act *act,
                     const struct store_admission *admission);

/* Whether the root has signed a desk record in a member's place, when it
 * changed their terms. Such a node has to leave the desk with that member. */
bool store_admission_carried_for(struct store_view *view,
                                 const struct assay_desk_node *node,
                                 struct assay_key *member_out);

/* Whether a node is carried for a membership that has ended since. */
bool store_admission_is_left_behind(struct store_view *view,
                                    const struct assay_desk_node *node);

#endif
