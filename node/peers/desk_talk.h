/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_talk.h - what this node and one other node say about a desk of both
 * (PROTOCOL 7.1 and 7.2). It reads and writes the ledger, so it runs on the
 * pool.
 */
#ifndef ASSAY_NODE_PEERS_DESK_TALK_H
#define ASSAY_NODE_PEERS_DESK_TALK_H

#include "protocol/messages/desk.h"
#include "store/desk/move.h"

/* What the other node is to the desk, as this ledger has it. */
enum node_desk_role {
    NODE_DESK_MIRROR, /* A node of a desk that is only trusted here. */
    NODE_DESK_FELLOW, /* Another node of an own desk. */
    NODE_DESK_SOURCE, /* The desk is arriving from there. */
    NODE_DESK_TARGET, /* The desk wants to move there. */
    NODE_DESK_HEIR    /* The desk has moved there. */
};

/* A list that is being fetched. */
struct node_desk_pull {
    bool is_on;
    enum assay_desk_list list;
    uint64_t number;
    uint64_t until_ms;               /* Then the want counts as lost. */
    uint8_t digest[ASSAY_HASH_SIZE]; /* The other's, at the beginning. */
};

/* Fill in the first seven, and leave zeros in the others. */
struct node_desk_talk {
    uint32_t link;
    struct assay_key node;
    struct assay_id team;
    enum node_desk_role role;
    bool is_guest;
    bool is_closed;
    bool is_unheeded; /* No editor has added the other node. */

    uint64_t told_ms; /* 0: nothing was said yet. */
    bool is_asked;
    bool has_theirs;
    uint8_t told[ASSAY_HASH_SIZE];
    uint8_t theirs[ASSAY_HASH_SIZE];
    uint8_t merged[ASSAY_HASH_SIZE]; /* Their digest when all was last taken. */
    struct node_desk_pull pull;
    uint64_t rest_ms; /* No list is begun before. */

    bool has_trusted;
    bool
        has_marks; /* That list was pulled again, once the records were here. */
    bool is_released;   /* The source has handed the desk over. */
    bool may_ask_again; /* It still gives all lists. */
    bool is_complete;   /* By the last check of its inventory. */
    bool is_final_pull; /* The desk opens after this pull. */
    uint64_t pass_ms;   /* When the inventory may be checked next. */
    uint64_t pass_began_ms;
    uint64_t progress_ms; /* When the counts last changed. */
    struct store_inventory_counts counts;
    struct store_inventory_check check;
};

/* What a talk works with. Its hooks take copies. */
struct node_desk_world {
    struct store_ledger *ledger;
    uint64_t now_ms;
    uint64_t now_s;
    const uint8_t *digest; /* Of this ledger's decisions about the desk. */
    void *context;
    void (*send)(void *context, uint32_t link,
                 const struct assay_desk_message *message);
    void (*fetch)(void *context, uint32_t link, const struct assay_id *id);
    void (*look_for_files)(void *context);
};

/* After a failure, the talk rests and then begins its list again. */
ASSAY_MUST_CHECK
enum assay_err node_desk_talk_hear(struct node_desk_talk *talk,
                                   const struct node_desk_world *world,
                                   const struct assay_desk_message *message);

/* Says what is due. */
void node_desk_talk_work(struct node_desk_talk *talk,
                         const struct node_desk_world *world);

/* Whether the other node's decisions are still to come. */
bool node_desk_talk_awaits(const struct node_desk_talk *talk, uint64_t now_ms);

#endif
