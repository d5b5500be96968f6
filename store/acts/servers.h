/* SPDX-License-Identifier: Apache-2.0 */
/*
 * servers.h - the nodes to which a ledger leaves its scheduled publications
 * (docs/engineers/records.md, section 12.3). Not installed.
 */
#ifndef ASSAY_STORE_ACTS_SERVERS_H
#define ASSAY_STORE_ACTS_SERVERS_H

#include "../teams/peer_state.h"
#include "../view.h"
#include "protocol/buffer.h"

/* Another desk node that ranks no lower than the ledger's own. It is a server
 * if the own node dials it. */
struct store_server {
    struct assay_key key;
    bool is_announced; /* Every desk node dials it. */
    bool is_equal;     /* The own node may be its server, too. */
};

/* Adds those of a team, as struct store_server. own is the ledger's node, or
 * NULL if it has no key yet. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_servers_list(struct store_view *view,
                                  const struct assay_id *team,
                                  const struct assay_key *own,
                                  struct assay_buffer *servers);

/* The same for a program beside the node, with what the node has noted of its
 * peers. */
struct store_servers {
    struct assay_buffer list;
    struct store_peer_states peers;
};

/* Begin with zeros, and clear them after an error, too. */
ASSAY_MUST_CHECK
enum assay_err store_servers_read(struct store_view *view,
                                  const struct assay_id *team,
                                  struct store_servers *servers);
void store_servers_clear(struct store_servers *servers);

/* Whether the ledger's node dials one of them, or did so when it last ran. */
bool store_servers_dials(const struct store_servers *servers,
                         const struct store_server *server);

/* Whether the node runs and has servers, and is connected to none of them. */
bool store_servers_are_away(const struct store_servers *servers);

#endif
