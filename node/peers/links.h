/* SPDX-License-Identifier: Apache-2.0 */
/*
 * links.h - every connection with another node, from the dial to the end, and
 * the one queue of what happens on them.
 *
 *   dialling -> handshake -> greeting -> open <-> neighbour
 *       |           |            |         |          |
 *       +-----------+------------+---------+----------+--> over
 *
 * Nothing here calls its users. Sockets, timers and the functions below only
 * note that a link has something to do. node_links_next_event does it, link
 * after link, until something has happened that others must know. So the code
 * that handles an event may call any function of this file.
 */
#ifndef ASSAY_NODE_PEERS_LINKS_H
#define ASSAY_NODE_PEERS_LINKS_H

#include "../net/costs.h"
#include "../net/peer.h"
#include "../process/clock_watch.h"
#include "store/keys/node_key.h"
#include "store/ledger.h"
#include "store/peers/blob_view.h"

/* Dials at a time. Strangers choose which nodes membership dials, under names
 * that may hang. So membership gets half of the places, and the others are for
 * syncs that the operator asks for. */
#define NODE_DIALS_MAX 16
#define NODE_DIALS_MEMBERS_MAX (NODE_DIALS_MAX / 2)

/* What the node gives to every file of peers/. It outlives them. */
struct node_given {
    uv_loop_t *loop;
    const struct node_log *log;
    struct node_clock_watch *clock;
    const struct node_config *config; /* It may change in place. */
    struct store_ledger *ledger;
    const struct store_node_key *key;
    bool is_alone;         /* It lives for one sync and has no neighbours. */
    uint64_t sync_wait_ms; /* How long a client waits; 0: NODE_WAIT_MS. */
    /* The ports where nodes reach this one that see it at an IPv4 or at an IPv6
     * address; 0: none. Others tell them on, with the host that they see. */
    uint16_t port_v4;
    uint16_t port_v6;
};

struct node_links; /* Opaque. */

enum node_link_state {
    NODE_LINK_DIALLING,
    NODE_LINK_HANDSHAKE, /* The other side has not proven its key yet. */
    NODE_LINK_GREETING,  /* Its hello has not come yet. */
    NODE_LINK_OPEN,
    NODE_LINK_NEIGHBOUR, /* Open, and a neighbour: see membership.h. */
    NODE_LINK_OVER
};

/* Why there is a connection. */
enum node_purpose {
    NODE_FROM_OUTSIDE, /* The other side dialled. */
    NODE_FOR_MEMBERS,  /* To have a neighbour. */
    NODE_FOR_SYNC      /* For a sync, and for that alone. */
};

/* A connection, and what is known of the other side. links.c writes the first
 * group of fields, and the others belong to the files that they name. */
struct node_link {
    struct node_peer *peer; /* NULL while dialling, and when it is closed. */
    uint32_t number;        /* No other link has it. */
    enum node_link_state state;
    enum node_purpose purpose;
    struct node_address address;  /* As it was dialled, or as it is seen. */
    const struct assay_key *node; /* In address; NULL: not known yet. */
    char moved_to[NODE_PLACE_TEXT_MAX]; /* As its wire says. */
    bool is_compared;                   /* Its first exchange has ended. */
    bool is_in_step; /* Nothing differed when frontiers were last compared. */
    uint64_t compared_lsn;   /* That comparison saw the records up to this. */
    bool shares_no_team;     /* Then no team was followed by both. */
    bool knows_desks;        /* Its hello has feature 4. */
    bool offers_corrections; /* Both hellos have feature 6. */
    bool is_clock_behind;    /* Its hello had an earlier time than ours. */
    struct store_shown_pages pages; /* Its audience is for records, too. */
    char agent[ASSAY_HELLO_AGENT_MAX + 1];
    enum store_peer_reason reason; /* Why it is over, and in words. */
    char why[NODE_PEER_WHY_MAX];

    bool is_listed;      /* neighbours.h: the operator has listed the node. */
    uint64_t parted_lsn; /* leaving.h: its node gets no later record; or 0. */
    bool is_surplus;     /* neighbours.h: it ends with its first exchange. */
    uint64_t sync_ms; /* waits.c: until when a sync needs the link. UINT64_MAX
                         while somebody waits for one; 0: none does. */
    void *data;       /* records.c. */
    struct node_missing_place *missing; /* missing.c. */
    bool shares_desk;                   /* desks.c. */
    struct {
        uint64_t wanted_ms; /* Since when it waits for one; 0: it doesn't. */
        bool was_slow;
    } turn; /* turns.c. */
    struct {
        uint64_t began_ms;
        uint64_t due_ms;
        size_t desk; /* Where it goes on: which desk, which tracked record. */
        size_t index;
        bool has_asked;
        uint64_t records_out; /* After the last comparison. */
        struct node_probe *probe;
    } round; /* delivery_round.c. */
};

struct node_link_event {
    struct node_link *link;
    enum node_link_state before; /* The state that the last event showed. */
    const struct assay_session_event *said; /* By its session. NULL: the link
                                               has another state than before. */
};

/* All that is given outlives it. ASSAY_E_NOMEM, ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err node_links_new(const struct node_given *given,
                              struct node_costs *costs,
                              struct node_links **links_out);

/* Frees it when no link is left. Accepts NULL. */
void node_links_free(struct node_links *links);

/* Works until something happens; false when nothing is left to do now. What an
 * event lends is valid until the next call. A link that is over may be freed
 * then. */
bool node_links_next_event(struct node_links *links,
                           struct node_link_event *event_out);

/* Whether anything is left to do now. */
bool node_links_have_work(const struct node_links *links);

/* --- All of them */

/* The link after one, or the first one after NULL; NULL behind the last. Newer
 * links come first. */
struct node_link *node_links_after(const struct node_links *links,
                                   const struct node_link *link);

/* A link that is not over, by its number; NULL. */
struct node_link *node_links_by_number(const struct node_links *links,
                                       uint64_t number);

/* Of the links to a node that are not over, the one that has got furthest;
 * NULL. */
struct node_link *node_links_to(const struct node_links *links,
                                const struct assay_key *node);

/* Dials a node. If it fails, the link is over, as an event tells. False without
 * memory. */
bool node_links_dial(struct node_links *links,
                     const struct node_address *address,
                     enum node_purpose purpose);

/* Takes over a connection from outside. */
void node_links_accept(struct node_links *links, struct node_wire *wire);

/* While paused, no records are read. */
void node_links_pause(struct node_links *links, bool is_paused);

/* Peers get no saved files, and no bodies up to that LSN; 0 ends this. */
void node_links_withhold(struct node_links *links, uint64_t last_lsn);
bool node_links_are_withholding(const struct node_links *links);

/* Tells all peers which teams are followed from now on. The list is borrowed
 * until the next call. */
void node_links_follow(struct node_links *links,
                       const struct assay_follows *follows);

/* Compares frontiers with all peers but one (0: with all), so that they find
 * what is new here. */
void node_links_compare(struct node_links *links, uint64_t except);

/* Closes all links. */
void node_links_stop(struct node_links *links);

/* Sums over all sessions, those that are over too: bytes, records_out, blob
 * bytes. */
void node_links_stats(const struct node_links *links,
                      struct assay_session_stats *stats_out);

/* Whether one more line about a stranger may be logged. Strangers can cause any
 * number of them; those left out are counted. */
bool node_links_may_log(struct node_links *links);

/* --- One of them */

void node_link_close(struct node_link *link, enum assay_close_code code,
                     const char *text);

/* When the last message came, in seconds since 1970. */
uint64_t node_link_heard_s(const struct node_link *link);

/* Makes an open link a neighbour, or no longer one. */
void node_link_set_neighbour(struct node_link *link, bool is_neighbour);

/* Sends a message as it is; false where the peer is slow and there is no
 * room. */
bool node_link_send(struct node_link *link,
                    const struct assay_cbor_writer *writer);

/* The same for lines about a link, of which some may always be logged. */
bool node_link_may_log(struct node_link *link);

/* Logs a line about the link, if it may; why may be NULL. */
void node_link_log(struct node_link *link, enum node_log_level level,
                   const char *event, const char *why);

#endif
