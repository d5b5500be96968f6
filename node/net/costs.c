/* SPDX-License-Identifier: Apache-2.0 */
#include "costs.h"

#include <string.h>

/* The entry of an address, new ones in place of the one that owes least. */
static struct node_cost *cost_of(struct node_costs *costs,
                                 const struct node_net_origin *origin)
{
    struct node_cost *least = &costs->list[0];

    for (size_t i = 0; i < NODE_COSTS_MAX; i++) {
        struct node_cost *cost = &costs->list[i];

        if (memcmp(&cost->origin, origin, sizeof(*origin)) == 0) {
            return cost;
        }
        if (cost->paid_us < least->paid_us) {
            least = cost;
        }
    }
    *least = (struct node_cost){.origin = *origin};
    return least;
}

uint64_t node_costs_add(struct node_costs *costs,
                        const struct node_net_origin *origin, uint64_t now_ms,
                        uint64_t spent_us)
{
    const uint64_t ahead_us = (uint64_t)NODE_COSTS_AHEAD_MS * 1000;
    const uint64_t most_us = ahead_us + (uint64_t)NODE_COSTS_WAIT_MS * 1000;
    struct node_cost *cost = cost_of(costs, origin);
    uint64_t now_us = now_ms * 1000;
    uint64_t owed_us = cost->paid_us > now_us ? cost->paid_us - now_us : 0;

    owed_us += spent_us * NODE_COSTS_PAUSE;
    owed_us = owed_us < most_us ? owed_us : most_us;
    cost->paid_us = now_us + owed_us;
    return owed_us > ahead_us ? now_ms + (owed_us - ahead_us) / 1000 : now_ms;
}
