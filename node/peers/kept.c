/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The lists of remembered rooms and of allowed readers are in the ledger, and
 * together hold at most 256 nodes. They are not copied to mirrors or into a
 * desk's file. A backup has them, so a restore can bring back a reader that was
 * removed. If a room moves to another host and its old address doesn't
 * redirect, the old address must be removed before the new one is given.
 *
 * A reader learns the ids of a room's node and teams from the room itself, and
 * only the room's TLS certificate shows that the answer is genuine. So the
 * address needs https, or --allow-private. The address of a team's page trusts
 * only that team.
 */
#include "kept.h"

struct node_kept_peer *node_kept_find(struct node_kept *kept,
                                      const struct assay_key *node)
{
    for (size_t i = 0; i < kept->count; i++) {
        if (assay_key_equal(&kept->list[i].address.node, node)) {
            return &kept->list[i];
        }
    }
    return NULL;
}

void node_kept_remove(struct node_kept *kept, struct node_kept_peer *peer)
{
    *peer = kept->list[--kept->count];
}
