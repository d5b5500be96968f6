/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team.h - what a team's root key does besides admitting (admit.h): it changes
 * the profile, ends memberships, and is replaced. The act must be the root's.
 * A desk that has kept drafts goes on keeping them. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_TEAM_H
#define ASSAY_STORE_ACTS_TEAM_H

#include "protocol/kinds/team.h"
#include "protocol/kinds/team_texts.h"
#include "team_nodes.h"

struct store_profile_change {
    /* Its signoffs bind the checkers. One who needs more than the old rule and
     * the new one keeps those terms. */
    struct assay_profile details;
    struct assay_team_texts texts;
    /* Unless NULL, the rule is for all members, and this is the editors'. */
    const uint32_t *editor_signoffs;
};

/* The site and each text get a record of their own, so that no claim's proof
 * needs them. The outcome's id is the first profile record. */
void store_act_change_profile(struct store_act *act,
                              const struct store_nodes_seen *seen,
                              const struct store_profile_change *change);

/* Signs a profile if the act has ended the reason for which the team's checks
 * began as drafts. */
void store_act_keep_drafts(struct store_act *act);

/* The work under the grants of which a revocation names nothing. */
enum store_rest { STORE_REST_UNSTATED, STORE_REST_GOOD, STORE_REST_VOID };

struct store_revocation {
    struct assay_key key;
    const struct assay_id *grant; /* Only this one ends; NULL: all. */
    /* The last good records. A grant's own id says that none of its log is. */
    struct store_ids last;
    enum store_rest rest;
    struct assay_bytes note;
};

/* Ends grants in one write, so that a stolen key loses all at once. The
 * outcome's id is the first revocation. */
void store_act_revoke(struct store_act *act,
                      const struct store_nodes_seen *seen,
                      const struct store_revocation *revocation);

struct store_rotation {
    struct assay_key spare; /* The act's secret is this key's. */
    uint8_t next_key_hash[ASSAY_HASH_SIZE];
    struct store_ids last; /* Without any, all work of the old key is good. */
    struct assay_bytes note;
};

/* The act goes on under the new root's grant, which is the outcome's id. */
void store_act_rotate(struct store_act *act,
                      const struct store_nodes_seen *seen,
                      const struct store_rotation *rotation);

#endif
