/* SPDX-License-Identifier: Apache-2.0 */
#include "sync_once.h"

#include "node.h"

#include <inttypes.h>

static void print_json(const struct assay_control_progress *progress,
                       const char *id)
{
    (void)printf("{\"format\":\"assay-sync/1\",\"node\":\"%s\",\"node_hex\":\"",
                 id);
    for (size_t i = 0; i < sizeof(progress->node.bytes); i++) {
        (void)printf("%02x", progress->node.bytes[i]);
    }
    (void)printf("\",\"is_synced\":%s,\"records_in\":%" PRIu64
                 ",\"records_out\":%" PRIu64 ",\"bytes_in\":%" PRIu64
                 ",\"bytes_out\":%" PRIu64
                 ",\"shares_no_team\":%s,\"skips_own_team\":%s}\n",
                 progress->is_synced ? "true" : "false", progress->records_in,
                 progress->records_out, progress->bytes_in, progress->bytes_out,
                 progress->shares_no_team ? "true" : "false",
                 progress->has_unfollowed ? "true" : "false");
}

/* A node that follows nobody gets no records. */
static void tell_if_alone(const struct node *node,
                          const struct assay_control_progress *progress)
{
    char team[ASSAY_ID_TEXT_MAX];
    struct assay_control_status status = {.connections = 0};

    node_peers_status(node->peers, &status);
    if (!status.follows_all && status.teams == 0) {
        (void)fprintf(stderr, "%s\n", ASSAY_CONTROL_FOLLOWS_NOBODY);
    } else if (progress->shares_no_team) {
        (void)fprintf(stderr, "%s\n", ASSAY_CONTROL_SHARES_NO_TEAM);
    } else if (progress->has_unfollowed) {
        assay_id_format(ASSAY_ID_TEAM, progress->unfollowed.hash, team);
        (void)fprintf(stderr, ASSAY_CONTROL_UNFOLLOWED "\n", team);
    }
}

void node_sync_once_print(struct node *node,
                          const struct node_sync_result *result)
{
    const struct assay_control_progress *progress = &result->progress;
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_NODE, progress->node.bytes, id);
    if (node->options->is_json) {
        print_json(progress, id);
    } else if (result->why == NULL) {
        (void)printf("In step with %s: %" PRIu64
                     " new records received, %" PRIu64 " sent.\n",
                     id, progress->records_in, progress->records_out);
    } else {
        char why[NODE_SYNC_WHY_MAX];

        node_say(node->options, node->options->sync_peer,
                 node_sync_why(result, why));
    }
    (void)fflush(stdout);
    if (result->why == NULL) {
        tell_if_alone(node, progress);
    } else {
        node->exit =
            result->is_unreached ? NODE_EXIT_ENVIRONMENT : NODE_EXIT_NO;
    }
}
