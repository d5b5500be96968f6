/* SPDX-License-Identifier: Apache-2.0 */
/*
 * gossip_limits.h - every parameter of membership and broadcast, with its
 * reason. Times are milliseconds.
 *
 * HyParView: Leitao, Pereira, Rodrigues, "HyParView: a membership protocol for
 * reliable gossip-based broadcast", DSN 2007; its section 5 has the values that
 * the authors use for 10,000 nodes.
 */
#ifndef ASSAY_PROTOCOL_GOSSIP_LIMITS_H
#define ASSAY_PROTOCOL_GOSSIP_LIMITS_H

#include <stdint.h>

/* Neighbours that a node looks for by itself (HyParView, section 5: 5). */
#define ASSAY_ACTIVE_TARGET 5

/* Neighbours that it accepts by default before one has to go. The room above
 * the target makes refusals rare, each of which costs a handshake. */
#define ASSAY_ACTIVE_MAX_DEFAULT 8

/* Neighbours at most, whatever is configured: sets of them are 64-bit masks. */
#define ASSAY_ACTIVE_MAX 64

/* Addresses kept for later (HyParView, section 5: 30), and at most. */
#define ASSAY_PASSIVE_DEFAULT 30
#define ASSAY_PASSIVE_MAX 1024

/* Of the passive addresses, one in this many may come from one peer, so that
 * a liar fills a quarter of the view at most. Ours. */
#define ASSAY_PASSIVE_SHARE 4

/* How far a newcomer's name walks, and where on the way it is noted
 * (HyParView, section 5: 6 and 3). A larger number is taken for this one. */
#define ASSAY_JOIN_WALK 6
#define ASSAY_JOIN_WALK_PASSIVE 3

/* A shuffle's walk, and what it carries: oneself, neighbours, passive
 * addresses (HyParView, section 5: 6; 3 and 4). */
#define ASSAY_SHUFFLE_WALK 6
#define ASSAY_SHUFFLE_ACTIVE 3
#define ASSAY_SHUFFLE_PASSIVE 4
#define ASSAY_SHUFFLE_MAX (1 + ASSAY_SHUFFLE_ACTIVE + ASSAY_SHUFFLE_PASSIVE)

/* Between two shuffles of one node, half of it at random. The paper counts in
 * rounds; at this period a view of 30 is seen whole about every three minutes,
 * for some hundred bytes a second. */
#define ASSAY_SHUFFLE_MS 30000

/* Shuffles on their way through one node, whose answers go back along the same
 * path: a walk of 6 every 30 s a node makes 6 arrive in that time. */
#define ASSAY_SHUFFLE_PATHS 32
#define ASSAY_SHUFFLE_PATH_MS 20000

/* A node with all neighbours it looks for still replaces its youngest one by a
 * passive address this often, so that overlays that were apart meet again and
 * nobody's neighbours are for ever. Ours. */
#define ASSAY_REFRESH_MS 21600000

/* Handshakes of ours at a time, and as many more with members of alliances; a
 * peer's word never makes more of them. */
#define ASSAY_DIALS_MAX 4

/* Until a dial, or the answer to a request to be neighbours, is given up: a
 * handshake of three round trips over the slowest of links. */
#define ASSAY_DIAL_MS 15000
#define ASSAY_ANSWER_MS 10000

/* After a failure an address rests: this long, doubled each time up to the
 * maximum, and anywhere from half to the whole of it, so that nodes that lost
 * the same peer do not come back together. */
#define ASSAY_REST_MS 2000
#define ASSAY_REST_MAX_MS 300000

/* A refused request to be neighbours: longer, for the peer is well. One that
 * the operator has named rests twice as long each time, so that a node that
 * thousands name is not asked by all of them every moment. */
#define ASSAY_REFUSED_MS 30000
#define ASSAY_REFUSED_MAX_MS 3600000

/* Failures in a row after which a passive address is forgotten, how many of
 * the forgotten are remembered so that shuffles do not bring them back, and
 * for how long. */
#define ASSAY_FAILURES_MAX 2
#define ASSAY_FORGOTTEN_MAX 32
#define ASSAY_FORGOTTEN_MS 600000

/* Alliances that get neighbours of their own: sets of them are 32-bit masks. */
#define ASSAY_ALLIANCES_MAX 32

/* After a member of an alliance was away or full, until another is dialled. It
 * doubles with each one that is full. */
#define ASSAY_ALLY_NEXT_MS 500

/* The longest pause between such dials, and between those to members that were
 * away: less than one a minute. A node without any neighbour in the alliance
 * gets none of its records, and tries more often. */
#define ASSAY_ALLY_REST_MAX_MS UINT64_C(120000)
#define ASSAY_ALLY_ALONE_MAX_MS 30000

/* A neighbour in a large alliance is replaced this often, so that no few
 * members can keep a node to themselves. */
#define ASSAY_ALLY_SWAP_MS 1200000

/* Nodes that the operator has parted with and that are not dialled: each is
 * an order that somebody typed, and the oldest is forgotten first. */
#define ASSAY_PARTED_MAX 256

/* Connections beyond neighbours that membership keeps in mind: dials, and
 * peers that have not said yet what they want. */
#define ASSAY_LINK_SPARE 16

/* Walking messages that a neighbour may send at once, and one more in each
 * period; what is beyond is dropped. A join makes one a neighbour; 64 nodes
 * joining together through one node are let pass. */
#define ASSAY_WALK_BURST 64
#define ASSAY_WALK_MS 125

/* Neighbours that we dialled ourselves and that no request from outside puts
 * out: who floods with joins does not choose all our neighbours. */
#define ASSAY_OUTBOUND_KEPT 2

/* A host name or numeric address (RFC 1035, 2.3.4: 255 bytes on the wire are
 * 253 characters).
 * PROTOCOL 8: "a host; peers in a message; steps of a walk | 253; 8; 6" */
#define ASSAY_HOST_MAX 253

/* Ids of records remembered by default, for 2 to 4 s of 2,000 records/s. They
 * spare a look into the ledger and a copy to a neighbour that has the record;
 * a neighbour that fills this room with ids of its own costs us no more than
 * these. */
#define ASSAY_SEEN_DEFAULT 8192
#define ASSAY_SEEN_MIN 256
#define ASSAY_SEEN_MAX 1048576

/* Records that a comparison of ledgers brought are announced together, this
 * long after the first of them: at most 50 messages a second, a quarter of what
 * a neighbour takes without blame (ASSAY_SYNC_PASS_RATE). */
#define ASSAY_HAVE_MS 20

/* Ids in a have message: 4 KiB.
 * PROTOCOL 8: "ids in a have | 128" */
#define ASSAY_HAVE_MAX 128

/* Ids that wait to be announced, two messages; neighbours find what is beyond
 * by comparing ledgers. */
#define ASSAY_NEWS_MAX 256

/* Announced records that one neighbour is asked for in this time: a whole have
 * message a second, which stays below ASSAY_SYNC_PASS_RATE, too. What is beyond
 * comes from others or by comparison. */
#define ASSAY_ASKS_MAX 128
#define ASSAY_ASK_MS 1000

/* Records asked of one neighbour in ASSAY_ASK_MS or longer without getting any,
 * for which it is blamed: it announces what it does not give. A slow link is
 * forgiven ten such times in a row, by the points of sync_limits.h. */
#define ASSAY_UNANSWERED_MAX 64

/* Copies in a row of records that the same neighbour has sent before, for which
 * it is blamed. An honest one sends a record twice at most, when we ask for it
 * while it is on its way. */
#define ASSAY_REPEATS_MAX 64

#endif
