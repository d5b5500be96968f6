/* SPDX-License-Identifier: Apache-2.0 */
#include "own_node.h"

#include "../report.h"
#include "../terminal/lines.h"
#include "../write/record_builder.h"
#include "desk_server.h"
#include "store/keys/node_key.h"
#include "store/teams/grants.h"
#include "store/teams/hosted.h"
#include "workflow/partners/contact.h"

#include <stdlib.h>

static enum assay_err write_contact(struct cli_context *context,
                                    const struct assay_id *team,
                                    const struct assay_key *node,
                                    const char *room, json_t **contact_out)
{
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(context->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = partners_contact_write(view, team, node,
                                     room != NULL ? assay_bytes_of(room)
                                                  : store_hosted_address(view),
                                     contact_out);
    }
    store_view_end(view);
    return err;
}

static enum cli_exit sign_node(struct cli_context *context,
                               struct cli_signer *signer,
                               const struct assay_key *node,
                               struct assay_bytes address,
                               struct assay_id *id_out)
{
    struct store_batch *batch = NULL;
    struct cli_builder builder;

    cli_builder_begin(&builder, ASSAY_KIND_DESK);
    assay_desk_write(node, address, builder.salt, &builder.writer);
    enum cli_exit code =
        cli_builder_about(&builder, ASSAY_REL_ON, &signer->team);
    if (code == CLI_DONE) {
        code = cli_builder_end(&builder);
    }
    if (code == CLI_DONE) {
        code = cli_signer_unlock(context, signer);
    }
    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    if (code == CLI_DONE) {
        code = cli_signer_put(context, batch, signer, &builder.store, id_out);
    }
    return cli_context_batch_end(context, batch, code);
}

static enum cli_exit add_node(struct cli_context *context,
                              const struct assay_id *team,
                              const struct assay_key *node)
{
    struct cli_signer signer = {.secret = NULL};
    struct assay_id record;

    if (!cli_own_node_has_keys(context)) {
        cli_report("the desk has not added this node yet. An editor does that "
                   "in the desk app, under Settings.");
        return CLI_REFUSED;
    }
    enum cli_exit code =
        cli_own_node_signer(context, team, context->as_option, &signer);
    if (code == CLI_DONE) {
        code = sign_node(context, &signer, node, ASSAY_BYTES_NONE, &record);
    }
    if (code == CLI_DONE) {
        cli_print_id(ASSAY_ID_RECORD, record.hash);
        (void)fflush(stdout);
    }
    cli_signer_clear(&signer);
    return code;
}

bool cli_own_node_has_keys(struct cli_context *context)
{
    struct store_key_info *keys = NULL;
    size_t count = 0;
    const enum assay_err err =
        store_keyring_list(context->ledger, &keys, &count);

    free(keys);
    return err != ASSAY_OK || count > 0;
}

enum cli_exit cli_own_node_signer(struct cli_context *context,
                                  const struct assay_id *team, const char *key,
                                  struct cli_signer *signer_out)
{
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, team->hash, id);
    return cli_signer_choose_for(context, id, key, signer_out);
}

enum cli_exit cli_own_node_find(struct cli_context *context,
                                struct assay_key *key_out)
{
    struct store_node_key *made = NULL;
    struct store_key_info info;
    enum assay_err err = store_node_key_find(context->ledger, &info);

    if (err == ASSAY_OK) {
        *key_out = info.key;
    } else if (err == ASSAY_E_NOT_FOUND) {
        err = store_node_key_open(context->ledger, ASSAY_BYTES_NONE,
                                  context->now_s, &made);
    }
    if (made != NULL) {
        *key_out = made->pair.key;
    }
    store_node_key_free(made);
    return err == ASSAY_OK ? CLI_DONE : cli_report_err("node.key", err, NULL);
}

enum cli_exit cli_own_node_name(struct cli_context *context,
                                struct cli_signer *signer,
                                const struct assay_key *node,
                                struct assay_bytes address,
                                struct assay_id *record_out)
{
    struct store_view *view = NULL;
    const enum cli_exit code = cli_context_view(context, STORE_NOW, &view);
    const bool is_missing =
        code == CLI_DONE &&
        (!store_team_has_node(view, &signer->team, node) ||
         (address.len > 0 &&
          !assay_bytes_equal(
              address, store_team_last_address(view, &signer->team, node))));

    store_view_end(view);
    /* The warning about public records is kept for the user's first check. */
    context->publishing.is_warned = true;
    return is_missing ? sign_node(context, signer, node, address, record_out)
                      : code;
}

enum cli_exit cli_own_node_add(struct cli_context *context,
                               struct cli_signer *signer,
                               struct assay_id *record_out)
{
    struct assay_key node;
    const enum cli_exit code = cli_own_node_find(context, &node);

    return code == CLI_DONE ? cli_own_node_name(context, signer, &node,
                                                ASSAY_BYTES_NONE, record_out)
                            : code;
}

enum cli_exit cli_own_node_contact(struct cli_context *context,
                                   const struct assay_id *team,
                                   json_t **contact_out)
{
    struct assay_key node;
    struct cli_desk_server server = {};
    enum cli_exit code = cli_desk_server_find(context, team, &server);

    if (server.is_there) {
        return cli_context_err(context,
                               write_contact(context, team, &server.node,
                                             server.link.room, contact_out));
    }
    code = code == CLI_DONE ? cli_own_node_find(context, &node) : code;
    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = write_contact(context, team, &node, NULL, contact_out);
    if (err == ASSAY_E_NOT_FOUND) {
        code = add_node(context, team, &node);
        err = code == CLI_DONE
                  ? write_contact(context, team, &node, NULL, contact_out)
                  : ASSAY_OK;
    }
    return code == CLI_DONE ? cli_context_err(context, err) : code;
}
