/* SPDX-License-Identifier: Apache-2.0 */
#include "kept.h"

/* Learnt peers leave room for those that the operator may add, and allies for
 * partners. A few allies are dialled in any case, and pass on the rest. */
#define PARTNERS_UP_TO (NODE_KEPT_MAX * 5 / 8)
#define ALLIES_UP_TO (NODE_KEPT_MAX / 2)
#define ALLIES_MIN 3

static size_t count_allies(const struct node_kept *kept,
                           const struct node_known *known)
{
    size_t count = 0;

    for (size_t i = 0; i < kept->count; i++) {
        count += node_known_is_only_ally(known, &kept->list[i].address.node);
    }
    return count;
}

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

bool node_kept_wants(const struct node_kept *kept,
                     const struct node_known *known,
                     const struct assay_key *node)
{
    const size_t ally_count = count_allies(kept, known);

    if (!node_known_is_only_ally(known, node)) {
        return kept->count - ally_count < PARTNERS_UP_TO;
    }
    return kept->count < ALLIES_UP_TO ||
           (ally_count < ALLIES_MIN &&
            kept->count < PARTNERS_UP_TO + ALLIES_MIN);
}

struct node_kept_peer *node_kept_last_ally(struct node_kept *kept,
                                           const struct node_known *known)
{
    for (size_t i = kept->count; i > 0; i--) {
        struct node_kept_peer *peer = &kept->list[i - 1];

        if (peer->is_learnt &&
            node_known_is_only_ally(known, &peer->address.node)) {
            return peer;
        }
    }
    return NULL;
}

struct node_kept_peer *node_kept_surplus(struct node_kept *kept,
                                         const struct node_known *known)
{
    return kept->count > PARTNERS_UP_TO + ALLIES_MIN
               ? node_kept_last_ally(kept, known)
               : NULL;
}
