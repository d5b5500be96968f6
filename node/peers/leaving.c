/* SPDX-License-Identifier: Apache-2.0 */
#include "leaving.h"

#include "../process/clock.h"
#include "store/teams/leaving.h"
#include "system/array.h"

#include <stdlib.h>

/* By then, a keeper has noticed that the desk is gone. */
#define TRYING_S ((uint64_t)30 * 86400)

/* A separation that no member is known to have. */
struct untold {
    uint64_t lsn;
    uint64_t began_ms;
    uint64_t due_ms;
    size_t turn;  /* Which node is next. */
    bool is_told; /* A partner has compared since, so it only has to be dropped.
                   */
};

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

/* Moves to the separation after left->lsn. The caller frees its nodes. */
static bool read_next(const struct node_leaving *leaving,
                      struct store_leaving *left)
{
    return store_leaving_next(leaving->given->ledger,
                              node_clock_wall_s() - TRYING_S, left) == ASSAY_OK;
}

static void find_new(struct node_leaving *leaving)
{
    struct store_leaving left = {.lsn = leaving->seen_lsn};

    while (read_next(leaving, &left)) {
        const struct untold untold = {.lsn = left.lsn,
                                      .began_ms = node_clock_ms()};

        if (!has_heard_since(leaving, &left)) {
            SYSTEM_ARRAY_ADD(&leaving->untold, untold);
        }
        free(left.nodes.list);
    }
    leaving->seen_lsn = left.lsn;
    leaving->has_looked = true;
}

static struct untold *first_of(const struct node_leaving *leaving)
{
    return system_array_items(&leaving->untold);
}

static void drop_first(struct node_leaving *leaving)
{
    struct untold *all = first_of(leaving);

    leaving->untold.len -= sizeof(*all);
    all[0] = all[leaving->untold.len / sizeof(*all)];
}

static void rest_first(struct node_leaving *leaving)
{
    struct untold *untold = first_of(leaving);
    const uint64_t now_ms = node_clock_ms();

    untold->due_ms = now_ms + node_known_rest_ms(untold->began_ms, now_ms);
}

static int compare_due(const void *left, const void *right)
{
    return system_array_order(((const struct untold *)left)->due_ms,
                              ((const struct untold *)right)->due_ms);
}

/* False if no member has an address. */
static bool next_address(struct node_leaving *leaving,
                         const struct store_leaving *left,
                         struct node_address *address_out)
{
    const struct node_given *given = leaving->given;

    for (size_t i = 0; i < left->nodes.count; i++) {
        const size_t at = first_of(leaving)->turn++ % left->nodes.count;
        const struct store_known_node *node = &left->nodes.list[at];

        if (!assay_key_equal(&node->key, &given->key->pair.key) &&
            node_known_read(node, given->config->allows_private != 0,
                            address_out)) {
            leaving->asks_keeper = at < left->keeper_count;
            return true;
        }
    }
    return false;
}

/* The desk may have joined again or been expelled, or the time may be up. */
static void tell_first(struct node_leaving *leaving)
{
    const uint64_t lsn = first_of(leaving)->lsn;
    struct store_leaving left = {.lsn = lsn - 1};
    struct node_address address;
    const bool is_open = !first_of(leaving)->is_told &&
                         read_next(leaving, &left) && left.lsn == lsn;

    if (is_open && next_address(leaving, &left, &address)) {
        leaving->is_syncing =
            node_waits_begin(leaving->waits, NODE_LEAVING_CLIENT, &address) ==
            ASSAY_OK;
        rest_first(leaving);
    } else if (is_open && left.is_partner) {
        first_of(leaving)->due_ms = UINT64_MAX; /* It has to dial. */
    } else {
        drop_first(leaving);
    }
    free(left.nodes.list);
}

void node_leaving_clear(struct node_leaving *leaving)
{
    assay_buffer_clear(&leaving->untold);
}

void node_leaving_note(struct node_leaving *leaving)
{
    leaving->has_looked = false;
}

void node_leaving_meet(struct node_leaving *leaving, struct node_link *link)
{
    const struct untold *all = first_of(leaving);

    if (link->purpose != NODE_FROM_OUTSIDE && !leaving->is_syncing) {
        return;
    }
    for (size_t i = 0; i < leaving->untold.len / sizeof(*all); i++) {
        struct store_leaving left = {.lsn = all[i].lsn - 1};
        const bool is_open = !all[i].is_told && read_next(leaving, &left) &&
                             left.lsn == all[i].lsn && left.is_partner;

        for (size_t at = 0; is_open && at < left.nodes.count; at++) {
            if (assay_key_equal(&left.nodes.list[at].key, link->node)) {
                link->parted_lsn = left.lsn;
            }
        }
        free(left.nodes.list);
    }
}

void node_leaving_compared(struct node_leaving *leaving,
                           const struct node_link *link)
{
    struct untold *all = first_of(leaving);

    for (size_t i = 0; i < leaving->untold.len / sizeof(*all); i++) {
        all[i].is_told |= all[i].lsn == link->parted_lsn;
    }
}

/* A keeper that refuses this node knows that the desk is gone. Any other member
 * may have left itself, or may have an older roster. */
void node_leaving_synced(struct node_leaving *leaving,
                         const struct node_sync_result *result)
{
    const struct assay_control_progress *progress = &result->progress;
    const bool has_taken_it = progress->is_synced && !progress->shares_no_team;

    leaving->is_syncing = false;
    if (has_taken_it || (result->refused != NULL && leaving->asks_keeper)) {
        drop_first(leaving);
    } else {
        rest_first(leaving);
    }
}

uint64_t node_leaving_work(struct node_leaving *leaving)
{
    const struct node_given *given = leaving->given;

    if (given->is_alone || node_config_is_mirror(given->config)) {
        return UINT64_MAX;
    }
    if (!leaving->has_looked) {
        find_new(leaving);
    }
    while (!leaving->is_syncing && leaving->untold.len > 0) {
        qsort(first_of(leaving), leaving->untold.len / sizeof(struct untold),
              sizeof(struct untold), compare_due);
        if (first_of(leaving)->due_ms > node_clock_ms()) {
            return first_of(leaving)->due_ms;
        }
        tell_first(leaving);
    }
    return UINT64_MAX;
}
