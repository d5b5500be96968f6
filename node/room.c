/* SPDX-License-Identifier: Apache-2.0 */
#include "room.h"

#include "node.h"
#include "process/files.h"
#include "web/site/answer.h"

#define SECTION "http"

static void answer(void *context, const struct web_room *room,
                   const struct web_request *request,
                   struct web_response *response)
{
    (void)context;
    web_answer(room, request, response);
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

enum assay_err node_room_open(struct node *node, struct node_sockets *kept,
                              struct node_config_fault *fault_out)
{
    struct node_room *room = &node->room;
    const struct node_site site = {.config = &room->config.http,
                                   .room = &room->web,
                                   .log = node->log,
                                   .answer = answer,
                                   .context = room};

    if (kept->count == 0 && node->config.http.listen.count == 0) {
        return ASSAY_OK;
    }
    enum assay_err err =
        node_config_copy(&room->config, &node->config, SECTION);

    room->config.http.connections_max =
        node_files_fit_http(&node->config, &node->log);
    room->web =
        (struct web_room){.ledger = node->ledger,
                          .title = text_or_null(room->config.http.title),
                          .url = text_or_null(room->config.http.url)};
    if (err == ASSAY_OK) {
        err = node_server_open(&site, kept, &room->server, fault_out);
    }
    if (err != ASSAY_OK) {
        node_room_close(node, NULL);
    }
    log_addresses(node);
    return err;
}

void node_room_configure(struct node *node)
{
    struct node_config_fault fault = {0, ""};
    struct node_sockets kept = {.count = 0};

    if (node->room.server == NULL || !has_changed(node)) {
        return;
    }
    node_room_close(node, &kept);
    const enum assay_err err = node_room_open(node, &kept, &fault);

    if (err != ASSAY_OK) {
        node_log_event(&node->log, NODE_LOG_ERROR, "http-stopped", "reason",
                       assay_err_phrase(err));
    }
}

void node_room_close(struct node *node, struct node_sockets *kept_out)
{
    node_server_close(node->room.server, kept_out);
    node->room.server = NULL;
    node_config_clear(&node->room.config);
}
