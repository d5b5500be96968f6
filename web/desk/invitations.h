/* SPDX-License-Identifier: Apache-2.0 */
/*
 * invitations.h - invitations, and requests to join. They give no authority:
 * only a member record by the root key does.
 */
#ifndef ASSAY_WEB_DESK_INVITATIONS_H
#define ASSAY_WEB_DESK_INVITATIONS_H

#include "call.h"

/* Removes a key's request to the member's team, if there is one. */
enum assay_err web_invitations_close(struct web_desk_call *call,
                                     const struct assay_key *key);

/* The calls of these names. */
enum assay_err web_desk_invite(struct web_desk_call *call);
enum assay_err web_desk_invitation(struct web_desk_call *call);
enum assay_err web_desk_join(struct web_desk_call *call);
enum assay_err web_desk_decline(struct web_desk_call *call);
enum assay_err web_desk_grants(struct web_desk_call *call);

#endif
