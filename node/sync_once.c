/* SPDX-License-Identifier: Apache-2.0 */
#include "sync_once.h"

#include "node.h"
#include "present/json/sync.h"
#include "requests.h"

static void write_answer(const struct assay_control *answer)
{
    uint8_t space[ASSAY_CONTROL_MAX];
    struct assay_bytes bytes;

    if (assay_control_write(answer, space, &bytes) == ASSAY_OK) {
        (void)fwrite(bytes.data, 1, bytes.len, stdout);
    }
}

enum node_exit node_sync_once_begin(struct node *node)
{
    for (size_t i = 0; i < node->options->sync_peer_count; i++) {
        const char *text = node->options->sync_peers[i];
        struct assay_fault fault = {0, NULL};
        struct node_address address;

        if (node_address_parse(assay_bytes_of(text), &address, &fault) !=
            ASSAY_OK) {
            node_say(node->options, text, fault.rule);
            return NODE_EXIT_USAGE;
        }
        const enum assay_err err = node_peers_sync(node->peers, i, &address);

        if (err != ASSAY_OK) {
            node_say(node->options, text, assay_err_phrase(err));
            return NODE_EXIT_ENVIRONMENT;
        }
    }
    return NODE_EXIT_DONE;
}

void node_sync_once_synced(void *context, const struct node_sync_result *result)
{
    struct node *node = context;
    const struct node_options *options = node->options;
    char why[NODE_SYNC_WHY_MAX];
    char line[PRESENT_SYNC_LINE_SIZE];
    const struct assay_control end = node_requests_end_of(result, why);

    if (options->is_for_assay) {
        write_answer(&(struct assay_control){.type = ASSAY_CONTROL_PROGRESS,
                                             .as.progress = result->progress});
        write_answer(&end);
    } else {
        present_sync_line(&result->progress, options->is_json, false, line);
        (void)puts(line);
    }
    (void)fflush(stdout);
    if (end.type == ASSAY_CONTROL_DONE) {
        return;
    }
    if (!options->is_for_assay) {
        node_say(options, options->sync_peers[result->client], why);
    }
    if (!options->is_for_assay && node->exit < end.as.failure.exit_code) {
        node->exit = (enum node_exit)end.as.failure.exit_code;
    }
    /* Its link would keep this node from ending. */
    (void)!node_peers_remove(node->peers, &result->progress.node);
}
