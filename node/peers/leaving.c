/* SPDX-License-Identifier: Apache-2.0 */
#include "leaving.h"

#include "../process/clock.h"
#include "store/teams/leaving.h"

#include <stdlib.h>

/* By then, a keeper has noticed that the desk is gone. */
#define TRYING_S ((uint64_t)30 * 86400)

static bool has_heard_since(const struct node_leaving *leaving,
                            const struct store_leaving *left)
{
    for (size_t i = 0; i < left->nodes.count; i++) {
        if (node_states_get(leaving->states, &left->nodes.list[i].key).heard_s >
            left->received_s) {
            return true;
        }
    }
    return false;
}

/* False if no member has an address. */
static bool next_address(struct node_leaving *leaving,
                         const struct store_known_nodes *nodes,
                         struct node_address *address_out)
{
    const struct node_given *given = leaving->given;

    for (size_t i = 0; i < nodes->count; i++) {
        const struct store_known_node *node =
            &nodes->list[leaving->turn++ % nodes->count];

        if (!assay_key_equal(&node->key, &given->key->pair.key) &&
            node_known_read(node, given->config->allows_private != 0,
                            address_out)) {
            return true;
        }
    }
    return false;
}

static void rest(struct node_leaving *leaving)
{
    const uint64_t now_ms = node_clock_ms();

    leaving->due_ms = now_ms + node_known_rest_ms(leaving->began_ms, now_ms);
}

static void tell(struct node_leaving *leaving, const struct store_leaving *left)
{
    const bool is_new = left->lsn != leaving->lsn;
    struct node_address address;

    if (is_new) {
        leaving->lsn = left->lsn;
        leaving->began_ms = node_clock_ms();
        leaving->turn = 0;
    }
    if ((is_new && has_heard_since(leaving, left)) ||
        !next_address(leaving, &left->nodes, &address)) {
        leaving->told_lsn = left->lsn;
        return;
    }
    leaving->is_syncing = node_waits_begin(leaving->waits, NODE_LEAVING_CLIENT,
                                           &address) == ASSAY_OK;
    rest(leaving);
}

void node_leaving_note(struct node_leaving *leaving)
{
    if (leaving->due_ms == UINT64_MAX) {
        leaving->due_ms = 0;
    }
}

/* A member that refuses this node has a roster without the desk. */
void node_leaving_synced(struct node_leaving *leaving,
                         const struct node_sync_result *result)
{
    leaving->is_syncing = false;
    if (result->progress.is_synced || result->refused != NULL) {
        leaving->told_lsn = leaving->lsn;
        leaving->due_ms = 0;
    } else {
        rest(leaving);
    }
}

uint64_t node_leaving_work(struct node_leaving *leaving)
{
    const struct node_given *given = leaving->given;

    if (given->is_alone || node_config_is_mirror(given->config)) {
        return UINT64_MAX;
    }
    while (!leaving->is_syncing && leaving->due_ms <= node_clock_ms()) {
        struct store_leaving left = {.lsn = leaving->told_lsn};

        if (store_leaving_next(given->ledger, node_clock_wall_s() - TRYING_S,
                               &left) != ASSAY_OK) {
            leaving->told_lsn = left.lsn;
            leaving->due_ms = UINT64_MAX;
            break;
        }
        tell(leaving, &left);
        free(left.nodes.list);
    }
    return leaving->is_syncing ? UINT64_MAX : leaving->due_ms;
}
