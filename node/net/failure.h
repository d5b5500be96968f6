/* SPDX-License-Identifier: Apache-2.0 */
/*
 * failure.h - why a node could not be reached.
 */
#ifndef ASSAY_NODE_NET_FAILURE_H
#define ASSAY_NODE_NET_FAILURE_H

#include "store/teams/peer_state.h"

struct node_failure {
    enum store_peer_reason reason;
    char text[STORE_PEER_TEXT_SIZE]; /* One line, for the log. */
};

#endif
