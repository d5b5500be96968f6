/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team_nodes.h - what becomes of a desk's nodes when a grant ends. By RECORDS
 * 12.2 a member's nodes leave with them and a root's stay, whichever is a
 * server or a lost laptop, so the planners leave that to a choice. The id of
 * such a choice is the node's key. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_TEAM_NODES_H
#define ASSAY_STORE_ACTS_TEAM_NODES_H

#include "planner.h"

/* What the caller knows of the nodes. */
struct store_nodes_seen {
    struct assay_key here;
    struct store_ids unreached; /* The keys of those that are not in step. */
};

/* Signs a desk record. The address may be none, and may borrow from the view.
 */
void store_act_add_node(struct store_act *act, const struct assay_key *node,
                        struct assay_bytes address);

/* Adds the ids of the desk records of a member's key, or with NULL of the
 * team's root keys. A carried node is its member's. */
void store_act_list_nodes(struct store_act *act, const struct assay_key *member,
                          struct assay_buffer *records);

/* Retracts those of the records that were carried for a grant that has ended.
 */
void store_act_drop_left_behind(struct store_act *act,
                                struct store_ids records);

/* Comes after the revocation of the member who has added these records. */
void store_act_settle_members_nodes(struct store_act *act,
                                    const struct store_nodes_seen *seen,
                                    struct store_ids records);

/* Comes after a rotation. Any node but this one may be the stolen one. */
void store_act_settle_roots_nodes(struct store_act *act,
                                  const struct store_nodes_seen *seen,
                                  struct store_ids records);

/* Comes last in an act that has ended grants after their newest records here.
 * Work that is only on an unreached node falls for good (RECORDS 8.4), so each
 * is a choice. leaver is a member without new terms, or NULL. */
void store_act_await_nodes(struct store_act *act,
                           const struct store_nodes_seen *seen,
                           const struct assay_key *leaver);

#endif
