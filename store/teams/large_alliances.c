/* SPDX-License-Identifier: Apache-2.0 */
#include "large_alliances.h"

#include "known_nodes.h"
#include "protocol/gossip_limits.h"
#include "system/array.h"

struct walk {
    struct store_view *view;
    const struct assay_key *own_node;
    store_large_alliance_fn visit;
    void *context;
    /* The alliance whose ties are being walked, and the keys of its nodes. */
    struct assay_id keeper;
    struct assay_buffer nodes;
    struct assay_buffer with_address;
};

static int compare_keys(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct assay_key));
}

static enum assay_err finish_alliance(struct walk *walk)
{
    const struct store_large_alliance alliance = {
        walk->keeper, system_array_items(&walk->nodes),
        walk->nodes.len / sizeof(struct assay_key)};
    const size_t count = system_array_unique(
        &walk->with_address, sizeof(struct assay_key), compare_keys);
    enum assay_err err = assay_buffer_err(&walk->nodes);

    if (err == ASSAY_OK) {
        err = assay_buffer_err(&walk->with_address);
    }
    if (err == ASSAY_OK && count > ASSAY_ACTIVE_MAX_DEFAULT) {
        err = walk->visit(walk->context, &alliance);
    }
    walk->nodes.len = walk->with_address.len = 0;
    return err;
}

static void add_node(struct walk *walk, const struct store_known_node *node)
{
    if (assay_key_equal(&node->key, walk->own_node)) {
        return;
    }
    SYSTEM_ARRAY_ADD(&walk->nodes, node->key);
    if (node->address[0] != '\0') {
        SYSTEM_ARRAY_ADD(&walk->with_address, node->key);
    }
}

/* The ties of one alliance come one after the other. */
static enum assay_err add_tie(void *context, const struct store_tie *tie)
{
    struct walk *walk = context;
    struct store_known_nodes nodes = {NULL, 0};
    enum assay_err err = ASSAY_OK;

    if (tie->sort != STORE_TIE_ALLY || tie->has_left) {
        return ASSAY_OK;
    }
    if (!assay_id_equal(&tie->keeper, &walk->keeper)) {
        err = finish_alliance(walk);
        walk->keeper = tie->keeper;
    }
    if (err == ASSAY_OK) {
        err = store_known_nodes_add(walk->view, tie, &nodes);
    }
    for (size_t i = 0; i < nodes.count; i++) {
        add_node(walk, &nodes.list[i]);
    }
    free(nodes.list);
    return err;
}

enum assay_err store_large_alliances_walk(struct store_view *view,
                                          const struct assay_id *desk,
                                          const struct assay_key *own_node,
                                          store_large_alliance_fn visit,
                                          void *context)
{
    struct walk walk = {
        .view = view, .own_node = own_node, .visit = visit, .context = context};
    enum assay_err err = store_ties_walk(view, desk, add_tie, &walk);

    if (err == ASSAY_OK) {
        err = finish_alliance(&walk);
    }
    assay_buffer_clear(&walk.nodes);
    assay_buffer_clear(&walk.with_address);
    return err;
}
