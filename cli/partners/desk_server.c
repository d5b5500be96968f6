/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_server.h"

#include "../report.h"
#include "first_sync.h"
#include "formats/url/split.h"
#include "join_link.h"
#include "own_node.h"
#include "store/acts/servers.h"
#include "store/teams/known_nodes.h"
#include "system/array.h"

#include <stdlib.h>

/* The server may need most of a minute to follow a link. */
#define TIMEOUT_S 70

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

/* Of several addresses, a later one is more likely right. */
static enum cli_exit find(struct cli_context *context,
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
            fmt_url_begins(assay_bytes_of(node->address), 0)) {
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

/* A partner that has ended here stays so: its separation may be on its way. */
static enum assay_err copy_entries(struct store_batch *batch,
                                   const json_t *list,
                                   struct store_partner entry)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(list); i++) {
        const json_t *team = json_array_get(list, i);
        const char *purpose = json_string_value(json_object_get(team, "for"));

        entry.name = fmt_doc_text(team, "name");
        if (!fmt_doc_id(team, "id", ASSAY_ID_TEAM, entry.team.hash) ||
            (purpose != nullptr && strcmp(purpose, "partner") != 0)) {
            continue;
        }
        struct store_partner old = entry;

        if (entry.sort != STORE_PARTNER ||
            store_partner_find_any(store_batch_view(batch), &old) != ASSAY_OK) {
            err = store_partner_put(batch, &entry);
        }
    }
    return err;
}

enum cli_exit cli_desk_server_enter(struct cli_context *context,
                                    const struct assay_id *desk,
                                    struct cli_desk_server *server)
{
    struct cli_signer signer = {};
    enum cli_exit code =
        cli_own_node_has_keys(context) ? find(context, desk, server) : CLI_DONE;

    if (code != CLI_DONE || !server->is_there) {
        return code;
    }
    code = cli_own_node_signer(context, desk, context->as_option, &signer);
    if (code == CLI_DONE) {
        code = cli_signer_unlock(context, &signer);
    }
    if (code == CLI_DONE) {
        code = cli_desk_server_log_in(server, &signer);
    }
    cli_signer_clear(&signer);
    return code;
}

enum cli_exit cli_desk_server_log_in(struct cli_desk_server *server,
                                     const struct cli_signer *signer)
{
    const char *room = server->link.room;
    const struct fmt_url url = fmt_url_split(assay_bytes_of(room));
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

enum cli_exit cli_desk_server_sync(struct cli_context *context,
                                   const struct cli_args *args,
                                   const struct cli_desk_server *server)
{
    return server->is_there ? cli_first_sync_with(context, args, &server->node,
                                                  server->link.room)
                            : CLI_DONE;
}

enum cli_exit cli_desk_server_fetch(struct cli_context *context,
                                    const struct assay_id *desk,
                                    struct cli_desk_server *server)
{
    struct store_batch *batch = nullptr;
    json_t *network = nullptr;
    enum cli_exit code =
        cli_desk_server_call(server, "network", json_object(), &network);

    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    if (code == CLI_DONE) {
        struct store_partner entry = {.desk = *desk, .sort = STORE_PARTNER};
        enum assay_err err =
            copy_entries(batch, json_object_get(network, "partners"), entry);

        entry.sort = STORE_ASKS_PARTNER;
        if (err == ASSAY_OK) {
            err = copy_entries(batch, json_object_get(network, "requests"),
                               entry);
        }
        code = cli_context_err(context, err);
    }
    json_decref(network);
    return cli_context_batch_end(context, batch, code);
}

enum cli_exit cli_desk_server_ask(struct cli_desk_server *server,
                                  const struct store_partner *tie,
                                  const char *url, bool *is_granted_out)
{
    char id[ASSAY_ID_TEXT_MAX];
    json_t *answer = nullptr;

    assay_id_format(ASSAY_ID_TEAM, tie->team.hash, id);
    enum cli_exit code = cli_desk_server_call(
        server, "ask",
        json_pack("{ssssss}", "url", url, "id", id, "for",
                  tie->sort == STORE_ALLIANCE ? "alliance" : "partner"),
        &answer);
    json_t *output = json_loads(
        json_string_value(json_object_get(answer, "output")), 0, nullptr);
    const char *problem = json_string_value(json_object_get(output, "problem"));

    *is_granted_out = json_is_true(json_object_get(output, "is_granted"));
    if (code == CLI_DONE && problem != nullptr) {
        cli_report("your desk's server could not ask %s (%s). %s", url, problem,
                   strcmp(problem, "private") == 0 ||
                           strcmp(problem, "no-tls") == 0
                       ? "Its operator allows such links with private-links = "
                         "yes under [network]."
                       : "Check the link, and try again.");
        code = CLI_REFUSED;
    }
    json_decref(output);
    json_decref(answer);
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
