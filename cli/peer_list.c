/* SPDX-License-Identifier: Apache-2.0 */
#include "peer_list.h"

#include "optional_ledger.h"
#include "store/chain/item.h"
#include "store/teams/known_nodes.h"
#include "store/teams/separations.h"
#include "system/array.h"

#define AWAIT_PAUSE_MS 40
#define AWAIT_TRIES 50

struct comparisons {
    bool is_running;
    bool is_taken;
};

struct entry {
    struct assay_key node;
    struct assay_id team;
    size_t offset; /* Of the team's name, in the texts. */
    size_t len;
};

struct reading {
    struct store_ledger *ledger;
    struct store_view *view;
    struct store_teams own;
    struct cli_node_names *names;
};

static void note_comparison(void *context,
                            const struct assay_control_peer *peer)
{
    struct comparisons *comparisons = context;

    comparisons->is_running |= peer->is_comparing;
    const bool has_all =
        peer->is_synced ||
        assay_bytes_equal(peer->reason,
                          assay_bytes_of(ASSAY_CONTROL_RECORDS_WAIT));

    comparisons->is_taken |=
        has_all && !peer->shares_no_team && !peer->has_unfollowed;
}

static int compare_entries(const void *left, const void *right)
{
    return memcmp(left, right, offsetof(struct entry, offset));
}

static enum assay_err add_nodes(void *context, const struct store_tie *tie)
{
    const struct reading *reading = context;
    struct cli_node_names *names = reading->names;
    const struct assay_bytes name = store_team_name(reading->view, &tie->team);
    struct store_known_nodes nodes = {NULL, 0};
    const enum assay_err err =
        store_known_nodes_add(reading->view, tie, &nodes);

    for (size_t i = 0; name.len > 0 && i < nodes.count; i++) {
        const struct entry entry = {nodes.list[i].key, tie->team,
                                    names->texts.len, name.len};

        SYSTEM_ARRAY_ADD(&names->entries, entry);
    }
    for (size_t i = 0; tie->counts && i < reading->own.count; i++) {
        const bool has_parted =
            tie->sort == STORE_TIE_PARTNER &&
            store_separation_has_parted(reading->view, &tie->team,
                                        &reading->own.ids[i]);

        for (size_t at = 0; has_parted && at < nodes.count; at++) {
            SYSTEM_ARRAY_ADD(&names->parted, nodes.list[at].key);
        }
    }
    assay_buffer_add(&names->texts, name);
    free(nodes.list);
    return err;
}

static enum assay_err add_all(struct reading *reading)
{
    const struct store_teams none = {NULL, 0};
    struct store_teams followed = {NULL, 0};
    enum assay_err err =
        store_own_teams(reading->ledger, reading->view, &reading->own);

    if (err == ASSAY_OK) {
        err = store_ties_walk_all(reading->view, &reading->own, add_nodes,
                                  reading);
    }
    if (err == ASSAY_OK) {
        err = store_followed_teams(reading->ledger, reading->view, &none, 0,
                                   &followed);
    }
    for (size_t i = 0; err == ASSAY_OK && i < followed.count; i++) {
        err = add_nodes(reading, &(struct store_tie){.team = followed.ids[i]});
    }
    store_teams_clear(&reading->own);
    store_teams_clear(&followed);
    return err;
}

enum cli_exit cli_peers_each(struct cli_client *client,
                             void (*visit)(void *context,
                                           const struct assay_control_peer *),
                             void *context)
{
    const struct assay_control request = {.type = ASSAY_CONTROL_ASK_PEERS};
    struct assay_control answer = {.type = ASSAY_CONTROL_FAILED};
    enum cli_exit code = cli_client_ask(client, &request);

    while (cli_client_more(client, &answer, &code)) {
        if (answer.type == ASSAY_CONTROL_PEER) {
            visit(context, &answer.as.peer);
        }
    }
    return code;
}

enum cli_exit cli_peers_await(struct cli_client *client, bool *is_taken_out)
{
    for (int tries = 1;; tries++) {
        struct comparisons comparisons = {false, false};
        const enum cli_exit code =
            cli_peers_each(client, note_comparison, &comparisons);

        if (is_taken_out != NULL) {
            *is_taken_out = comparisons.is_taken;
            comparisons.is_running &= !comparisons.is_taken;
        }
        /* The node says nothing unasked, so that is the pause. */
        if (code != CLI_DONE || !comparisons.is_running ||
            tries == AWAIT_TRIES ||
            !cli_client_is_silent(client, AWAIT_PAUSE_MS)) {
            return code;
        }
    }
}

void cli_node_names_read(const struct cli_context *context,
                         struct cli_node_names *names)
{
    struct reading reading = {.ledger = cli_optional_ledger_open(context),
                              .names = names};

    if (reading.ledger != NULL &&
        store_view_begin(reading.ledger, STORE_NOW, &reading.view) ==
            ASSAY_OK &&
        add_all(&reading) == ASSAY_OK && !names->texts.has_failed) {
        (void)system_array_unique(&names->entries, sizeof(struct entry),
                                  compare_entries);
    } else {
        cli_node_names_clear(names);
    }
    store_view_end(reading.view);
    store_ledger_close(reading.ledger);
}

bool cli_node_names_next(const struct cli_node_names *names,
                         const struct assay_key *node, size_t *cursor,
                         struct assay_bytes *name_out)
{
    const struct entry *entries = system_array_items(&names->entries);

    while (*cursor < names->entries.len / sizeof(*entries)) {
        const struct entry *entry = &entries[(*cursor)++];

        if (assay_key_equal(&entry->node, node)) {
            *name_out = (struct assay_bytes){names->texts.data + entry->offset,
                                             entry->len};
            return true;
        }
    }
    return false;
}

bool cli_node_names_has_parted(const struct cli_node_names *names,
                               const struct assay_key *node)
{
    const struct assay_key *keys = system_array_items(&names->parted);

    for (size_t i = 0; i < names->parted.len / sizeof(*keys); i++) {
        if (assay_key_equal(&keys[i], node)) {
            return true;
        }
    }
    return false;
}

void cli_node_names_clear(struct cli_node_names *names)
{
    assay_buffer_clear(&names->parted);
    assay_buffer_clear(&names->entries);
    assay_buffer_clear(&names->texts);
}
