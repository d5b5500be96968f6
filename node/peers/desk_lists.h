/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_lists.h - the lists of PROTOCOL 7.1 and 7.2, piece by piece. This thread
 * must have no view open. Errors are the ledger's, and ASSAY_E_MALFORMED.
 */
#ifndef ASSAY_NODE_PEERS_DESK_LISTS_H
#define ASSAY_NODE_PEERS_DESK_LISTS_H

#include "desk_talk.h"

/* Sends the piece that is wanted. A list that the other node may not have is
 * left unanswered. */
ASSAY_MUST_CHECK
enum assay_err node_desk_lists_answer(const struct node_desk_talk *talk,
                                      const struct node_desk_world *world,
                                      const struct assay_desk_message *want);

/* Takes in a piece of the list that is being fetched. */
ASSAY_MUST_CHECK
enum assay_err node_desk_lists_take(struct node_desk_talk *talk,
                                    const struct node_desk_world *world,
                                    struct assay_bytes piece);

#endif
