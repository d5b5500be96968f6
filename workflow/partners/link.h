/* SPDX-License-Identifier: Apache-2.0 */
/*
 * link.h - follows a desk's link: the address of its room, or of any page in
 * it. Links are fetched like pages (capture/fetch.h). One that leads to this
 * ledger's own node is answered from the ledger.
 */
#ifndef ASSAY_WORKFLOW_PARTNERS_LINK_H
#define ASSAY_WORKFLOW_PARTNERS_LINK_H

#include "../capture/job.h"
#include "contact.h"

enum partners_reason {
    PARTNERS_OK,
    PARTNERS_FAILED,     /* See the job's err. */
    PARTNERS_NOT_A_LINK, /* It is no web address. */
    PARTNERS_NO_TLS,     /* Only a private address may do without. */
    PARTNERS_DESK_APP,   /* It leads to the desk app, which many desks share. */
    PARTNERS_PRIVATE,    /* See the job's detail, as for the next one. */
    PARTNERS_UNREACHABLE,
    PARTNERS_NO_DESK, /* No node answers there for a desk. */
    PARTNERS_SEVERAL, /* The room belongs to several desks. */
    PARTNERS_NO_NODE, /* The desk has not added that node. */
    PARTNERS_FORGED,  /* The contact proves nothing. */
    PARTNERS_BUSY,    /* Try again later. */
    PARTNERS_REFUSED, /* The request. */
    PARTNERS_REASON_COUNT
};

/* Set the job's ledger, now_s, allows_private and timeout_s, and leave the rest
 * zero. End it with partners_link_clear. The thread must have no view open. */
struct partners_link {
    struct capture_job job;
    struct partners_contact contact;
    char room[ASSAY_URL_MAX + 1]; /* Where the contact came from. */
    bool is_local;
    /* Set it to take the server's word for a desk that has never added that
     * node. The contact then has no proof. */
    bool takes_unsigned;
    bool is_unsigned;
    char session[256]; /* For partners_link_call; or empty. */
    /* Set it to this node to adopt a desk. A server that has handed the desk to
     * this node then gives its own key and address. */
    const struct assay_key *heir;
    bool has_former_node;
    struct assay_key former_node;
};

/* Fetches and checks the contact behind a link, as somebody has typed it. */
enum partners_reason partners_link_follow(struct partners_link *link,
                                          const char *text);

/* The same for a team's page in a room, whose address ends in a slash. */
enum partners_reason partners_link_follow_team(struct partners_link *link,
                                               const char *room,
                                               const struct assay_id *team);

/* Sets the link's room, and asks nobody. */
enum partners_reason partners_link_cut(struct partners_link *link,
                                       const char *text);

/* What a room says of itself. Nobody has signed it. */
struct partners_room {
    json_t *teams; /* As in assay-teams/1; the caller frees them. */
    bool has_node; /* A static site has none. */
    struct assay_key node;
};

/* Asks the room behind a link for its node and its teams. A link to a team's
 * page gives only that team. Needs no ledger. PARTNERS_NO_DESK without a team.
 */
enum partners_reason partners_link_read_room(struct partners_link *link,
                                             const char *text,
                                             struct partners_room *room_out);

/* Takes a request (request.h; NULL fails), and sends it to the link's desk. */
enum partners_reason partners_link_send(struct partners_link *link,
                                        json_t *request, bool *is_granted_out);

/* Makes a call of the desk app at the link's node. Takes
 * the body (NULL fails), and needs no ledger. The caller frees the answer,
 * which is a problem after PARTNERS_REFUSED, and NULL unless it is JSON. */
enum partners_reason partners_link_call(struct partners_link *link,
                                        const char *name, json_t *body,
                                        json_t **answer_out);

void partners_link_clear(struct partners_link *link);

#endif
