/* SPDX-License-Identifier: Apache-2.0 */
/*
 * move.h - an editor's part in moving the desk to another node, and what
 * members hear of it.
 */
#ifndef ASSAY_WEB_DESK_MOVE_H
#define ASSAY_WEB_DESK_MOVE_H

#include "call.h"

enum assay_err web_desk_move(struct web_desk_call *call);
enum assay_err web_desk_stop_move(struct web_desk_call *call);

/* Puts the requests and the move under way into an overview. */
enum assay_err web_move_put(struct web_desk_call *call);

/* Puts the desks that have moved away into a hello. */
enum assay_err web_move_put_gone(struct web_desk_call *call);

/* Refuses the call if the team has moved away, or has not arrived yet. */
enum assay_err web_move_check(struct web_desk_call *call,
                              const struct assay_id *team);

#endif
