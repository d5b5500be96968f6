/* SPDX-License-Identifier: Apache-2.0 */
#include "local_node.h"

#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>

#include "../peer_list.h"
#include "../report.h"
#include "../sync.h"
#include "store/contents.h"
#include "system/lock.h"

/* A node gets a minute to stop, to start, and to find its peers again. */
#define STEP_MS 20
#define STEPS_MAX 3000

typedef bool (*condition_fn)(const struct cli_local_node *node);

static bool wait_until(condition_fn holds, const struct cli_local_node *node)
{
    for (int i = 0; i < STEPS_MAX; i++) {
        if (holds(node)) {
            return true;
        }
        (void)poll(NULL, 0, STEP_MS);
    }
    return false;
}

static int open_in(const struct cli_local_node *node, const char *name)
{
    char path[PATH_MAX];
    int len = snprintf(path, sizeof(path), "%s/%s", node->folder, name);

    return len < (int)sizeof(path) ? open(path, O_RDONLY | O_CLOEXEC) : -1;
}

/* A node unlocks assayd.lock when it has closed the ledger. */
static bool has_left(const struct cli_local_node *node)
{
    struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    int fd = open_in(node, STORE_PATH_NODE_LOCK);

    if (fd < 0) {
        return true;
    }
    bool is_free = fcntl(fd, F_GETLK, &lock) != 0 || lock.l_type == F_UNLCK;
    (void)close(fd);
    return is_free;
}

static bool is_listening(const struct cli_local_node *node)
{
    struct cli_client *client = NULL;
    enum cli_exit code =
        cli_client_open(node->context, node->args, true, &client);

    cli_client_close(client);
    return code == CLI_DONE;
}

static void note_connected(void *is_connected,
                           const struct assay_control_peer *peer)
{
    *(bool *)is_connected |= peer->state == ASSAY_CONTROL_PEER_OPEN ||
                             peer->state == ASSAY_CONTROL_PEER_ACTIVE;
}

static bool has_peers(const struct cli_local_node *node)
{
    struct cli_client *client = NULL;
    bool is_connected = false;

    if (cli_client_open(node->context, node->args, true, &client) == CLI_DONE) {
        (void)cli_peers_each(client, note_connected, &is_connected);
    }
    cli_client_close(client);
    return is_connected;
}

static enum cli_exit order(const struct cli_local_node *node,
                           const struct assay_control *request)
{
    struct cli_client *client = NULL;
    enum cli_exit code =
        cli_client_open(node->context, node->args, false, &client);

    if (code == CLI_DONE) {
        code = cli_client_order(client, request);
    }
    cli_client_close(client);
    return code;
}

enum cli_exit cli_local_node_pause(struct cli_local_node *node)
{
    const struct assay_control request = {.type = ASSAY_CONTROL_PAUSE};

    node->lock_fd = open_in(node, STORE_PATH_DB);
    if (node->lock_fd < 0 ||
        system_lock_try(node->lock_fd, SYSTEM_LOCK_EXCLUSIVE) != ASSAY_OK ||
        has_left(node) || !is_listening(node)) {
        return CLI_DONE; /* If anything is in its way, the repair says so. */
    }
    node->had_peers = has_peers(node);
    node->is_running = order(node, &request) == CLI_DONE;
    if (!node->is_running || !wait_until(has_left, node)) {
        cli_report("the node did not pause for the repair. Stop the node, then "
                   "run the command again.");
        return CLI_ENVIRONMENT;
    }
    return CLI_DONE;
}

enum cli_exit cli_local_node_resume(struct cli_local_node *node)
{
    if (node->lock_fd >= 0) {
        (void)close(node->lock_fd);
        node->lock_fd = -1;
    }
    if (node->is_running && !wait_until(is_listening, node)) {
        cli_report("the node did not start again. To see why, read its log.");
        return CLI_ENVIRONMENT;
    }
    return CLI_DONE;
}

enum cli_exit cli_local_node_sync(struct cli_local_node *node,
                                  const char *address)
{
    struct cli_sync sync = {.asks_peers = address == NULL};

    if (address == NULL) {
        (void)wait_until(has_peers, node); /* Else the node says it has none. */
    } else {
        cli_sync_add_text(&sync, address);
    }
    return cli_sync_finish(node->context, node->args, &sync);
}
