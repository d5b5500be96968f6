/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_server.h - a laptop's calls to the server that hosts its desk.
 *
 * Partners and their requests are entries, not records, so no sync carries
 * them. The server's entries decide what readers see. A laptop therefore logs
 * in with a member's key, as the desk app does (docs/engineers/desk-api.md),
 * and changes its own entries only after the server has changed its.
 *
 * Whatever fails was said. No view may be open.
 */
#ifndef ASSAY_CLI_PARTNERS_DESK_SERVER_H
#define ASSAY_CLI_PARTNERS_DESK_SERVER_H

#include "../write/signer.h"
#include "workflow/partners/link.h"

/* Begin with zeros. It owns nothing. */
struct cli_desk_server {
    bool is_there; /* False if this ledger decides for the desk itself. */
    struct assay_key node;
    struct partners_link link;
};

/* Finds the desk's server, if it has one elsewhere, and logs in. */
enum cli_exit cli_desk_server_enter(struct cli_context *context,
                                    const struct assay_id *desk,
                                    struct cli_desk_server *server);

/* Logs in at the link's room, with an unlocked signer. */
enum cli_exit cli_desk_server_log_in(struct cli_desk_server *server,
                                     const struct cli_signer *signer);

/* Takes the body. The caller frees the answer; answer_out may be NULL. */
enum cli_exit cli_desk_server_call(struct cli_desk_server *server,
                                   const char *name, json_t *body,
                                   json_t **answer_out);

/* Gives the server this ledger's records, and fetches its. */
enum cli_exit cli_desk_server_sync(struct cli_context *context,
                                   const struct cli_args *args,
                                   const struct cli_desk_server *server);

/* Copies the server's partners and their requests into this ledger. */
enum cli_exit cli_desk_server_fetch(struct cli_context *context,
                                    const struct assay_id *desk,
                                    struct cli_desk_server *server);

/* Has the server ask a team, at its link, for a partnership or a place in its
 * alliance. */
enum cli_exit cli_desk_server_ask(struct cli_desk_server *server,
                                  const struct store_partner *tie,
                                  const char *url, bool *is_granted_out);

/* Has the server accept or decline a team's request to be partners. */
enum cli_exit cli_desk_server_answer(struct cli_desk_server *server,
                                     const struct assay_id *team, bool accepts);

#endif
