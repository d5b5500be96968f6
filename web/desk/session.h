/* SPDX-License-Identifier: Apache-2.0 */
/*
 * session.h - logging in with a key. A session is a token that the node has
 * sealed; the grant behind it is checked again at every call.
 */
#ifndef ASSAY_WEB_DESK_SESSION_H
#define ASSAY_WEB_DESK_SESSION_H

#include "call.h"

/* Whether the request has an unexpired session, and of which grant. */
bool web_session_read(const struct web_desk *desk,
                      const struct web_request *request,
                      struct assay_id *grant_out);

/* Puts a "ticket": a session that is good for the bytes of one capture alone,
 * since it stands in an address. */
void web_session_put_ticket(struct web_desk_call *call,
                            const struct assay_id *capture);

/* Whether the query has an unexpired ticket, and of which grant. Its capture
 * becomes the call's "id". */
bool web_session_read_ticket(struct web_desk_call *call,
                             struct assay_id *grant_out);

/* Sets me, or refuses the call. */
enum assay_err web_session_enter(struct web_desk_call *call,
                                 const struct assay_id *grant);

/* Checks the call's "key", "text" and "signature" under an external_aad that no
 * record has. Hands over the text as JSON; NULL if anything is wrong. */
json_t *web_session_statement(const struct web_desk_call *call, const char *aad,
                              struct assay_key *key_out);

/* The calls of these names. */
enum assay_err web_desk_hello(struct web_desk_call *call);
enum assay_err web_desk_login(struct web_desk_call *call);

#endif
