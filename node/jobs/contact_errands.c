/* SPDX-License-Identifier: Apache-2.0 */
#include "contact_errands.h"

#include "store/teams/grants.h"
#include "store/teams/hosted.h"
#include "store/teams/known_nodes.h"
#include "store/teams/moves.h"
#include "store/teams/own_teams_cache.h"
#include "store/teams/peer_state.h"
#include "system/array.h"

#include <stdio.h>

struct survey {
    struct store_view *view;
    const struct assay_key *own;
    struct store_peer_states states;
    struct assay_id desk; /* Whose ties are being walked. */
    bool is_for_host;
    bool is_for_ally;
    struct assay_buffer *errands;
};

static enum store_peer_reason reason_of(const struct survey *survey,
                                        const struct assay_key *node)
{
    return store_peer_states_get(&survey->states, node).reason;
}

static void add(const struct survey *survey, struct node_errand *errand,
                struct assay_bytes address)
{
    (void)snprintf(errand->address, sizeof(errand->address), "%.*s",
                   (int)address.len, (const char *)address.data);
    SYSTEM_ARRAY_ADD(survey->errands, *errand);
}

/* A node that is not part of the desk has nothing to show. */
static void add_showing(const struct survey *survey,
                        const struct assay_key *node,
                        struct assay_bytes address, bool allows_private)
{
    struct node_errand errand = {.team = survey->desk,
                                 .node = *node,
                                 .is_for_host = survey->is_for_host,
                                 .is_for_ally = survey->is_for_ally,
                                 .allows_private = allows_private};
    struct assay_desk_node named = {.cursor = 0};

    while (store_team_next_node(survey->view, &survey->desk, &named) ==
           ASSAY_OK) {
        if (assay_key_equal(&named.key, survey->own)) {
            errand.record = named.record.id;
            add(survey, &errand, address);
            return;
        }
    }
}

static void add_fetching(const struct survey *survey,
                         const struct store_tie *partner,
                         const struct store_known_nodes *nodes,
                         struct assay_bytes address)
{
    struct node_errand errand = {.team = partner->team,
                                 .fetches = true,
                                 .allows_private = store_known_nodes_is_private(
                                     survey->view, &partner->team)};

    for (size_t i = 0; i < nodes->count; i++) {
        const struct store_known_node *node = &nodes->list[i];
        const enum store_peer_reason reason = reason_of(survey, &node->key);

        if (reason == STORE_PEER_CONNECTED ||
            assay_key_equal(&node->key, survey->own) ||
            (reason != STORE_PEER_WRONG_NODE &&
             assay_bytes_equal(assay_bytes_of(node->address), address))) {
            return;
        }
    }
    if (address.len > 0 && assay_address_is_right(address)) {
        add(survey, &errand, address);
    }
}

static enum assay_err look_at_tie(void *context, const struct store_tie *tie)
{
    struct survey *survey = context;
    struct store_known_nodes nodes = {NULL, 0};
    const enum assay_err err = store_known_nodes_add(survey->view, tie, &nodes);

    survey->is_for_ally = tie->sort == STORE_TIE_ALLY;
    for (size_t i = 0; i < nodes.count; i++) {
        const struct store_known_node *node = &nodes.list[i];

        if (node->address[0] != '\0' &&
            reason_of(survey, &node->key) == STORE_PEER_REFUSED) {
            add_showing(survey, &node->key, assay_bytes_of(node->address),
                        node->allows_private);
        }
    }
    if (err == ASSAY_OK && tie->sort == STORE_TIE_PARTNER) {
        const struct assay_bytes last =
            store_team_last_address(survey->view, &tie->team, NULL);

        add_fetching(survey, tie, &nodes, last.len > 0 ? last : tie->address);
    }
    free(nodes.list);
    return err;
}

static bool has_moved_here(const struct store_hosting *hosting)
{
    return hosting->state <= STORE_HOSTING_CLOSED && hosting->address.len > 0;
}

static void look_at_last_hosts(struct survey *survey)
{
    struct store_hosting hosting = {.is_guest = false};

    while (store_hosting_next(survey->view, &hosting) == ASSAY_OK) {
        if (has_moved_here(&hosting) &&
            reason_of(survey, &hosting.node) == STORE_PEER_REFUSED) {
            survey->desk = hosting.team;
            add_showing(
                survey, &hosting.node, hosting.address,
                store_known_nodes_is_private(survey->view, &hosting.team));
        }
    }
}

void node_errands_find(struct store_ledger *ledger, const struct assay_key *own,
                       struct assay_buffer *errands)
{
    struct survey survey = {
        .own = own, .is_for_host = true, .errands = errands};
    struct store_teams desks = {NULL, 0};
    enum assay_err err = store_peer_states_read(ledger, &survey.states);

    if (err == ASSAY_OK) {
        err = store_view_begin(ledger, STORE_NOW, &survey.view);
    }
    if (err == ASSAY_OK) {
        look_at_last_hosts(&survey);
        survey.is_for_host = false;
        err = store_own_teams_cached(ledger, survey.view, &desks);
    }
    for (size_t i = 0; err == ASSAY_OK && i < desks.count; i++) {
        survey.desk = desks.ids[i];
        err = store_ties_walk(survey.view, &desks.ids[i], look_at_tie, &survey);
    }
    store_teams_clear(&desks);
    store_view_end(survey.view);
    store_peer_states_clear(&survey.states);
}

void node_errands_find_earlier(struct store_ledger *ledger,
                               const struct assay_key *own,
                               struct assay_buffer *errands)
{
    struct survey survey = {
        .own = own, .is_for_host = true, .errands = errands};
    struct store_hosting hosting = {.is_guest = false};
    struct store_signed_move server;

    if (store_view_begin(ledger, STORE_NOW, &survey.view) != ASSAY_OK) {
        return;
    }
    while (store_hosting_next(survey.view, &hosting) == ASSAY_OK) {
        uint64_t lsn = 0;

        survey.desk = hosting.team;
        while (has_moved_here(&hosting) &&
               store_moves_next_left(survey.view, &hosting.team, &lsn,
                                     &server) == ASSAY_OK) {
            if (!assay_key_equal(&server.node, own) &&
                !assay_key_equal(&server.node, &hosting.node)) {
                add_showing(
                    &survey, &server.node, server.address,
                    store_known_nodes_is_private(survey.view, &hosting.team));
            }
        }
    }
    store_view_end(survey.view);
}
