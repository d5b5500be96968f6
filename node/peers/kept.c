/* SPDX-License-Identifier: Apache-2.0 */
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
