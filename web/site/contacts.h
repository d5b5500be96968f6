/* SPDX-License-Identifier: Apache-2.0 */
/*
 * contacts.h - what a node answers to other desks' nodes before they are
 * connected: a desk's contact, and requests to it (docs/engineers/json.md).
 */
#ifndef ASSAY_WEB_SITE_CONTACTS_H
#define ASSAY_WEB_SITE_CONTACTS_H

#include "../request.h"
#include "../room/room.h"

bool web_contacts_have(const struct web_room *room,
                       const struct web_request *request);

/* For a room with a desk, on a thread that has no view open. */
ASSAY_MUST_CHECK
enum assay_err web_contacts_answer(const struct web_room *room,
                                   const struct web_request *request,
                                   struct web_response *response);

#endif
