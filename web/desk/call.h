/* SPDX-License-Identifier: Apache-2.0 */
/*
 * call.h - one call to the desk: what it says, who makes it, and how it is
 * refused. A handler fills out, or returns an error; after an error, nothing of
 * its batch is stored.
 */
#ifndef ASSAY_WEB_DESK_CALL_H
#define ASSAY_WEB_DESK_CALL_H

#include "../room/desk_room.h"
#include "callers.h"
#include "desk.h"
#include "formats/text/json_writer.h"
#include "present/desk/desk.h"
#include "store/write/batch.h"
#include "transfers.h"

#include <stdatomic.h>

struct web_desk {
    struct store_ledger *ledger;
    struct assay_key node;
    uint8_t *secret; /* Seals challenges and sessions; new at each start. */
    atomic_uint_fast64_t challenge_count;
    atomic_uint child_count;
    atomic_bool
        is_browsing; /* One Chromium at a time: each may need gigabytes. */
    atomic_bool is_stopping;
    atomic_uint_fast64_t media_max; /* For uploads above ASSAY_CAPTURE_MAX. */
    struct web_quotas *quotas;
    atomic_bool has_mail;
    struct present_inbox_cache *inboxes;
    struct web_match_cache *matches;
    struct web_callers callers;
    struct web_transfers transfers;
    struct web_conversions *conversions;
};

/* docs/engineers/desk-api.md has their codes. */
enum web_refusal {
    WEB_INVALID,
    WEB_TOO_LONG,
    WEB_UNKNOWN,
    WEB_OFF,
    WEB_CLOSED,
    WEB_MOVED,
    WEB_ARRIVING,
    WEB_BAD_CODE,
    WEB_SUBFOLDER,
    WEB_BAD_INVITATION,
    WEB_BAD_LOGIN,
    WEB_NO_SESSION,
    WEB_REVOKED,
    WEB_FORBIDDEN,
    WEB_STALE,
    WEB_CHANGED,
    WEB_BUSY,
    WEB_CAPTURE_FAILED,
    WEB_NO_BROWSER,
    WEB_BAD_PICTURE,
    WEB_NO_PACKAGE,
    WEB_INTERRUPTED,
    WEB_NOT_A_DESK,
    WEB_DAMAGED_FILE,
    WEB_DESK_IS_HERE,
    WEB_NOT_FROM_INSIDE,
    WEB_NO_ROOM,
    WEB_TOO_LARGE,
    WEB_OVER_NODE_LIMIT,
    WEB_NO_ROOM_FOR_FILE,
    WEB_MISLABELLED,
    WEB_CUT_MEDIA,
    WEB_DAMAGED_MEDIA,
    WEB_TOO_MANY_TESTS,
    WEB_FAILED
};

struct web_desk_call {
    struct web_desk *desk;
    const struct present_room *room;
    const struct web_request *request;
    struct web_response *response;
    json_t *in;
    json_t *out;
    struct fmt_doc doc;
    struct assay_authority me; /* Zeros without a session. */
    bool is_closed; /* It writes, although the operator has closed the desk. */
    struct web_desk_room own;   /* With a session: the room of its readers, */
    struct store_teams counted; /* and whom it counts besides trusted teams. */
    struct web_caller caller;
    struct store_batch *batch; /* Only in calls that write. */
    /* In calls that read, it lacks the drafts and names of other teams. */
    struct store_view *view;
    struct store_view *unmasked;
    struct present_desk lent; /* What web_desk_of returns. */
    int exit_code; /* Of `assay`, if that made the call fail (run_assay.h). */
};

typedef enum assay_err (*web_desk_fn)(struct web_desk_call *call);

/* Makes out a problem of RFC 9457. */
void web_desk_put_problem(struct web_desk_call *call, enum web_refusal refusal,
                          const char *detail);

/* Gives the problem in out another code, and keeps its detail. */
void web_desk_rename_problem(struct web_desk_call *call,
                             enum web_refusal refusal);

/* Puts a problem, with an error to return. */
static inline enum assay_err web_desk_refuse(struct web_desk_call *call,
                                             enum web_refusal refusal,
                                             const char *detail)
{
    web_desk_put_problem(call, refusal, detail);
    return ASSAY_E_ACCESS;
}

enum assay_err web_desk_refuse_closed(struct web_desk_call *call);

/* Begins and ends the view of a call that reads. Ending twice does no harm. */
enum assay_err web_desk_begin_view(struct web_desk_call *call);
void web_desk_end_view(struct web_desk_call *call);

/* The member's desk, in the call's present views. */
const struct present_desk *web_desk_of(struct web_desk_call *call);

/* Begins the call's batch, whose view becomes the call's. */
enum assay_err web_desk_begin_batch(struct web_desk_call *call);

/* Throws that batch away, in a call that only tries something. */
void web_desk_abort_batch(struct web_desk_call *call);

/* Reads the 32 bytes of a whole id or key; ASSAY_E_MALFORMED. */
enum assay_err web_desk_id(const json_t *text, uint8_t *bytes_out);

/* Finds the record that the call names as "id". */
enum assay_err web_desk_row(struct web_desk_call *call,
                            struct store_row *row_out);

/* Decodes base64 into room. No bytes if the text is wrong or too long. */
struct assay_bytes web_desk_base64(const json_t *text, uint8_t *room,
                                   size_t room_len);

/* Puts an empty list into an object, and lends it. */
json_t *web_desk_list(struct web_desk_call *call, json_t *object,
                      const char *key);

/* Refuses the call if the member's key is over a limit. */
enum assay_err web_desk_spend(struct web_desk_call *call, enum web_cost cost,
                              uint64_t amount);

/* Whether the member's team signed a record. */
bool web_desk_is_ours(const struct web_desk_call *call,
                      const struct assay_record *record);

/* Who may sign under a grant now; NULL if nobody. Lent until the next write. */
const struct assay_authority *web_desk_signer(const struct web_desk_call *call,
                                              const struct assay_id *grant);

#endif
