/* SPDX-License-Identifier: Apache-2.0 */
#include "absent.h"

#include "desk_nodes.h"
#include "formats/text/display.h"
#include "optional_ledger.h"
#include "peer_list.h"
#include "report.h"
#include "store/chain/item.h"
#include "store/teams/hosted.h"
#include "store/teams/known_nodes.h"
#include "store/teams/peer_state.h"
#include "store/teams/separations.h"
#include "system/array.h"
#include "workflow/conditions.h"

#include <stdio.h>

/* An alliance can have two hundred members. */
#define NAMED_MAX 10

struct roll {
    struct store_ledger *ledger;
    struct store_view *view;
    struct store_peer_states states;
    struct store_known_nodes known;
    bool with_dialled;
    struct assay_buffer settled; /* Keys: connected, or named by the node. */
    struct assay_buffer dialled; /* Keys that the node lists as away. */
    struct assay_buffer told;    /* Keys that a note has stood for. */
    const struct assay_id *desk; /* Whose ties are being walked. */
    size_t count;
    bool has_parted;
};

static bool has_key(const struct assay_buffer *keys,
                    const struct assay_key *key)
{
    const struct assay_key *list = system_array_items(keys);

    for (size_t i = 0; i < keys->len / sizeof(*list); i++) {
        if (assay_key_equal(&list[i], key)) {
            return true;
        }
    }
    return false;
}

static void note_peer(void *context, const struct assay_control_peer *peer)
{
    struct roll *roll = context;
    const bool is_away = peer->state == ASSAY_CONTROL_PEER_AWAY ||
                         peer->state == ASSAY_CONTROL_PEER_DIALLING;

    if (peer->has_key && peer->state != ASSAY_CONTROL_PEER_REFUSED) {
        SYSTEM_ARRAY_ADD(is_away && roll->with_dialled ? &roll->dialled
                                                       : &roll->settled,
                         peer->node);
    }
}

static void tell(struct roll *roll, const char *what, struct assay_bytes name,
                 const struct store_peer_state *state)
{
    const uint64_t heard_s = state->heard_s;
    char when[FMT_TIME_MAX] = "";

    SYSTEM_ARRAY_ADD(&roll->told, state->node);
    if (roll->count++ >= NAMED_MAX) {
        return;
    }
    if (heard_s > 0) {
        fmt_time_words(heard_s, when);
    }
    (void)fflush(stdout);
    cli_note("Not connected: %s%.*s%s%s.%s", what, (int)name.len,
             name.len > 0 ? (const char *)name.data : "",
             heard_s > 0 ? ", last heard on " : "", when,
             state->reason == STORE_PEER_OUTDATED
                 ? " It runs Assay 0.5.0 or earlier, and must upgrade."
                 : "");
}

static bool is_known(const struct roll *roll, const struct assay_key *node)
{
    for (size_t i = 0; i < roll->known.count; i++) {
        if (assay_key_equal(&roll->known.list[i].key, node)) {
            return true;
        }
    }
    return has_key(&roll->dialled, node);
}

/* Two laptops of a desk meet only through its server, and miss nothing. */
static void tell_of_colleagues(struct roll *roll, const struct assay_id *desk)
{
    struct assay_buffer list = {0};

    cli_desk_nodes_list(roll->ledger, roll->view, desk, &list);
    const struct cli_desk_node *nodes = system_array_items(&list);

    for (size_t i = 0; i < list.len / sizeof(*nodes); i++) {
        const struct assay_key *key = &nodes[i].key;
        const struct store_peer_state state =
            store_peer_states_get(&roll->states, key);

        if (!nodes[i].is_here && !has_key(&roll->settled, key) &&
            (state.heard_s > 0 || is_known(roll, key))) {
            tell(roll, "", assay_bytes_of(nodes[i].label), &state);
            SYSTEM_ARRAY_ADD(&roll->settled, *key);
        }
    }
    assay_buffer_clear(&list);
}

static void tell_of_parting(struct roll *roll, const struct assay_id *team,
                            struct assay_bytes name)
{
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, team->hash, id);
    (void)fflush(stdout);
    cli_note("%.*s has ended the partnership. To end it on your side, too: "
             "assay partner remove %s",
             (int)name.len, name.len > 0 ? (const char *)name.data : "", id);
    roll->has_parted = true;
}

/* An ally needs no connection of its own, so only a failed dial counts. */
static enum assay_err tell_of_tie(void *context, const struct store_tie *tie)
{
    struct roll *roll = context;
    const bool is_partner = tie->sort == STORE_TIE_PARTNER;
    const struct assay_bytes name = store_team_name(roll->view, &tie->team);
    struct store_known_nodes nodes = {NULL, 0};
    const enum assay_err err = store_known_nodes_add(roll->view, tie, &nodes);
    bool is_expected =
        is_partner &&
        (store_hosted_has(roll->view, roll->desk) || tie->address.len > 0);
    bool is_settled = tie->sort == STORE_TIE_KEEPER || tie->has_left ||
                      store_hosted_has(roll->view, &tie->team);
    struct store_peer_state last = {};

    for (size_t i = 0; i < nodes.count; i++) {
        const struct store_peer_state state =
            store_peer_states_get(&roll->states, &nodes.list[i].key);

        is_settled |= has_key(&roll->settled, &nodes.list[i].key);
        is_expected |= state.reason == STORE_PEER_UNREACHABLE ||
                       state.reason == STORE_PEER_OUTDATED ||
                       (is_partner && state.heard_s > 0);
        if (state.reason == STORE_PEER_OUTDATED ||
            (last.reason != STORE_PEER_OUTDATED &&
             state.heard_s >= last.heard_s)) {
            last = state;
        }
    }
    if (is_partner &&
        store_separation_has_parted(roll->view, &tie->team, roll->desk)) {
        tell_of_parting(roll, &tie->team, name);
    } else if (is_expected && !is_settled) {
        tell(roll, is_partner ? "your partner " : "your ally ",
             name.len > 0 ? name : tie->name, &last);
    }
    free(nodes.list);
    return err;
}

/* One that the operator allows to dial this node is in no other list. */
static void tell_of_outdated(struct roll *roll)
{
    char node[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < roll->states.count; i++) {
        const struct store_peer_state *state = &roll->states.list[i];

        if (state->reason == STORE_PEER_OUTDATED &&
            !has_key(&roll->settled, &state->node) &&
            !has_key(&roll->told, &state->node)) {
            assay_id_format(ASSAY_ID_NODE, state->node.bytes, node);
            tell(roll, "", assay_bytes_of(node), state);
        }
    }
}

static void call_roll(struct roll *roll)
{
    struct store_teams desks = {NULL, 0};
    enum assay_err err = store_peer_states_read(roll->ledger, &roll->states);

    if (err == ASSAY_OK) {
        err = store_known_nodes_find(roll->ledger, roll->view, &roll->known);
    }
    if (err == ASSAY_OK) {
        err = store_own_teams(roll->ledger, roll->view, &desks);
    }
    for (size_t i = 0; err == ASSAY_OK && i < desks.count; i++) {
        roll->desk = &desks.ids[i];
        tell_of_colleagues(roll, &desks.ids[i]);
        err = store_ties_walk(roll->view, &desks.ids[i], tell_of_tie, roll);
    }
    tell_of_outdated(roll);
    if (roll->count > NAMED_MAX) {
        cli_note("Not connected: %zu more.", roll->count - NAMED_MAX);
    }
    store_teams_clear(&desks);
    store_peer_states_clear(&roll->states);
    free(roll->known.list);
}

static void tell_of_address(const struct cli_context *context,
                            struct cli_client *client)
{
    struct assay_control message = {.type = ASSAY_CONTROL_ASK_CONDITIONS};
    enum cli_exit code = cli_client_ask(client, &message);

    while (cli_client_more(client, &message, &code)) {
        if (message.type == ASSAY_CONTROL_CONDITION &&
            workflow_condition_by_name(message.as.condition.name) ==
                WORKFLOW_ADDRESS_NOT_SERVED) {
            cli_note("Your node doesn't serve the address that your colleagues "
                     "dial. Stop it, and start it with: assayd%s",
                     cli_client_http_option(context).text);
        }
    }
}

size_t cli_absent_tell(const struct cli_context *context,
                       struct cli_client *client, bool with_dialled)
{
    struct roll roll = {.ledger = context->ledger != NULL
                                      ? context->ledger
                                      : cli_optional_ledger_open(context),
                        .with_dialled = with_dialled};

    if (roll.ledger != NULL &&
        cli_peers_each(client, note_peer, &roll) == CLI_DONE &&
        store_view_begin(roll.ledger, STORE_NOW, &roll.view) == ASSAY_OK) {
        call_roll(&roll);
    }
    store_view_end(roll.view);
    if (roll.ledger != context->ledger) {
        store_ledger_close(roll.ledger);
    }
    assay_buffer_clear(&roll.settled);
    assay_buffer_clear(&roll.dialled);
    assay_buffer_clear(&roll.told);
    if (roll.count > 0) {
        tell_of_address(context, client);
    }
    return roll.count + roll.has_parted;
}
