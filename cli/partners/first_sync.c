/* SPDX-License-Identifier: Apache-2.0 */
#include "first_sync.h"

#include "../report.h"
#include "../sync.h"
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

static enum cli_exit fetch_grant(struct cli_context *context,
                                 const struct cli_args *args,
                                 const struct store_desk_peer *peer)
{
    bool has_grant = false;
    enum cli_exit code = CLI_DONE;

    for (int i = 1; code == CLI_DONE && !has_grant && i <= TRIES; i++) {
        struct store_view *view = NULL;

        (void)poll(NULL, 0, i * PAUSE_MS);
        (void)cli_first_sync_with(context, args, &peer->node, peer->place);
        code = cli_context_view(context, STORE_NOW, &view);
        has_grant =
            code == CLI_DONE &&
            store_team_newest_grant(view, &peer->team, &peer->member) != NULL;
        store_view_end(view);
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
    const enum cli_exit code =
        cli_own_node_signer(context, team, signer->key.name, &chosen);

    if (code == CLI_DONE) {
        chosen.secret = signer->secret;
        *signer = chosen;
    }
    return code;
}

enum cli_exit cli_first_sync_with(struct cli_context *context,
                                  const struct cli_args *args,
                                  const struct assay_key *node,
                                  const char *place)
{
    struct cli_sync sync = {};

    cli_sync_add(&sync, node, place);
    const enum cli_exit code = cli_sync_finish(context, args, &sync);
    const enum cli_exit opened = cli_context_open(context, STORE_WRITE);

    return opened == CLI_DONE ? code : opened;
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
        (void)cli_first_sync_with(context, args, &peer->node, peer->place);
        code = cli_context_open(context, STORE_WRITE);
    }
    return code;
}
