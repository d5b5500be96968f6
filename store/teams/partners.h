/* SPDX-License-Identifier: Apache-2.0 */
/*
 * partners.h - whom each desk of this ledger works with, and who has asked it.
 * Entries are not records. One that was ended stays with its time, so that the
 * later of two entries can win. One that a signed separation ends stays as it
 * is, but is not in force. Errors are the view's. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_PARTNERS_H
#define ASSAY_STORE_TEAMS_PARTNERS_H

#include "../write/batch.h"

/* Entries of one sort for one desk, the ended ones among them. Anybody can
 * send a request, and disks are finite. */
#define STORE_PARTNERS_MAX 1024
#define STORE_REQUESTS_MAX 256

#define STORE_REQUEST_DAYS 7

/* In place of a desk: all desks of this ledger. */
#define STORE_EVERY_DESK (&(const struct assay_id){{0}})

enum store_partner_sort {
    STORE_PARTNER = 1, /* The desk counts the team. */
    STORE_ALLIANCE,    /* The desk heeds the team's roster. */
    /* Requests. They expire, and stay on this node. */
    STORE_ASKS_PARTNER, /* The team wants to be the desk's partner. */
    STORE_ASKS_MEMBER,  /* The team wants to be on the desk's roster. */
    STORE_ASKS_MOVE     /* A node wants to host the desk; team has its key. */
};

/* The view lends the texts. */
struct store_partner {
    struct assay_id desk;
    enum store_partner_sort sort;
    struct assay_id team;
    uint64_t time_s;
    bool is_ended;
    /* What the team's link or request said. Its records are newer. */
    struct assay_key node;      /* Zeros: none. */
    struct assay_bytes name;    /* Up to ASSAY_NAME_MAX; may be empty. */
    struct assay_bytes address; /* Of the node's room; likewise. */
};

/* Writes a decision that is made now: its time is the batch's, or later than
 * the entry that it replaces. ASSAY_E_LIMIT: too many, or a text is too long.
 */
ASSAY_MUST_CHECK
enum assay_err store_partner_put(struct store_batch *batch,
                                 const struct store_partner *partner);

/* Writes an entry from another ledger, with its time. ASSAY_E_EXISTS if this
 * ledger has the same or a later one; else as above. */
ASSAY_MUST_CHECK
enum assay_err store_partner_merge(struct store_batch *batch,
                                   const struct store_partner *partner);

/* Ends the entry with this desk, sort and team; a request is deleted.
 * ASSAY_E_NOT_FOUND if it has ended in this way already, or has expired. */
ASSAY_MUST_CHECK
enum assay_err store_partner_end(struct store_batch *batch,
                                 const struct store_partner *partner);

/* Fills in the entry with this desk, sort and team. ASSAY_E_NOT_FOUND unless it
 * is in force at that time. */
ASSAY_MUST_CHECK
enum assay_err store_partner_find(struct store_view *view, uint64_t now_s,
                                  struct store_partner *partner);

/* Moves to the next entry in force with this desk and sort; begin with a team
 * of zeros. The time matters only for requests. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_partner_next(struct store_view *view, uint64_t now_s,
                                  struct store_partner *partner);

/* Both with ended and expired entries. */
ASSAY_MUST_CHECK
enum assay_err store_partner_find_any(struct store_view *view,
                                      struct store_partner *partner);
ASSAY_MUST_CHECK
enum assay_err store_partner_next_any(struct store_view *view,
                                      struct store_partner *partner);

/* Deletes all entries of a desk. */
ASSAY_MUST_CHECK
enum assay_err store_partners_forget(struct store_batch *batch,
                                     const struct assay_id *desk);

/* Reads an entry of the table local, without its tag. False if it is damaged.
 */
bool store_partner_read(struct assay_bytes key, struct assay_bytes value,
                        struct store_partner *partner_out);

#endif
