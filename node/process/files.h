/* SPDX-License-Identifier: Apache-2.0 */
/*
 * files.h - how many files, and so connections, a process may have open.
 */
#ifndef ASSAY_NODE_PROCESS_FILES_H
#define ASSAY_NODE_PROCESS_FILES_H

#include "../config/config.h"
#include "log.h"

/* Files that a node opens beside the connections of peers: the ledger, sockets
 * that listen, clients of the control socket and the metrics, dials, captured
 * bytes; and some to spare. */
#define NODE_FILES_OWN 160

/* Raises the process's limit of open files to what the configured connections
 * need. If the system refuses, connections_max is lowered, with a line in the
 * log. */
void node_files_fit(struct node_config *config, const struct node_log *log);

/* The same for the connections of the reading room, which get the files that
 * peers leave. Returns how many connections the room may have. */
uint64_t node_files_fit_http(const struct node_config *config,
                             const struct node_log *log);

#endif
