/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_server.h - a laptop's calls to the server that hosts its desk.
 *
 * A sync gives the server the laptop's partners, but other desks' requests stay
 * on the node that got them. To see and answer those, a laptop logs in with a
 * member's key, as the desk app does (docs/engineers/desk-api.md).
 *
 * Whatever fails was said. No view may be open.
 */
#ifndef ASSAY_CLI_PARTNERS_DESK_SERVER_H
#define ASSAY_CLI_PARTNERS_DESK_SERVER_H

#include "../write/signer.h"
#include "workflow/partners/link.h"

/* Begin with zeros. It owns nothing. */
struct cli_desk_server {
    bool is_there; /* False also if this ledger is the server. */
    struct assay_key node;
    struct partners_link link;
};

enum cli_exit cli_desk_server_find(struct cli_context *context,
                                   const struct assay_id *desk,
                                   struct cli_desk_server *server);

/* Finds it, logs in, and gets the call "network", which the caller frees. That
 * stays NULL without a server. */
enum cli_exit cli_desk_server_network(struct cli_context *context,
                                      const struct assay_id *desk,
                                      struct cli_desk_server *server,
                                      json_t **network_out);

/* Takes the body. The caller frees the answer; answer_out may be NULL. */
enum cli_exit cli_desk_server_call(struct cli_desk_server *server,
                                   const char *name, json_t *body,
                                   json_t **answer_out);

/* Syncs with the desk's server, if it has one. A failure loses nothing. */
void cli_desk_server_tell(struct cli_context *context,
                          const struct cli_args *args,
                          const struct assay_id *desk);

/* Copies the requests to be partners from the server into this ledger. */
enum cli_exit cli_desk_server_fetch(struct cli_context *context,
                                    const struct assay_id *desk,
                                    struct cli_desk_server *server);

/* Has the server accept or decline a team's request to be partners. */
enum cli_exit cli_desk_server_answer(struct cli_desk_server *server,
                                     const struct assay_id *team, bool accepts);

#endif
