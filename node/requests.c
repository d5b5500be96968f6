/* SPDX-License-Identifier: Apache-2.0 */
#include "requests.h"

#include "node.h"
#include "process/clock.h"

#include <stdlib.h>

/* Texts that a status borrows. */
struct listening {
    char texts[ASSAY_CONTROL_LISTEN_MAX][NODE_ENDPOINT_TEXT_MAX];
};

static void list_sockets(const struct node *node, struct listening *listening,
                         struct assay_control_status *status)
{
    size_t count = node_listeners_count(node->listeners);

    for (size_t i = 0; i < count && i < ASSAY_CONTROL_LISTEN_MAX; i++) {
        node_endpoint_format(node_listeners_at(node->listeners, i),
                             listening->texts[i]);
        status->listen[status->listen_count++] =
            assay_bytes_of(listening->texts[i]);
    }
}

static void answer_status(struct node *node, uint64_t client)
{
    struct assay_control answer = {.type = ASSAY_CONTROL_STATUS};
    struct assay_control_status *status = &answer.as.status;
    struct listening listening;
    struct store_stats stats;

    if (store_ledger_stats(node->ledger, &stats) != ASSAY_OK) {
        node_control_fail(node->control, client, NODE_EXIT_ENVIRONMENT,
                          "the ledger cannot be read");
        return;
    }
    status->version = assay_bytes_of(ASSAY_VERSION);
    status->ledger = assay_bytes_of(node->dir);
    status->uptime_s = (node_clock_ms() - node->started_ms) / 1000;
    status->records = stats.records;
    status->last_lsn = stats.last_lsn;
    node_peers_status(node->peers, status);
    list_sockets(node, &listening, status);
    node_control_answer(node->control, client, &answer);
    node_control_done(node->control, client);
}

static void answer_peers(struct node *node, uint64_t client)
{
    struct assay_control answer = {.type = ASSAY_CONTROL_PEER};
    size_t index = 0;

    while (node_peers_at(node->peers, index++, &answer.as.peer)) {
        node_control_answer(node->control, client, &answer);
    }
    for (size_t i = 0; node_peers_refused_at(node->peers, i, &answer.as.peer);
         i++) {
        node_control_answer(node->control, client, &answer);
    }
    node_control_done(node->control, client);
}

/* Ends a request, with the texts for ASSAY_E_EXISTS and ASSAY_E_NOT_FOUND. */
static void settle(struct node *node, uint64_t client, enum assay_err err,
                   const char *exists, const char *refused)
{
    if (err == ASSAY_OK) {
        node_control_done(node->control, client);
    } else if (err == ASSAY_E_EXISTS) {
        node_control_fail(node->control, client, NODE_EXIT_NO, exists);
    } else if (err == ASSAY_E_NOT_FOUND) {
        node_control_fail(node->control, client, NODE_EXIT_NO, refused);
    } else if (err == ASSAY_E_PEER) {
        node_control_fail(node->control, client, NODE_EXIT_USAGE,
                          "that is the address of this node itself. Give the "
                          "address of another node.");
    } else {
        node_control_fail(node->control, client, NODE_EXIT_ENVIRONMENT,
                          err == ASSAY_E_LIMIT || err == ASSAY_E_BUSY
                              ? "the node is at its limit. Try again later, or "
                                "remove a peer: assay peer remove NODE"
                              : assay_err_phrase(err));
    }
}

static void answer_condition(struct node *node, uint64_t client,
                             const struct workflow_condition *condition)
{
    const struct workflow_condition_words *words =
        workflow_condition_words(condition->kind);
    char desk[ASSAY_ID_TEXT_MAX] = "";

    if (workflow_condition_has_desk(condition)) {
        assay_id_format(ASSAY_ID_TEAM, condition->desk.hash, desk);
    }
    const struct assay_control answer = {
        .type = ASSAY_CONTROL_CONDITION,
        .as.condition = {.name = assay_bytes_of(words->name),
                         .desk = assay_bytes_of(desk),
                         .subject = assay_bytes_of(condition->subject),
                         .problem = assay_bytes_of(words->problem),
                         .detail = assay_bytes_of(condition->detail),
                         .advice = assay_bytes_of(words->advice),
                         .since_s = condition->since_s,
                         .is_lasting = workflow_condition_is_lasting(
                             condition, node_clock_wall_s())}};

    node_control_answer(node->control, client, &answer);
}

static void answer_conditions(struct node *node, uint64_t client)
{
    struct workflow_conditions conditions = {NULL, 0};
    const enum assay_err err =
        workflow_conditions_read(node->ledger, &conditions);

    for (size_t i = 0; i < conditions.count; i++) {
        answer_condition(node, client, &conditions.list[i]);
    }
    free(conditions.list);
    settle(node, client, err, "", "");
}

/* Reads an address; false: it is wrong, and the client was told. */
static bool read_address(struct node *node, uint64_t client,
                         struct assay_bytes text, struct node_address *out)
{
    struct assay_fault fault = {0, NULL};
    char why[256];

    if (node_address_parse(text, out, &fault) != ASSAY_OK) {
        (void)snprintf(why, sizeof(why), "%.*s: %s",
                       (int)(text.len < 120 ? text.len : 120),
                       text.len == 0 ? "" : (const char *)text.data,
                       fault.rule);
        node_control_fail(node->control, client, NODE_EXIT_USAGE, why);
        return false;
    }
    return true;
}

static void add_peer(struct node *node, uint64_t client,
                     struct assay_bytes text)
{
    struct node_address address;

    if (read_address(node, client, text, &address)) {
        settle(node, client, node_peers_add(node->peers, &address),
               "that node is already a peer. See: assay peers", "");
    }
}

static void begin_sync(struct node *node, uint64_t client,
                       struct assay_bytes text)
{
    struct node_address address;
    enum assay_err err = ASSAY_OK;

    if (text.len > 0 && !read_address(node, client, text, &address)) {
        return;
    }
    err = node_peers_sync(node->peers, client, text.len > 0 ? &address : NULL);
    if (err != ASSAY_OK) {
        settle(node, client, err, "",
               "no peer is connected. To work with another desk: assay partner "
               "add LINK");
    }
}

static void begin_pause(struct node *node, uint64_t client)
{
    enum assay_err err =
        node->is_stopping
            ? ASSAY_E_STOPPED
            : node_pause_begin(node->pause, node->listeners, node->peers);

    settle(node, client, err, "", "");
    if (err == ASSAY_OK) {
        node_log_event(&node->log, NODE_LOG_INFO, "pausing", NULL, NULL);
        node_stop(node);
    }
}

static void answer_room(struct node *node, uint64_t client,
                        struct assay_bytes address)
{
    struct assay_control answer = {.type = ASSAY_CONTROL_ROOM,
                                   .as.room.is_new = node->room.server == NULL};
    struct node_config_fault fault = {0, ""};
    char url[NODE_ROOM_URL_SIZE];
    char ticket[NODE_TICKET_SIZE];
    const enum assay_err err =
        node->is_stopping ? ASSAY_E_STOPPED
                          : node_room_demand(node, address, url, &fault);

    if (err != ASSAY_OK) {
        char why[sizeof(fault.text) + 64];

        (void)snprintf(why, sizeof(why), "%s. Choose another port: --port N",
                       fault.text);
        node_control_fail(node->control, client, NODE_EXIT_ENVIRONMENT,
                          fault.text[0] != '\0' ? why : assay_err_phrase(err));
        return;
    }
    node_ticket_make(&node->room.ticket_key, node_clock_wall_s(), ticket);
    answer.as.room.url = assay_bytes_of(url);
    answer.as.room.ticket = assay_bytes_of(ticket);
    answer.as.room.listen = assay_bytes_of(node->job_shared.served);
    node_control_answer(node->control, client, &answer);
    node_control_done(node->control, client);
}

void node_requests_asked(void *context, uint64_t client,
                         const struct assay_control *request)
{
    struct node *node = context;

    node_runner_wake(node->jobs);
    switch (request->type) {
    case ASSAY_CONTROL_ASK_STATUS:
        answer_status(node, client);
        break;
    case ASSAY_CONTROL_ASK_PEERS:
        answer_peers(node, client);
        break;
    case ASSAY_CONTROL_ASK_CONDITIONS:
        answer_conditions(node, client);
        break;
    case ASSAY_CONTROL_PEER_ADD:
        add_peer(node, client, request->as.address);
        break;
    case ASSAY_CONTROL_PEER_REMOVE:
        settle(node, client, node_peers_remove(node->peers, &request->as.node),
               "", "that node is not a peer. See: assay peers");
        break;
    case ASSAY_CONTROL_SYNC:
        begin_sync(node, client, request->as.address);
        break;
    case ASSAY_CONTROL_PAUSE:
        begin_pause(node, client);
        break;
    case ASSAY_CONTROL_ASK_ROOM:
        answer_room(node, client, request->as.address);
        break;
    default:
        node_control_fail(node->control, client, NODE_EXIT_USAGE,
                          "the node does not know this request");
        break;
    }
}

void node_requests_left(void *context, uint64_t client)
{
    struct node *node = context;

    node_peers_sync_forget(node->peers, client);
}

struct assay_control node_requests_end_of(const struct node_sync_result *result,
                                          char why_out[NODE_SYNC_WHY_MAX])
{
    if (result->are_all_synced) {
        return (struct assay_control){.type = ASSAY_CONTROL_DONE};
    }
    node_sync_why(result, why_out);
    return (struct assay_control){.type = ASSAY_CONTROL_FAILED,
                                  .as.failure = {result->is_unreached
                                                     ? NODE_EXIT_ENVIRONMENT
                                                     : NODE_EXIT_NO,
                                                 assay_bytes_of(why_out)}};
}

void node_requests_synced(void *context, const struct node_sync_result *result)
{
    struct node *node = context;
    const struct assay_control answer = {.type = ASSAY_CONTROL_PROGRESS,
                                         .as.progress = result->progress};
    char why[NODE_SYNC_WHY_MAX];
    const struct assay_control end = node_requests_end_of(result, why);

    if (!result->is_left_out) {
        node_control_answer(node->control, result->client, &answer);
    }
    if (result->is_last && end.type == ASSAY_CONTROL_DONE) {
        node_control_done(node->control, result->client);
    } else if (result->is_last) {
        node_control_fail(node->control, result->client,
                          end.as.failure.exit_code, why);
    }
}
