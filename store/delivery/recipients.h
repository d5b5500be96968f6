/* SPDX-License-Identifier: Apache-2.0 */
/*
 * recipients.h - the other desks that should get a desk's corrections, and the
 * nodes that answer for them. Errors are the view's and ASSAY_E_NOMEM. Not
 * installed.
 */
#ifndef ASSAY_STORE_DELIVERY_RECIPIENTS_H
#define ASSAY_STORE_DELIVERY_RECIPIENTS_H

#include "../teams/known_nodes.h"
#include "../teams/peer_state.h"
#include "answers.h"

struct store_recipient {
    struct assay_id team;
    /* Its servers, since readers get their pages there. If it has none, all its
     * nodes. Each comes once. */
    struct assay_key nodes[STORE_TEAM_NODES_MAX];
    size_t node_count;
    bool is_here; /* The ledger's own node is one of them. */
};

struct store_recipients {
    struct store_recipient *list; /* The caller frees it. */
    size_t count;
};

/* Finds the partners, the allies that have not left, and the trusted teams with
 * a node among the peers, each once. The host's trust is not a guest's. */
ASSAY_MUST_CHECK
enum assay_err store_recipients_find(struct store_ledger *ledger,
                                     struct store_view *view,
                                     const struct assay_id *desk,
                                     const struct store_peer_states *peers,
                                     struct store_recipients *recipients_out);

bool store_recipient_has_node(const struct store_recipient *recipient,
                              const struct assay_key *node);

/* Gives a desk's answer for each tracked record. */
void store_recipient_answers(const struct store_recipient *recipient,
                             const struct store_answers *answers,
                             uint8_t answers_out[STORE_TRACKED_MAX]);

#endif
