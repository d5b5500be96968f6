/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sync.h - how every command syncs: through the ledger's running node, or else
 * through an assayd that lives for these syncs alone. Either gives the answers
 * of the control socket, and works on all nodes side by side.
 */
#ifndef ASSAY_CLI_SYNC_H
#define ASSAY_CLI_SYNC_H

#include "client.h"
#include "protocol/buffer.h"

/* NODE@PLACE */
struct cli_sync_address {
    char text[ASSAY_ID_TEXT_MAX + 1 + ASSAY_URL_MAX + 1];
};

/* How the sync with a node went, or how a request has ended, or both. */
struct cli_sync_result {
    bool has_node;
    struct assay_control_progress progress;
    enum cli_exit code;
    char why[512]; /* Unless the code is CLI_DONE. */
};

/* Begin with zeros, and clear it. */
struct cli_sync {
    bool asks_peers; /* A running node syncs with all its peers, too. */
    bool is_patient; /* A person hears why it takes long. */
    struct assay_buffer addresses; /* Of struct cli_sync_address. */
    struct assay_buffer results;   /* Of struct cli_sync_result. */
};

/* Adds a node, unless it is there already or its place is empty. */
void cli_sync_add(struct cli_sync *sync, const struct assay_key *node,
                  const char *place);

/* The same for what the user has typed; the node checks it. */
void cli_sync_add_text(struct cli_sync *sync, const char *text);

void cli_sync_strike(struct cli_sync *sync, const struct assay_key *node);

/* Closes the context's ledger, syncs, and returns the worst exit code. Only a
 * failure of this ledger's own node is said. */
enum cli_exit cli_sync_run(struct cli_context *context,
                           const struct cli_args *args, struct cli_sync *sync);

/* Says why a sync has failed, if it has. */
void cli_sync_report(const struct cli_sync *sync,
                     const struct cli_sync_result *result);

/* Runs it, says all failures and nothing else, and clears it. */
enum cli_exit cli_sync_finish(struct cli_context *context,
                              const struct cli_args *args,
                              struct cli_sync *sync);

void cli_sync_clear(struct cli_sync *sync);

/* Replaces this process by the assayd beside it, or by the one in $PATH. If
 * that fails, prints the error and returns the exit code. Fits in_child of
 * system/process.h. */
int cli_assayd_exec(void *argv);

#endif
