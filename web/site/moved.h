/* SPDX-License-Identifier: Apache-2.0 */
/*
 * moved.h - leads the old addresses of a desk that has moved, or of a server
 * that was renamed, to the new room. moved.c says which.
 */
#ifndef ASSAY_WEB_SITE_MOVED_H
#define ASSAY_WEB_SITE_MOVED_H

#include "../request.h"
#include "present/readers/room.h"

/* Answers a request to the room at the root if its path is such an address.
 * ASSAY_E_NOT_FOUND if it is not, and the errors of views. */
ASSAY_MUST_CHECK
enum assay_err web_moved_answer(const struct present_room *room,
                                const struct web_request *request,
                                struct web_response *response);

/* Answers a request that came to a former host name of this server. False if it
 * gets the same answer as at the room's url. */
bool web_moved_answer_former(const struct present_room *room,
                             const struct web_request *request,
                             struct web_response *response);

#endif
