/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team_act.h - runs a planner of store/acts/team.h or admit.h for a command:
 * the sync before a grant ends, the choices, the write, and the sending. The
 * ledger must be open for writing, without a view. Whatever fails was said.
 */
#ifndef ASSAY_CLI_WRITE_TEAM_ACT_H
#define ASSAY_CLI_WRITE_TEAM_ACT_H

#include "statement.h"
#include "store/acts/admit.h"
#include "store/acts/team.h"

struct cli_team_act {
    struct cli_context *context;
    const struct cli_args *args;
    struct cli_signer signer;
    void (*plan)(void *request, struct store_act *act,
                 const struct store_nodes_seen *seen);
    void *request;
    const char *name; /* Chooses the words of a refusal (refusals.h). */
    enum store_refusal refusal; /* Of the last plan. */
    bool ends_grants;           /* The same. */
};

/* Settles the choices and finds a refusal, without the key. The caller words
 * STORE_REFUSAL_NEEDS_LAST. A command that has no --dry-run also syncs here,
 * and has a terminal confirm the end of a grant. */
enum cli_exit cli_team_act_prepare(struct cli_team_act *team_act);

/* Unlocks the key, signs, and prints the ids of what was asked for. */
enum cli_exit cli_team_act_sign(struct cli_team_act *team_act);

/* Sends the end of a grant to the desk's other nodes. */
enum cli_exit cli_team_act_send(struct cli_team_act *team_act);

/* All three. */
enum cli_exit cli_team_act_run(struct cli_team_act *team_act);

/* Reads each --last. */
enum cli_exit cli_team_act_lasts(const struct cli_team_act *team_act,
                                 struct store_view *view,
                                 struct cli_ids *lasts);

/* clang-format off */
#define CLI_UNREACHED_OPTION \
    {"skip-unreached", NULL, "go on without the work of nodes that don't answer", \
     false, false}

#define CLI_NODES_OPTIONS \
    {"keep-node", "NODE", \
     "keep this node of the key, and remove the others (repeatable)", false, true}, \
    {"keep-nodes", NULL, "keep all nodes that the key has added", false, false}, \
    {"remove-nodes", NULL, "remove all of them but this ledger's", false, false}
/* clang-format on */

#endif
