/* SPDX-License-Identifier: Apache-2.0 */
/* The peers that the node stays connected with, and when it dials them again.
 */
#include "neighbours_internal.h"

#include "../process/clock.h"
#include "protocol/check.h"
#include "system/array.h"

/* A mirror is of no use until it has its first node again. */
#define MIRROR_RETRY_MS 3000

/* --- The operator's peers */

static void forget(struct node_neighbours *neighbours,
                   struct node_kept_peer *kept)
{
    struct node_address address = kept->address;

    node_kept_remove(&neighbours->kept, kept);
    node_neighbours_step_address(neighbours, ASSAY_MEMBERSHIP_REMOVE_STATIC,
                                 &address);
}

enum assay_err node_neighbours_add(struct node_neighbours *neighbours,
                                   const struct node_address *address)
{
    const struct node_given *given = neighbours->given;
    struct node_kept_peer *old =
        node_kept_find(&neighbours->kept, &address->node);
    struct node_link *link = node_links_to(neighbours->links, &address->node);

    if (assay_key_equal(&address->node, &given->key->pair.key)) {
        return ASSAY_E_PEER;
    }
    if (old != NULL && !old->is_learnt &&
        node_address_equal(&old->address, address)) {
        return ASSAY_E_EXISTS;
    }
    if (old != NULL) {
        forget(neighbours, old); /* The node has moved. */
    }
    if (neighbours->kept.count + given->config->active_view >= NODE_KEPT_MAX) {
        return ASSAY_E_LIMIT;
    }
    neighbours->kept.list[neighbours->kept.count++] =
        (struct node_kept_peer){.address = *address};
    if (link != NULL) {
        link->is_listed = true;
    }
    node_neighbours_step_address(neighbours, ASSAY_MEMBERSHIP_ADD_STATIC,
                                 address);
    return ASSAY_OK;
}

enum assay_err node_neighbours_remove(struct node_neighbours *neighbours,
                                      const struct assay_key *node)
{
    struct node_address address = {.node = *node};
    struct node_kept_peer *kept = node_kept_find(&neighbours->kept, node);
    struct node_link *link = node_links_to(neighbours->links, node);
    bool is_known = kept != NULL || link != NULL;

    if (kept != NULL) {
        node_kept_remove(&neighbours->kept, kept);
    }
    /* Membership may know the address of a node that is away. */
    node_neighbours_step_address(neighbours, ASSAY_MEMBERSHIP_PART, &address);
    while ((link = node_links_to(neighbours->links, node)) != NULL) {
        node_link_close(link, ASSAY_CLOSE_DONE, "removed");
    }
    return is_known ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

static bool is_in(const struct node_list *peers,
                  const struct node_address *address)
{
    size_t index = 0;

    while (index < peers->count &&
           !node_address_equal(&peers->addresses[index], address)) {
        index++;
    }
    return index < peers->count;
}

/* A peer of the configuration. */
static void keep(struct node_neighbours *neighbours,
                 const struct node_address *address)
{
    enum assay_err err = node_neighbours_add(neighbours, address);
    struct node_log_line line;
    char text[NODE_ADDRESS_TEXT_MAX];

    if (err == ASSAY_OK || err == ASSAY_E_EXISTS) {
        node_kept_find(&neighbours->kept, &address->node)->is_configured = true;
        return;
    }
    node_address_format(address, text);
    node_log_begin(&line, neighbours->given->log, NODE_LOG_WARN,
                   "peer-not-kept");
    node_log_text(&line, "peer", text);
    node_log_text(&line, "reason",
                  err == ASSAY_E_PEER ? "it has this node's own key"
                                      : "too many peers");
    node_log_end(&line);
}

bool node_neighbours_address(const struct node_neighbours *neighbours,
                             const struct assay_key *node, size_t turn,
                             struct node_address *address_out)
{
    return node_known_address(&neighbours->known, node, turn,
                              neighbours->given->config->allows_private != 0,
                              address_out);
}

static void keep_learnt(struct node_neighbours *neighbours,
                        const struct assay_key *node)
{
    struct node_kept_peer *kept = node_kept_find(&neighbours->kept, node);
    const size_t turn = kept != NULL ? kept->turn : 0;
    struct node_address address;

    if (!node_neighbours_address(neighbours, node, turn, &address) ||
        (kept != NULL &&
         (!kept->is_learnt || node_address_equal(&kept->address, &address)))) {
        return;
    }
    if ((kept != NULL || neighbours->kept.count < NODE_KEPT_LEARNT_MAX) &&
        node_neighbours_add(neighbours, &address) == ASSAY_OK) {
        kept = node_kept_find(&neighbours->kept, node);
        kept->is_learnt = true;
        kept->turn = turn;
    }
}

/* Without memory, the allies stay as they were. */
static void tell_allies(struct node_neighbours *neighbours)
{
    struct assay_membership_event event = {.type = ASSAY_MEMBERSHIP_TICK};
    struct assay_buffer allies = {0};

    node_known_list_allies(&neighbours->known, &allies);
    if (assay_buffer_err(&allies) == ASSAY_OK &&
        assay_membership_set_allies(
            neighbours->membership, system_array_items(&allies),
            allies.len / sizeof(struct assay_ally)) == ASSAY_OK) {
        node_neighbours_step(neighbours, &event);
    }
    assay_buffer_clear(&allies);
}

/* A keeper or a former partner that is only an ally now gives up its place. */
static void keep_all_learnt(struct node_neighbours *neighbours)
{
    const struct store_known_nodes *nodes = &neighbours->known.nodes;

    for (size_t i = neighbours->kept.count; i > 0; i--) {
        struct node_kept_peer *kept = &neighbours->kept.list[i - 1];

        if (kept->is_learnt &&
            node_known_is_only_ally(&neighbours->known, &kept->address.node)) {
            forget(neighbours, kept);
        }
    }
    for (size_t i = 0; i < nodes->count; i++) {
        if (!nodes->list[i].is_only_ally) {
            keep_learnt(neighbours, &nodes->list[i].key);
        }
    }
    tell_allies(neighbours);
}

void node_neighbours_configure(struct node_neighbours *neighbours)
{
    const struct node_config *config = neighbours->given->config;
    const struct node_list *peers =
        node_config_is_mirror(config) ? &config->mirror_of : &config->peers;
    struct assay_membership_event event = {.type = ASSAY_MEMBERSHIP_TICK};
    struct node_link *link = NULL;

    for (size_t i = neighbours->kept.count; i > 0; i--) {
        struct node_kept_peer *kept = &neighbours->kept.list[i - 1];

        if (kept->is_configured && !is_in(peers, &kept->address)) {
            forget(neighbours, kept);
        }
    }
    for (size_t i = 0; i < peers->count; i++) {
        keep(neighbours, &peers->addresses[i]);
    }
    keep_all_learnt(neighbours);
    while ((link = node_links_after(neighbours->links, link)) != NULL) {
        struct assay_session *session = node_peer_session(link->peer);

        if (session != NULL) {
            assay_session_pace(session, node_clock_ms(),
                               neighbours->given->config->captures_rate);
            node_neighbours_meet(neighbours, link);
        }
    }
    node_neighbours_step(neighbours,
                         &event); /* The first one begins to look for others. */
}

static bool has_place(const struct node_neighbours *neighbours,
                      const struct assay_key *node)
{
    for (size_t i = 0; i < neighbours->kept.count; i++) {
        if (assay_key_equal(&neighbours->kept.list[i].address.node, node)) {
            return true;
        }
    }
    return false;
}

bool node_neighbours_kept_at(const struct node_neighbours *neighbours,
                             size_t index, struct node_address *address_out)
{
    struct assay_key ally;

    if (index < neighbours->kept.count) {
        *address_out = neighbours->kept.list[index].address;
        return true;
    }
    index -= neighbours->kept.count;
    for (size_t i = 0;
         assay_membership_kept_ally_at(neighbours->membership, i, &ally); i++) {
        if (node_neighbours_address(neighbours, &ally, 0, address_out) &&
            index-- == 0) {
            return true;
        }
    }
    return false;
}

bool node_neighbours_is_kept(const struct node_neighbours *neighbours,
                             const struct assay_key *node)
{
    struct assay_key ally;

    for (size_t i = 0;
         assay_membership_kept_ally_at(neighbours->membership, i, &ally); i++) {
        if (assay_key_equal(&ally, node)) {
            return true;
        }
    }
    return has_place(neighbours, node);
}

static bool is_given_by_operator(const struct node_neighbours *neighbours,
                                 const struct assay_key *node)
{
    for (size_t i = 0; i < neighbours->kept.count; i++) {
        const struct node_kept_peer *kept = &neighbours->kept.list[i];

        if (assay_key_equal(&kept->address.node, node)) {
            return !kept->is_learnt;
        }
    }
    return false;
}

bool node_neighbours_is_dialled(const struct node_neighbours *neighbours,
                                const struct assay_key *node)
{
    return node_neighbours_is_kept(neighbours, node) &&
           (!node_known_is_only_remembered(&neighbours->known, node) ||
            is_given_by_operator(neighbours, node));
}

bool node_neighbours_is_known(const struct node_neighbours *neighbours,
                              const struct assay_key *node)
{
    return has_place(neighbours, node) ||
           node_known_has(&neighbours->known, node);
}

const struct node_address *
node_neighbours_listed_at(const struct node_neighbours *neighbours,
                          size_t index)
{
    for (size_t i = 0; i < neighbours->kept.count; i++) {
        if (!neighbours->kept.list[i].is_learnt && index-- == 0) {
            return &neighbours->kept.list[i].address;
        }
    }
    return NULL;
}

const struct assay_key *
node_neighbours_named_at(const struct node_neighbours *neighbours, size_t index)
{
    const struct node_config *config = neighbours->given->config;
    const struct store_known_nodes *known = &neighbours->known.nodes;

    if (index < neighbours->kept.count) {
        return &neighbours->kept.list[index].address.node;
    }
    index -= neighbours->kept.count;
    if (index < known->count) {
        return &known->list[index].key;
    }
    index -= known->count;
    if (index < config->mirrors.count) {
        return &config->mirrors.keys[index];
    }
    index -= config->mirrors.count;
    return index < config->allow.count ? &config->allow.keys[index] : NULL;
}

/* --- The nodes that the ledger's desks work with */

/* Disconnects from the nodes that are no longer listed. */
static void drop_unknown(struct node_neighbours *neighbours)
{
    struct node_link *link = NULL;

    for (size_t i = neighbours->kept.count; i > 0; i--) {
        const struct node_kept_peer *kept = &neighbours->kept.list[i - 1];
        const struct assay_key node = kept->address.node;

        if (kept->is_learnt && !node_known_has(&neighbours->known, &node)) {
            ASSAY_CHECK(node_neighbours_remove(neighbours, &node) == ASSAY_OK);
        }
    }
    while ((link = node_links_after(neighbours->links, link)) != NULL) {
        if (node_peer_session(link->peer) == NULL) {
            continue;
        }
        const bool was_listed = link->is_listed;
        const struct assay_key node = *link->node;

        node_neighbours_meet(neighbours, link);
        if (was_listed && !link->is_listed &&
            link->purpose == NODE_FOR_MEMBERS) {
            ASSAY_CHECK(node_neighbours_remove(neighbours, &node) == ASSAY_OK);
        }
    }
}

void node_neighbours_learn(struct node_neighbours *neighbours,
                           struct store_known_nodes nodes)
{
    if (node_known_replace(&neighbours->known, nodes, node_clock_ms()) &&
        !neighbours->given->is_alone && !neighbours->is_stopping) {
        keep_all_learnt(neighbours);
    }
}

/* Adding a peer again ends membership's rest. */
static void dial_next(struct node_neighbours *neighbours,
                      struct node_kept_peer *kept)
{
    struct node_address next;

    if (kept->is_learnt &&
        node_neighbours_address(neighbours, &kept->address.node, ++kept->turn,
                                &next) &&
        !node_address_equal(&kept->address, &next)) {
        node_neighbours_step_address(neighbours, ASSAY_MEMBERSHIP_REMOVE_STATIC,
                                     &kept->address);
        kept->address = next;
    }
    node_neighbours_step_address(neighbours, ASSAY_MEMBERSHIP_ADD_STATIC,
                                 &kept->address);
}

void node_neighbours_redial(struct node_neighbours *neighbours)
{
    for (size_t i = 0; i < neighbours->kept.count; i++) {
        struct node_kept_peer *kept = &neighbours->kept.list[i];

        if (node_links_to(neighbours->links, &kept->address.node) == NULL) {
            dial_next(neighbours, kept);
        }
    }
}

/* Returns when it is due again. */
static uint64_t retry(struct node_neighbours *neighbours,
                      struct node_kept_peer *kept, uint64_t now_ms)
{
    const struct node_link *link =
        node_links_to(neighbours->links, &kept->address.node);

    if (link != NULL && link->state == NODE_LINK_NEIGHBOUR) {
        kept->retry_ms = 0;
        return UINT64_MAX;
    }
    if (kept->retry_ms == 0) {
        kept->away_ms = now_ms;
    } else if (now_ms < kept->retry_ms) {
        return kept->retry_ms;
    } else if (link == NULL) {
        dial_next(neighbours, kept);
    }
    kept->retry_ms =
        now_ms + (kept->is_learnt ? node_known_rest_ms(kept->away_ms, now_ms)
                                  : MIRROR_RETRY_MS);
    return kept->retry_ms;
}

static uint64_t earlier(uint64_t a_ms, uint64_t b_ms)
{
    return a_ms < b_ms ? a_ms : b_ms;
}

uint64_t node_neighbours_work(struct node_neighbours *neighbours)
{
    const struct assay_membership *membership = neighbours->membership;
    struct assay_membership_event event = {.type = ASSAY_MEMBERSHIP_TICK};
    const uint64_t now_ms = node_clock_ms();
    uint64_t due_ms = UINT64_MAX;

    if (neighbours->given->is_alone || neighbours->is_stopping) {
        return UINT64_MAX;
    }
    if (node_known_expire(&neighbours->known, now_ms)) {
        drop_unknown(neighbours);
    }
    for (size_t i = 0; i < neighbours->kept.count; i++) {
        struct node_kept_peer *kept = &neighbours->kept.list[i];

        if (kept->is_learnt ||
            (kept->is_configured &&
             node_config_is_mirror(neighbours->given->config))) {
            due_ms = earlier(due_ms, retry(neighbours, kept, now_ms));
        }
    }
    if (now_ms >= assay_membership_deadline_ms(membership)) {
        node_neighbours_step(neighbours, &event);
    }
    return earlier(earlier(due_ms, node_known_due_ms(&neighbours->known)),
                   assay_membership_deadline_ms(membership));
}
