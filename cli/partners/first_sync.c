/* SPDX-License-Identifier: Apache-2.0 */
#include "first_sync.h"

#include "../client.h"
#include "../report.h"
#include "../run_assayd.h"
#include "own_node.h"
#include "store/teams/grants.h"
#include "store/teams/trust.h"

#include <poll.h>

/* Both nodes need a moment to notice the admission. */
#define TRIES 3
#define PAUSE_MS 700

static enum cli_exit trust(struct cli_context *context,
                           const struct assay_id *team)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code == CLI_DONE && !store_trust_has(store_batch_view(batch), team)) {
        code = cli_context_err(context, store_trust_add(batch, team));
    }
    return cli_context_batch_end(context, batch, code);
}

static enum cli_exit ask_node(struct cli_client *client, const char *address)
{
    const struct assay_control request = {
        .type = ASSAY_CONTROL_SYNC, .as.address = assay_bytes_of(address)};
    struct assay_control answer = {.type = ASSAY_CONTROL_FAILED};
    enum cli_exit code = cli_client_ask(client, &request);

    while (cli_client_more(client, &answer, &code)) {
    }
    return code;
}

/* Leaves the ledger closed. */
static enum cli_exit sync_with(struct cli_context *context,
                               const struct cli_args *args,
                               const struct store_desk_peer *peer)
{
    struct cli_client *client = NULL;
    char id[ASSAY_ID_TEXT_MAX];
    char address[sizeof(id) + sizeof(peer->place)];

    assay_id_format(ASSAY_ID_NODE, peer->node.bytes, id);
    (void)snprintf(address, sizeof(address), "%s@%s", id, peer->place);
    store_ledger_close(context->ledger);
    context->ledger = NULL;
    if (cli_client_open(context, args, true, &client) != CLI_DONE) {
        return cli_sync_run(context, address);
    }
    const enum cli_exit code = ask_node(client, address);

    cli_client_close(client);
    return code;
}

static enum cli_exit find_grant(struct cli_context *context,
                                const struct store_desk_peer *peer,
                                bool *has_grant_out)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    *has_grant_out =
        code == CLI_DONE &&
        store_team_newest_grant(view, &peer->team, &peer->member) != NULL;
    store_view_end(view);
    return code;
}

static enum cli_exit fetch_grant(struct cli_context *context,
                                 const struct cli_args *args,
                                 const struct store_desk_peer *peer)
{
    bool has_grant = false;
    enum cli_exit code = CLI_DONE;

    for (int i = 1; code == CLI_DONE && !has_grant && i <= TRIES; i++) {
        (void)poll(NULL, 0, i * PAUSE_MS);
        (void)sync_with(context, args, peer);
        code = find_grant(context, peer, &has_grant);
    }
    if (code == CLI_DONE && !has_grant) {
        cli_report("you are admitted, but the desk's records have not arrived. "
                   "Run this command again.");
        return CLI_ENVIRONMENT;
    }
    return code;
}

/* Keeps the secret, so that nobody types the passphrase twice. */
static enum cli_exit choose_grant(struct cli_context *context,
                                  const struct assay_id *team,
                                  struct cli_signer *signer)
{
    struct cli_signer chosen = {.secret = NULL};
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, team->hash, id);
    const enum cli_exit code =
        cli_signer_choose_for(context, id, signer->key.name, &chosen);

    if (code == CLI_DONE) {
        chosen.secret = signer->secret;
        *signer = chosen;
    }
    return code;
}

enum cli_exit cli_first_sync(struct cli_context *context,
                             const struct cli_args *args,
                             const struct store_desk_peer *peer,
                             struct cli_signer *signer)
{
    enum cli_exit code = trust(context, &peer->team);

    if (code == CLI_DONE) {
        code = fetch_grant(context, args, peer);
    }
    if (code == CLI_DONE) {
        code = choose_grant(context, &peer->team, signer);
    }
    if (code == CLI_DONE) {
        code = cli_own_node_add(context, signer, &(struct assay_id){{0}});
    }
    if (code == CLI_DONE) {
        /* Any later sync does the same. */
        (void)sync_with(context, args, peer);
        code = cli_context_open(context, STORE_WRITE);
    }
    return code;
}
