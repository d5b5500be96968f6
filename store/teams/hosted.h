/* SPDX-License-Identifier: Apache-2.0 */
/*
 * hosted.h - the teams whose members work in this ledger from their browsers.
 * They are the ledger's own, though it has none of their keys. Hosting a team
 * makes no other team count it. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_HOSTED_H
#define ASSAY_STORE_TEAMS_HOSTED_H

#include "../write/batch.h"

/* Below a room's address, the folder that has a room for each desk. */
#define STORE_DESKS_FOLDER "desks/"

/* The numbers are in docs/engineers/store.md. */
enum store_hosting_state {
    STORE_HOSTING_OPEN,
    STORE_HOSTING_CLOSED,   /* Members read and download, and write nothing. */
    STORE_HOSTING_ARRIVING, /* It is being copied from another node. */
    STORE_HOSTING_MOVED /* It has gone to another node, and is not hosted. */
};

struct store_hosting {
    struct assay_id team;
    enum store_hosting_state state;
    bool is_guest; /* The room at the root is not this desk's. */
    /* Arriving, and open after that: the node that it comes from, and that
     * node's room at the root. Moved: the node that has it now, and the desk's
     * room there. */
    struct assay_key node;
    struct assay_bytes address; /* The view lends it. */
    bool ends_with_trust;       /* By store_hosted_add. Writing ignores it. */
};

/* Trusts a team, and serves its desk until it is no longer trusted. */
ASSAY_MUST_CHECK
enum assay_err store_hosted_add(struct store_batch *batch,
                                const struct assay_id *team);

/* The same, but only so that invitations work. `node_record` is the desk record
 * that was signed for them, or zeros. A later store_hosted_add ends the limit.
 */
ASSAY_MUST_CHECK
enum assay_err store_hosted_add_inviter(struct store_batch *batch,
                                        const struct assay_id *team,
                                        const struct assay_id *node_record);

/* Whether that is the only reason why a team is hosted; then gives the record.
 */
bool store_hosted_only_invites(struct store_view *view,
                               const struct assay_id *team,
                               struct assay_id *node_record_out);

/* Writes how a team is hosted, whatever the trusted teams are. ASSAY_E_LIMIT.
 */
ASSAY_MUST_CHECK
enum assay_err store_hosting_put(struct store_batch *batch,
                                 const struct store_hosting *hosting);

/* Also finds a team that has moved away. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_hosting_find(struct store_view *view,
                                  const struct assay_id *team,
                                  struct store_hosting *hosting_out);

/* Moves to the next such team; begin with zeros. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_hosting_next(struct store_view *view,
                                  struct store_hosting *hosting);

/* Forgets that a team is hosted, and its partners. Its records stay. */
ASSAY_MUST_CHECK
enum assay_err store_hosting_remove(struct store_batch *batch,
                                    const struct assay_id *team);

/* Replaces the teams that a node's configuration adds. Writes only if they have
 * changed. This thread must have no view open. */
ASSAY_MUST_CHECK
enum assay_err store_hosted_configure(struct store_ledger *ledger,
                                      const struct assay_key *teams,
                                      size_t count, uint64_t now_s);

/* The same for the public address of the node's room, which may be empty. */
ASSAY_MUST_CHECK
enum assay_err store_hosted_set_address(struct store_ledger *ledger,
                                        const char *url, uint64_t now_s);

/* That address, lent by the view; none if the node has never had one. */
struct assay_bytes store_hosted_address(struct store_view *view);

/* Moves to the next team that is hosted now; begin with zeros.
 * ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_hosted_next(struct store_view *view,
                                 struct assay_id *team);
bool store_hosted_has(struct store_view *view, const struct assay_id *team);
bool store_hosted_is_guest(struct store_view *view,
                           const struct assay_id *team);

#endif
