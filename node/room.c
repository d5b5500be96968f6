/* SPDX-License-Identifier: Apache-2.0 */
#include "room.h"

#include "http/hosts.h"
#include "node.h"
#include "overview.h"
#include "process/clock.h"
#include "process/files.h"
#include "store/teams/dialled.h"
#include "store/teams/hosted.h"
#include "store/transfer/upgrade.h"
#include "store/url/split.h"
#include "system/files.h"
#include "system/sandbox.h"
#include "web/desk/desk.h"
#include "web/html/language_files.h"
#include "web/html/preview.h"
#include "web/problem.h"
#include "web/site/answer.h"
#include "web/site/moved.h"

#include <stdlib.h>

#define SECTION "http"

struct overview {
    const struct node *node;
    struct web_page page;
};

static void write_overview(void *context)
{
    struct overview *overview = context;

    node_overview_write(overview->node, &overview->page);
}

static void answer_operator(struct overview *overview,
                            const struct web_request *request,
                            struct web_response *response)
{
    const struct node_room *room = &overview->node->room;

    if (!node_ticket_is_good(&room->ticket_key,
                             web_pairs_get(request->query, "ticket"),
                             request->now_s)) {
        web_page_notice(&overview->page, 403, "operator.closed");
    } else if (!node_loop_calls_run(room->loop_calls, write_overview,
                                    overview)) {
        web_problem(response, 503, "The node is stopping.");
    }
}

static void answer_health(const struct node *node,
                          struct web_response *response)
{
    if (node_peers_is_behind(node->peers)) {
        web_problem(
            response, 503,
            "This mirror is not up to date with the server that it copies.");
    } else {
        response->status = 200;
        response->media_type = "text/plain; charset=utf-8";
        assay_buffer_add(&response->body, assay_bytes_of("ok\n"));
    }
}

static bool is_for_first_node(const struct web_request *request)
{
    return strcmp(request->method, "POST") == 0 ||
           strcmp(request->path, "/desk") == 0 ||
           strncmp(request->path, "/desk/", strlen("/desk/")) == 0;
}

/* On a worker's thread. */
static void answer(void *context, const struct present_room *room,
                   const struct web_request *request,
                   struct web_response *response)
{
    const struct node *node = context;
    struct overview overview = {.node = node};

    web_page_init(&overview.page, room, request, response);
    response->exposure = WEB_PRIVATE;
    if (strcmp(overview.page.path, "operator/") == 0) {
        answer_operator(&overview, request, response);
    } else if (!node_peers_await_catch_up(node->peers)) {
        web_problem(response, 503,
                    "This server was restored from a backup, and is catching "
                    "up. Try again in a minute.");
    } else if (strcmp(request->path, "/health") == 0) {
        answer_health(node, response);
    } else if (node->room.is_mirror && is_for_first_node(request)) {
        web_problem(
            response, 421,
            "This server is a mirror, and can only be read. Its operator must "
            "send such requests to the server that it copies.");
    } else if (node_peers_is_starting(node->peers)) {
        /* It would show verdicts without their corrections, or what was taken
         * down while it was away. */
        web_problem(response, 503, "This mirror is still copying the room.");
    } else {
        *response = (struct web_response){0};
        if (!node_hosts_is_former(&node->room.config.http, request->headers) ||
            !web_moved_answer_former(room, request, response)) {
            web_answer(room, request, response);
        }
    }
}

/* A node that has come in by a WebSocket, on its way to the node's loop. */
struct visitor {
    const struct node *node;
    int fd;
    struct node_network from;
};

static void accept_visitor(void *context)
{
    struct visitor *visitor = context;

    node_peers_accept_web(visitor->node->peers, visitor->fd, &visitor->from);
    free(visitor);
}

/* On the server's thread. */
static void take_peer(void *context, int fd, const struct node_network *from)
{
    const struct node *node = context;
    struct visitor *visitor = malloc(sizeof(*visitor));

    if (visitor != NULL) {
        *visitor = (struct visitor){node, fd, *from};
    }
    if (visitor == NULL ||
        !node_loop_calls_post(node->room.loop_calls, accept_visitor, visitor)) {
        system_files_close(fd);
        free(visitor);
    }
}

static const char *text_or_null(const char *text)
{
    return text[0] == '\0' ? NULL : text;
}

static void log_addresses(const struct node *node)
{
    const struct node_listeners *listeners =
        node_server_listeners(node->room.server);

    for (size_t i = 0; i < node_listeners_count(listeners); i++) {
        char text[NODE_ENDPOINT_TEXT_MAX];

        node_endpoint_format(node_listeners_at(listeners, i), text);
        node_log_event(&node->log, NODE_LOG_INFO, "http-listening", "at", text);
    }
}

static bool has_changed(const struct node *node)
{
    size_t count = 0;
    const struct node_config_key *keys = node_config_keys(&count);

    for (size_t i = 0; i < count; i++) {
        if (keys[i].is_live && strcmp(keys[i].section, SECTION) == 0 &&
            !node_config_is_same(&node->config, &node->room.config, &keys[i])) {
            return true;
        }
    }
    return false;
}

static void log_language(void *context, const char *path, const char *reason)
{
    const struct node *node = context;
    struct node_log_line line;

    node_log_begin(&line, &node->log, NODE_LOG_ERROR, "language-wrong");
    node_log_text(&line, "file", path);
    node_log_text(&line, "reason", reason);
    node_log_end(&line);
}

static void configure_desk(const struct node *node)
{
    web_desk_offer_mail(node->room.web.desk,
                        node->config.mail.server[0] != '\0');
    web_desk_limit_files(
        node->room.web.desk,
        &(struct web_desk_limits){
            .media_max = node_config_media_max(&node->config),
            .quota = node->config.captures_quota,
            .team_quota = node_config_team_quota(&node->config),
            .is_team_quota_set = node->config.quota_per_team > 0});
}

/* The address is for a room that has neither sockets nor a configured one. */
static enum assay_err start(struct node *node, struct node_sockets *kept,
                            struct assay_bytes address,
                            struct node_config_fault *fault_out)
{
    struct node_room *room = &node->room;
    const struct node_site site = {.config = &room->config.http,
                                   .room = &room->web,
                                   .is_public =
                                       node->config.http.listen.count > 0,
                                   .log = node->log,
                                   .answer = answer,
                                   .take_peer = take_peer,
                                   .context = node};
    enum assay_err err =
        node_config_copy(&room->config, &node->config, SECTION);

    room->config.http.connections_max =
        node_files_fit_http(&node->config, &node->log);
    room->web = (struct present_room){
        .ledger = node->ledger,
        .previews = web_previews_new(),
        .allows_private = node->config.allows_private != 0,
        .title = text_or_null(room->config.http.title),
        .url = text_or_null(room->config.http.url)};
    if (err == ASSAY_OK && room->config.http.listen.count == 0) {
        err =
            node_config_set(&room->config, node_config_find(SECTION, "listen"),
                            address, fault_out);
    }
    if (err == ASSAY_OK && room->languages == NULL) {
        err = web_languages_load(node->ledger, log_language, node,
                                 &room->languages);
    }
    room->web.languages = room->languages;
    room->is_mirror = node_config_is_mirror(&node->config);
    /* A desk's contact names the node with which partners work. */
    if (err == ASSAY_OK) {
        err = web_desk_new(node->ledger,
                           room->is_mirror
                               ? &node->config.mirror_of.addresses->node
                               : &node->key->pair.key,
                           &room->web.desk);
    }
    if (err == ASSAY_OK) {
        configure_desk(node);
        room->loop_calls = node_loop_calls_new(&node->loop);
        err = room->loop_calls == NULL
                  ? ASSAY_E_NOMEM
                  : node_server_open(&site, kept, &room->server, fault_out);
    }
    if (err != ASSAY_OK) {
        node_room_close(node, NULL);
    }
    log_addresses(node);
    return err;
}

static enum assay_err find_url(const struct node_room *room,
                               char url_out[NODE_ROOM_URL_SIZE])
{
    const struct node_listeners *listeners =
        node_server_listeners(room->server);
    char text[NODE_ENDPOINT_TEXT_MAX];

    if (node_listeners_count(listeners) == 0) {
        return ASSAY_E_NOT_FOUND;
    }
    struct node_endpoint at = *node_listeners_at(listeners, 0);

    if (strcmp(at.host, "0.0.0.0") == 0) {
        at = (struct node_endpoint){"127.0.0.1", at.port};
    } else if (strcmp(at.host, "::") == 0) {
        at = (struct node_endpoint){"::1", at.port};
    }
    node_endpoint_format(&at, text);
    (void)snprintf(url_out, NODE_ROOM_URL_SIZE, "http://%s/", text);
    return ASSAY_OK;
}

/* A laptop may be in another network today, and then runs without it. */
static void start_for_colleagues(struct node *node, struct node_sockets *kept)
{
    struct node_config_fault fault = {0, ""};
    struct store_dialled dialled;

    if (!node->job_shared.is_sync_once &&
        store_dialled_read(node->ledger, &dialled) && dialled.is_default &&
        start(node, kept, assay_bytes_of(dialled.listen), &fault) != ASSAY_OK) {
        node_log_event(&node->log, NODE_LOG_ERROR, "http-stopped", "reason",
                       fault.text);
    }
}

static void note_served(struct node *node)
{
    const struct node_listeners *listeners =
        node_server_listeners(node->room.server);

    if (node_listeners_count(listeners) == 0 ||
        node->config.http.url[0] != '\0') {
        return;
    }
    node_endpoint_format(node_listeners_at(listeners, 0),
                         node->job_shared.served);
    (void)!store_upgrade_invitations(node->ledger, node_clock_wall_s(),
                                     node->job_shared.served);
}

enum assay_err node_room_open(struct node *node, struct node_sockets *kept,
                              struct node_config_fault *fault_out)
{
    enum assay_err err = ASSAY_OK;

    node_random(&node->room.ticket_key, sizeof(node->room.ticket_key));
    if (kept->count > 0 || node->config.http.listen.count > 0) {
        err = start(node, kept, ASSAY_BYTES_NONE, fault_out);
    } else {
        start_for_colleagues(node, kept);
    }
    note_served(node);
    return err;
}

enum assay_err node_room_demand(struct node *node, struct assay_bytes address,
                                char url_out[NODE_ROOM_URL_SIZE],
                                struct node_config_fault *fault_out)
{
    struct node_sockets none = {.count = 0};
    enum assay_err err = ASSAY_OK;

    if (node->room.server == NULL) {
        err =
            start(node, &none,
                  address.len > 0 ? address : assay_bytes_of("127.0.0.1:8420"),
                  fault_out);
    }
    if (err == ASSAY_E_BUSY && address.len == 0) {
        err = start(node, &none, assay_bytes_of("127.0.0.1:0"), fault_out);
    }
    return err == ASSAY_OK ? find_url(&node->room, url_out) : err;
}

enum assay_err node_room_host(struct node *node)
{
    const struct node_list *teams = &node->config.http.write;
    const uint64_t now_s = node_clock_wall_s();

    if (node_config_is_mirror(&node->config)) {
        return ASSAY_OK; /* The first node decides. */
    }
    const enum assay_err err =
        store_hosted_set_address(node->ledger, node->config.http.url, now_s);

    /* On a full disk the node still serves; links then lack its address. */
    if (err != ASSAY_OK) {
        node_log_event(&node->log, NODE_LOG_ERROR, "ledger-not-writable",
                       "reason", assay_err_phrase(err));
    }
    if (store_url_split(assay_bytes_of(node->config.http.url)).path.len > 0) {
        node_log_event(&node->log, NODE_LOG_WARN, "desk-in-subfolder", "reason",
                       "every page of this site can sign with members' keys; "
                       "give the desk a host name of its own");
    }
    return store_hosted_configure(node->ledger, teams->keys, teams->count,
                                  now_s);
}

void node_room_configure(struct node *node)
{
    struct node_config_fault fault = {0, ""};
    struct node_sockets kept = {.count = 0};
    struct web_languages *languages = NULL;

    configure_desk(node);
    if (node->room.server == NULL) {
        return;
    }
    if (web_languages_load(node->ledger, log_language, node, &languages) ==
            ASSAY_OK &&
        web_languages_equal(languages, node->room.languages) &&
        !has_changed(node)) {
        web_languages_free(languages);
        return;
    }
    node_room_close(node, &kept);
    node->room.languages = languages;
    const enum assay_err err = start(node, &kept, ASSAY_BYTES_NONE, &fault);

    if (err != ASSAY_OK) {
        node_log_event(&node->log, NODE_LOG_ERROR, "http-stopped", "reason",
                       assay_err_phrase(err));
    }
}

void node_room_close(struct node *node, struct node_sockets *kept_out)
{
    node_loop_calls_refuse(node->room.loop_calls);
    web_desk_stop(node->room.web.desk);
    system_sandbox_cancel(true);
    node_server_close(node->room.server, kept_out);
    system_sandbox_cancel(false);
    node->room.server = NULL;
    web_desk_free(node->room.web.desk);
    node->room.web.desk = NULL;
    web_previews_free(node->room.web.previews);
    node->room.web.previews = NULL;
    node_loop_calls_close(node->room.loop_calls);
    node->room.loop_calls = NULL;
    node_config_clear(&node->room.config);
    web_languages_free(node->room.languages);
    node->room.languages = NULL;
}
