/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_server.h"

#include "../report.h"
#include "first_sync.h"
#include "join_link.h"
#include "own_node.h"
#include "store/acts/servers.h"
#include "store/teams/known_nodes.h"
#include "store/url/split.h"
#include "system/array.h"
#include "workflow/partners/request.h"

#include <stdlib.h>

#define TIMEOUT_S 20

static bool is_announced(const struct store_servers *servers,
                         const struct assay_key *node)
{
    const struct store_server *list = system_array_items(&servers->list);

    for (size_t i = 0; i < servers->list.len / sizeof(*list); i++) {
        if (list[i].is_announced && assay_key_equal(&list[i].key, node)) {
            return true;
        }
    }
    return false;
}

static enum cli_exit log_in(struct cli_desk_server *server,
                            const struct cli_signer *signer)
{
    const char *room = server->link.room;
    const struct store_url url = store_url_split(assay_bytes_of(room));
    char grant[ASSAY_ID_TEXT_MAX];
    json_t *hello = nullptr;
    json_t *answer = nullptr;
    enum cli_exit code =
        cli_desk_server_call(server, "hello", json_object(), &hello);

    assay_id_format(ASSAY_ID_RECORD, signer->grant.hash, grant);
    if (code == CLI_DONE) {
        json_t *said = json_pack(
            "{ss%sssO*}", "origin", room, url.scheme.len + url.host.len,
            "grant", grant, "challenge", json_object_get(hello, "challenge"));

        code = cli_desk_server_call(
            server, "login", cli_join_statement(signer, "assay-login/1", said),
            &answer);
    }
    const char *session = json_string_value(json_object_get(answer, "session"));

    if (session != nullptr) {
        (void)snprintf(server->link.session, sizeof(server->link.session),
                       "%.*s", (int)strspn(session, "0123456789abcdef"),
                       session);
    }
    json_decref(answer);
    json_decref(hello);
    return code;
}

static enum assay_err copy_requests(struct store_batch *batch,
                                    const struct assay_id *desk,
                                    const json_t *requests)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(requests); i++) {
        const json_t *request = json_array_get(requests, i);
        struct store_partner entry = {.desk = *desk,
                                      .name = fmt_doc_text(request, "name"),
                                      .address =
                                          fmt_doc_text(request, "address")};

        if (partners_request_sort(fmt_doc_text(request, "for"), &entry.sort) &&
            entry.sort == STORE_ASKS_PARTNER &&
            fmt_doc_id(request, "id", ASSAY_ID_TEAM, entry.team.hash) &&
            fmt_doc_id(request, "node", ASSAY_ID_NODE, entry.node.bytes)) {
            err = store_partner_put(batch, &entry);
        }
    }
    return err;
}

/* Of several addresses, a later one is more likely right. */
enum cli_exit cli_desk_server_find(struct cli_context *context,
                                   const struct assay_id *desk,
                                   struct cli_desk_server *server)
{
    struct store_known_nodes known = {};
    struct store_servers servers = {};
    struct store_view *view = nullptr;
    enum assay_err err = store_view_begin(context->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_servers_read(view, desk, &servers);
    }
    if (err == ASSAY_OK) {
        err = store_known_nodes_find(context->ledger, view, &known);
    }
    for (size_t i = 0; i < known.count; i++) {
        const struct store_known_node *node = &known.list[i];

        if (is_announced(&servers, &node->key) &&
            store_url_begins(assay_bytes_of(node->address), 0)) {
            server->is_there = true;
            server->node = node->key;
            server->link.job.allows_private = node->allows_private;
            memcpy(server->link.room, node->address, sizeof(node->address));
        }
    }
    free(known.list);
    store_servers_clear(&servers);
    store_view_end(view);
    return cli_context_err(context, err);
}

enum cli_exit cli_desk_server_network(struct cli_context *context,
                                      const struct assay_id *desk,
                                      struct cli_desk_server *server,
                                      json_t **network_out)
{
    struct cli_signer signer = {};
    enum cli_exit code = cli_own_node_has_keys(context)
                             ? cli_desk_server_find(context, desk, server)
                             : CLI_DONE;

    if (code != CLI_DONE || !server->is_there) {
        return code;
    }
    code = cli_own_node_signer(context, desk, context->as_option, &signer);
    if (code == CLI_DONE) {
        code = cli_signer_unlock(context, &signer);
    }
    if (code == CLI_DONE) {
        code = log_in(server, &signer);
    }
    cli_signer_clear(&signer);
    return code == CLI_DONE ? cli_desk_server_call(server, "network",
                                                   json_object(), network_out)
                            : code;
}

enum cli_exit cli_desk_server_call(struct cli_desk_server *server,
                                   const char *name, json_t *body,
                                   json_t **answer_out)
{
    json_t *answer = nullptr;

    server->link.job.timeout_s = TIMEOUT_S;
    const enum partners_reason reason =
        partners_link_call(&server->link, name, body, &answer);
    const char *detail = json_string_value(json_object_get(answer, "detail"));
    const bool is_refused = reason == PARTNERS_REFUSED && detail != nullptr;

    if (is_refused) {
        cli_report("the server at %s refuses: %s", server->link.room, detail);
    }
    if (answer_out != nullptr) {
        *answer_out = json_incref(answer);
    }
    json_decref(answer);
    return is_refused
               ? CLI_REFUSED
               : cli_link_explain(server->link.room, &server->link.job, reason);
}

void cli_desk_server_tell(struct cli_context *context,
                          const struct cli_args *args,
                          const struct assay_id *desk)
{
    struct cli_desk_server server = {};

    if (cli_desk_server_find(context, desk, &server) == CLI_DONE &&
        server.is_there &&
        cli_first_sync_with(context, args, &server.node, server.link.room) !=
            CLI_DONE) {
        cli_note("Your desk's server learns of this at the next: assay sync");
    }
}

enum cli_exit cli_desk_server_fetch(struct cli_context *context,
                                    const struct assay_id *desk,
                                    struct cli_desk_server *server)
{
    struct store_batch *batch = nullptr;
    json_t *network = nullptr;
    enum cli_exit code =
        cli_desk_server_network(context, desk, server, &network);

    if (code == CLI_DONE && server->is_there) {
        code = cli_context_batch(context, &batch);
    }
    if (batch != nullptr) {
        code = cli_context_batch_end(
            context, batch,
            cli_context_err(
                context, copy_requests(batch, desk,
                                       json_object_get(network, "requests"))));
    }
    json_decref(network);
    return code;
}

enum cli_exit cli_desk_server_answer(struct cli_desk_server *server,
                                     const struct assay_id *team, bool accepts)
{
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, team->hash, id);
    return server->is_there
               ? cli_desk_server_call(server, accepts ? "accept" : "part",
                                      json_pack("{sssssb}", "id", id, "for",
                                                "partner", "is_request", true),
                                      nullptr)
               : CLI_DONE;
}
