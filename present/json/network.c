/* SPDX-License-Identifier: Apache-2.0 */
#include "network.h"

#include "store/chain/item.h"
#include "store/keys/node_key.h"
#include "store/log.h"
#include "store/teams/known_nodes.h"
#include "store/teams/large_alliances.h"
#include "store/teams/partners.h"
#include "store/teams/peer_state.h"
#include "store/teams/separations.h"
#include "system/array.h"
#include "workflow/partners/request.h"

#include <stdlib.h>

struct network {
    struct fmt_doc *doc;
    const struct present_network_question *question;
    struct store_peer_states states;
    struct store_key_info own_node;
    /* The keepers of the large alliances in which a member is connected. */
    struct assay_id *relaying;
    size_t relaying_count;
    json_t *partners;
    json_t *alliances;
    json_t *members; /* Of the alliance that was added last. */
};

/* The node of a team that says most about the connection. */
struct best_node {
    bool is_here;
    struct store_peer_state state;
    const char *address;
};

static json_t *put_list(struct fmt_doc *doc, json_t *object, const char *key)
{
    fmt_doc_put(doc, object, key, fmt_doc_list(doc));
    return json_object_get(object, key);
}

static unsigned rank_of(const struct store_peer_state *state,
                        const char *address)
{
    return (state->reason == STORE_PEER_CONNECTED ? 4U : 0U) +
           (address != NULL ? 2U : 0U) +
           (state->reason != STORE_PEER_NEVER_TRIED ? 1U : 0U);
}

static struct best_node find_best(const struct network *network,
                                  const struct store_known_nodes *nodes)
{
    struct best_node best = {.is_here = false};
    uint64_t heard_s = 0;

    for (size_t i = 0; i < nodes->count; i++) {
        const struct store_known_node *node = &nodes->list[i];
        const struct store_peer_state state =
            store_peer_states_get(&network->states, &node->key);
        const char *address = node->address[0] != '\0' ? node->address : NULL;

        best.is_here |= assay_key_equal(&node->key, &network->own_node.key);
        heard_s = state.heard_s > heard_s ? state.heard_s : heard_s;
        if (rank_of(&state, address) >= rank_of(&best.state, best.address)) {
            best.state = state;
            best.address = address;
        }
    }
    best.state.heard_s = heard_s;
    return best;
}

/* When the team's newest record arrived here; 0 if none has. */
static uint64_t last_arrival(struct store_view *view,
                             const struct assay_id *team)
{
    const struct store_log_query query = {.team = team};
    struct store_log log;
    struct store_row row;
    uint64_t after = 0;
    uint64_t lsn = 0;

    while (store_log_next_of(view, &query, &after, &log) == ASSAY_OK) {
        for (size_t i = 0; i < log.head_count; i++) {
            lsn = log.heads[i].lsn > lsn ? log.heads[i].lsn : lsn;
        }
    }
    return lsn != 0 && store_view_by_lsn(view, lsn, &row) == ASSAY_OK
               ? row.received_s
               : 0;
}

static void put_time(struct fmt_doc *doc, json_t *object, const char *key,
                     uint64_t time_s)
{
    if (time_s == 0) {
        fmt_doc_put_null(doc, object, key);
    } else {
        fmt_doc_put_time(doc, object, key, time_s);
    }
}

static enum assay_err note_relaying(void *context,
                                    const struct store_large_alliance *alliance)
{
    struct network *network = context;

    for (size_t i = 0; i < alliance->node_count; i++) {
        if (store_peer_states_get(&network->states, &alliance->nodes[i])
                .reason == STORE_PEER_CONNECTED) {
            return SYSTEM_ARRAY_PUSH(network->relaying, network->relaying_count,
                                     &alliance->keeper);
        }
    }
    return ASSAY_OK;
}

/* The node always dials a partner, so a partner's state is never old. */
static bool needs_no_connection(const struct network *network,
                                const struct store_tie *tie)
{
    const struct present_network_question *question = network->question;
    struct store_partner partner = {
        .desk = *question->desk, .sort = STORE_PARTNER, .team = tie->team};

    return !tie->has_left &&
           system_array_has_id(network->relaying, network->relaying_count,
                               &tie->keeper) &&
           store_partner_find(question->view, question->now_s, &partner) ==
               ASSAY_E_NOT_FOUND;
}

/* Whether the other desk wants a partnership that this one has entered. Only
 * a desk on this node shows at once that it has declined. */
static const char *agreement_of(const struct network *network,
                                const struct store_tie *tie,
                                const struct best_node *best)
{
    const struct present_network_question *question = network->question;
    struct store_partner theirs = {
        .desk = tie->team, .sort = STORE_PARTNER, .team = *question->desk};
    struct store_partner request = {
        .desk = tie->team, .sort = STORE_ASKS_PARTNER, .team = *question->desk};
    const uint64_t lapse_s =
        tie->since_s + STORE_REQUEST_DAYS * UINT64_C(86400);

    if (store_separation_has_parted(question->view, &tie->team,
                                    question->desk)) {
        return "ended";
    }
    if (best->is_here) {
        if (store_partner_find(question->view, question->now_s, &theirs) ==
            ASSAY_OK) {
            return "agreed";
        }
        return store_partner_find(question->view, question->now_s, &request) ==
                       ASSAY_OK
                   ? "asked"
                   : "declined";
    }
    if (best->state.reason != STORE_PEER_REFUSED) {
        return "agreed";
    }
    if (best->state.heard_s > tie->since_s) {
        return "ended";
    }
    return question->now_s < lapse_s ? "asked" : "declined";
}

static void put_connection(const struct network *network, json_t *object,
                           const struct store_tie *tie)
{
    struct fmt_doc *doc = network->doc;
    struct store_view *view = network->question->view;
    struct store_known_nodes nodes = {NULL, 0};

    doc->has_failed |= store_known_nodes_add(view, tie, &nodes) != ASSAY_OK;
    const struct best_node best = find_best(network, &nodes);
    const bool has_text = !best.is_here && best.state.text[0] != '\0';

    fmt_doc_put_word(doc, object, "agreement",
                     tie->sort == STORE_TIE_PARTNER
                         ? agreement_of(network, tie, &best)
                         : NULL);
    fmt_doc_put_word(doc, object, "address", best.address);
    fmt_doc_put_word(doc, object, "state",
                     best.is_here ? "here"
                                  : store_peer_reason_word(best.state.reason));
    fmt_doc_put_text(
        doc, object, "detail",
        has_text ? store_peer_text_plain(assay_bytes_of(best.state.text))
                 : ASSAY_BYTES_NONE);
    fmt_doc_put_bool(doc, object, "is_indirect",
                     !best.is_here &&
                         best.state.reason != STORE_PEER_CONNECTED &&
                         needs_no_connection(network, tie));
    put_time(doc, object, "heard", best.state.heard_s);
    put_time(doc, object, "last_record", last_arrival(view, &tie->team));
    free(nodes.list);
}

static json_t *team_of(const struct network *network,
                       const struct store_tie *tie)
{
    struct fmt_doc *doc = network->doc;
    struct assay_bytes name =
        store_team_name(network->question->view, &tie->team);
    json_t *object = fmt_doc_object(doc);

    if (name.len == 0 && tie->sort == STORE_TIE_PARTNER && tie->name.len > 0) {
        name = tie->name;
    }
    fmt_doc_put_id(doc, object, "id", ASSAY_ID_TEAM, tie->team.hash);
    fmt_doc_put_text(doc, object, "name", name);
    put_time(doc, object, "since",
             tie->sort == STORE_TIE_ALLY ? 0 : tie->since_s);
    fmt_doc_put_bool(doc, object, "has_left", tie->has_left);
    put_connection(network, object, tie);
    return object;
}

static void add_alliance(struct network *network,
                         const struct store_tie *keeper)
{
    const struct present_network_question *question = network->question;
    struct fmt_doc *doc = network->doc;
    struct assay_alliance alliance;
    const bool has_roster = store_alliance_find(question->view, &keeper->team,
                                                &alliance) == ASSAY_OK;
    const bool is_own = assay_id_equal(&keeper->team, question->desk);

    if (is_own && (!has_roster || alliance.roster.count == 0)) {
        return;
    }
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_text(doc, object, "name",
                     has_roster ? alliance.roster.name : keeper->name);
    fmt_doc_put(doc, object, "keeper", team_of(network, keeper));
    fmt_doc_put_id(doc, object, "roster", ASSAY_ID_RECORD,
                   has_roster ? alliance.record.id.hash : NULL);
    fmt_doc_put_bool(doc, object, "is_own", is_own);
    fmt_doc_put_bool(
        doc, object, "is_member",
        has_roster &&
            assay_roster_entry_of(&alliance.roster, question->desk) != NULL);
    network->members = put_list(doc, object, "members");
    fmt_doc_add(doc, network->alliances, object);
}

/* The members of an alliance come right after its keeper. The desk's own
 * alliance is the first in the list. */
static enum assay_err add_tie(void *context, const struct store_tie *tie)
{
    struct network *network = context;

    if (tie->sort == STORE_TIE_PARTNER) {
        fmt_doc_add(network->doc, network->partners, team_of(network, tie));
    } else if (tie->sort == STORE_TIE_KEEPER) {
        add_alliance(network, tie);
    } else {
        const bool is_own =
            assay_id_equal(&tie->keeper, network->question->desk);
        json_t *own = json_array_get(network->alliances, 0);

        fmt_doc_add(network->doc,
                    is_own ? json_object_get(own, "members") : network->members,
                    team_of(network, tie));
    }
    return network->doc->has_failed ? ASSAY_E_NOMEM : ASSAY_OK;
}

static enum assay_err add_requests(const struct network *network, json_t *list,
                                   enum store_partner_sort sort)
{
    const struct present_network_question *question = network->question;
    struct store_partner request = {.desk = *question->desk, .sort = sort};
    struct fmt_doc *doc = network->doc;
    enum assay_err err;

    while ((err = store_partner_next(question->view, question->now_s,
                                     &request)) == ASSAY_OK) {
        json_t *object = fmt_doc_object(doc);

        fmt_doc_put_word(doc, object, "for", partners_request_word(sort));
        fmt_doc_put_id(doc, object, "id", ASSAY_ID_TEAM, request.team.hash);
        fmt_doc_put_text(doc, object, "name",
                         request.name.len > 0 ? request.name
                                              : ASSAY_BYTES_NONE);
        fmt_doc_put_id(doc, object, "node", ASSAY_ID_NODE, request.node.bytes);
        fmt_doc_put_text(doc, object, "address",
                         request.address.len > 0 ? request.address
                                                 : ASSAY_BYTES_NONE);
        fmt_doc_put_time(doc, object, "time", request.time_s);
        fmt_doc_add(doc, list, object);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err
present_network_put(struct fmt_doc *doc, json_t *object,
                    const struct present_network_question *question)
{
    const struct store_tie own = {.sort = STORE_TIE_KEEPER,
                                  .team = *question->desk};
    struct network network = {.doc = doc, .question = question};

    network.partners = put_list(doc, object, "partners");
    network.alliances = put_list(doc, object, "alliances");
    json_t *requests = put_list(doc, object, "requests");
    enum assay_err err =
        store_node_key_find(question->ledger, &network.own_node);

    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND) {
        err = store_peer_states_read(question->ledger, &network.states);
    }
    if (err == ASSAY_OK) {
        err = store_large_alliances_walk(question->view, question->desk,
                                         &network.own_node.key, note_relaying,
                                         &network);
    }
    if (err == ASSAY_OK) {
        add_alliance(&network, &own);
        err =
            store_ties_walk(question->view, question->desk, add_tie, &network);
    }
    if (err == ASSAY_OK) {
        err = add_requests(&network, requests, STORE_ASKS_PARTNER);
    }
    if (err == ASSAY_OK) {
        err = add_requests(&network, requests, STORE_ASKS_MEMBER);
    }
    free(network.relaying);
    store_peer_states_clear(&network.states);
    return err;
}
