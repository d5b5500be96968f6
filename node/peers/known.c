/* SPDX-License-Identifier: Apache-2.0 */
#include "known.h"

#include "../process/clock.h"
#include "protocol/gossip/membership.h"
#include "system/array.h"

#define LEAVE_MS 2000

/* The rest is a part of the time that the node has been away: half a minute
 * after an hour. */
#define REST_MIN_MS 3000
#define REST_PART 120

static const struct store_known_node *
find(const struct store_known_nodes *nodes, const struct assay_key *key)
{
    for (size_t i = 0; i < nodes->count; i++) {
        if (assay_key_equal(&nodes->list[i].key, key)) {
            return &nodes->list[i];
        }
    }
    return NULL;
}

static bool is_same(const struct store_known_node *a,
                    const struct store_known_node *b)
{
    return assay_key_equal(&a->key, &b->key) &&
           strcmp(a->address, b->address) == 0 &&
           a->allows_private == b->allows_private &&
           a->is_remembered == b->is_remembered &&
           a->is_only_ally == b->is_only_ally && a->alliances == b->alliances;
}

bool node_known_replace(struct node_known *known,
                        struct store_known_nodes nodes, uint64_t now_ms)
{
    struct store_known_nodes *leaving = &known->leaving;
    const struct store_known_nodes old = known->nodes;
    bool has_changed = nodes.count != old.count;

    for (size_t i = 0; i < old.count; i++) {
        const struct store_known_node *was = &old.list[i];
        const struct store_known_node *is = find(&nodes, &was->key);

        has_changed = has_changed || !is_same(was, &nodes.list[i]);
        if (is == NULL && leaving->count == 0) {
            known->leave_ms = now_ms + LEAVE_MS;
        }
        /* Without memory, the node goes at once. */
        if (is == NULL &&
            SYSTEM_ARRAY_PUSH(leaving->list, leaving->count, was) != ASSAY_OK) {
            continue;
        }
    }
    known->nodes = nodes;
    free(old.list);
    return has_changed;
}

bool node_known_expire(struct node_known *known, uint64_t now_ms)
{
    if (now_ms < node_known_due_ms(known)) {
        return false;
    }
    free(known->leaving.list);
    known->leaving = (struct store_known_nodes){NULL, 0};
    return true;
}

uint64_t node_known_due_ms(const struct node_known *known)
{
    return known->leaving.count > 0 ? known->leave_ms : UINT64_MAX;
}

bool node_known_has(const struct node_known *known,
                    const struct assay_key *node)
{
    return find(&known->nodes, node) != NULL ||
           find(&known->leaving, node) != NULL;
}

bool node_known_is_only_ally(const struct node_known *known,
                             const struct assay_key *node)
{
    const struct store_known_node *found = find(&known->nodes, node);

    return found != NULL && found->is_only_ally;
}

bool node_known_is_partner(const struct node_known *known,
                           const struct assay_key *node)
{
    const struct store_known_node *found = find(&known->nodes, node);

    return found != NULL && !found->is_only_ally;
}

/* The remembered entries come last. */
bool node_known_is_only_remembered(const struct node_known *known,
                                   const struct assay_key *node)
{
    for (size_t i = 0; i < known->nodes.count; i++) {
        const struct store_known_node *entry = &known->nodes.list[i];

        if (assay_key_equal(&entry->key, node) && entry->address[0] != '\0') {
            return entry->is_remembered;
        }
    }
    return false;
}

/* If a node has any address, its first entry has one. */
void node_known_list_allies(const struct node_known *known,
                            struct assay_buffer *allies)
{
    for (size_t i = 0; i < known->nodes.count; i++) {
        const struct store_known_node *node = &known->nodes.list[i];
        const struct assay_ally ally = {.key = node->key,
                                        .alliances = node->alliances,
                                        .has_address =
                                            node->address[0] != '\0'};

        if (ally.alliances != 0 && find(&known->nodes, &node->key) == node) {
            SYSTEM_ARRAY_ADD(allies, ally);
        }
    }
}

bool node_known_read(const struct store_known_node *node, bool allows_private,
                     struct node_address *address_out)
{
    if (node->address[0] == '\0' ||
        node_address_place(&node->key, assay_bytes_of(node->address),
                           address_out, NULL) != ASSAY_OK) {
        return false;
    }
    address_out->only_public = !allows_private && !node->allows_private;
    return true;
}

static const struct store_known_node *
find_turn(const struct store_known_nodes *nodes, const struct assay_key *key,
          size_t turn)
{
    size_t count = 0;

    for (size_t i = 0; i < nodes->count; i++) {
        count += assay_key_equal(&nodes->list[i].key, key);
    }
    size_t left = count > 0 ? turn % count : 0;

    for (size_t i = nodes->count; i > 0; i--) {
        if (assay_key_equal(&nodes->list[i - 1].key, key) && left-- == 0) {
            return &nodes->list[i - 1];
        }
    }
    return NULL;
}

bool node_known_address(const struct node_known *known,
                        const struct assay_key *key, size_t turn,
                        bool allows_private, struct node_address *address_out)
{
    const struct store_known_node *node = find_turn(&known->nodes, key, turn);

    return node != NULL && node_known_read(node, allows_private, address_out);
}

uint64_t node_known_rest_ms(uint64_t since_ms, uint64_t now_ms)
{
    uint64_t rest_ms = (now_ms - since_ms) / REST_PART;
    uint32_t random = 0;

    rest_ms = rest_ms > REST_MIN_MS ? rest_ms : REST_MIN_MS;
    rest_ms = rest_ms < ASSAY_REST_MAX_MS ? rest_ms : ASSAY_REST_MAX_MS;
    node_random(&random, sizeof(random));
    return rest_ms * 3 / 4 + random % (rest_ms / 2);
}

void node_known_clear(struct node_known *known)
{
    free(known->nodes.list);
    free(known->leaving.list);
    *known = (struct node_known){.leave_ms = 0};
}
