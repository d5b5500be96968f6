/* SPDX-License-Identifier: Apache-2.0 */
/*
 * join_link.h - what a newcomer asks of the node behind an invitation's link,
 * by the desk app's calls (docs/engineers/desk-api.md). Whatever fails was
 * said.
 */
#ifndef ASSAY_CLI_PARTNERS_JOIN_LINK_H
#define ASSAY_CLI_PARTNERS_JOIN_LINK_H

#include "../write/signer.h"
#include "link.h"
#include "store/teams/access_entries.h"
#include "store/teams/desk_peers.h"

/* Begin with zeros. It owns nothing. */
struct cli_join_link {
    struct cli_link link;
    char secret[STORE_SECRET_SIZE];
    /* The node, and the team if the invitation is open. The caller sets the
     * member. */
    struct store_desk_peer peer;
    bool is_open; /* The invitation is right, unused and has not expired. */
    char team_name[ASSAY_NAME_MAX + 1];
};

enum cli_join_answer { CLI_JOIN_WAITING, CLI_JOIN_ADMITTED, CLI_JOIN_DECLINED };

/* Whether a stranger's text, which may be NULL, is a name of one line. */
bool cli_join_is_name(const char *text);

/* NULL if memory is short. */
json_t *cli_join_base64(struct assay_bytes bytes);

/* Takes what an unlocked signer says, and signs it for a purpose. NULL if it is
 * too long, or memory is short. */
json_t *cli_join_statement(const struct cli_signer *signer, const char *purpose,
                           json_t *said);

/* Cuts a text at a path, into the link's room and a secret. The advice is for a
 * text without that path. */
enum cli_exit cli_join_link_read(const char *text, const char *path,
                                 const char *advice, struct partners_link *link,
                                 char secret_out[STORE_SECRET_SIZE]);

/* Follows the link that is the command's argument. It needs no ledger. */
enum cli_exit cli_join_link_follow(struct cli_join_link *join,
                                   const struct cli_args *args);

/* Reports an invitation that is not open, and returns the exit code. */
enum cli_exit cli_join_link_refuse(void);

/* Sends the request, which uses up the invitation. The signer is unlocked. */
enum cli_exit cli_join_link_ask(struct cli_join_link *join,
                                const struct cli_signer *signer,
                                const char *name,
                                const struct assay_key *own_node);

/* Asks what has become of the request. A node that is away has not answered
 * yet. */
enum cli_exit cli_join_link_answer(struct cli_join_link *join,
                                   enum cli_join_answer *answer_out);

#endif
