/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk.h - answers members' browsers below /desk/api/
 * (docs/engineers/desk-api.md). The desk has no member's key and signs nothing.
 */
#ifndef ASSAY_WEB_DESK_DESK_H
#define ASSAY_WEB_DESK_DESK_H

#include "../request.h"
#include "present/readers/room.h"
#include "protocol/id.h"
#include "store/ledger.h"

#define WEB_DESK_PATH "/desk/api/"

struct web_desk;

/* The ledger must outlive the desk. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err web_desk_new(struct store_ledger *ledger,
                            const struct assay_key *node,
                            struct web_desk **desk_out);

struct web_desk_limits {
    uint64_t media_max; /* The largest video or sound. */
    uint64_t quota;     /* Of all captures. */
    uint64_t team_quota;
    bool is_team_quota_set; /* By the operator; else it is the default. */
};

/* Sets what members may upload. Accepts NULL, and works while the desk answers.
 */
void web_desk_limit_files(struct web_desk *desk,
                          const struct web_desk_limits *limits);

/* Likewise, whether the node has a mail server for notices. */
void web_desk_offer_mail(struct web_desk *desk, bool has_mail);

/* Ends the fetches that are running, so that their threads return. Both accept
 * NULL. */
void web_desk_stop(struct web_desk *desk);
void web_desk_free(struct web_desk *desk);

/* The key of the node that serves it. */
const struct assay_key *web_desk_node(const struct web_desk *desk);

/* Answers for the room's desk. Works on any thread that has no view open, and
 * may block for a minute. */
void web_desk_answer(const struct present_room *room,
                     const struct web_request *request,
                     struct web_response *response);

/* Refuses a call to a former host name, and names the room's url. */
void web_desk_answer_renamed(const struct present_room *room,
                             const struct web_request *request,
                             struct web_response *response);

#endif
