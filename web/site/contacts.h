/* SPDX-License-Identifier: Apache-2.0 */
/*
 * contacts.h - what a node answers to other desks' nodes before they are
 * connected: a desk's contact, and requests to it (docs/engineers/json.md).
 */
#ifndef ASSAY_WEB_SITE_CONTACTS_H
#define ASSAY_WEB_SITE_CONTACTS_H

#include "../request.h"
#include "present/readers/room.h"
#include "store/teams/hosted.h"

bool web_contacts_have(const struct present_room *room,
                       const struct web_request *request);

/* For a room with a desk, on a thread that has no view open. */
ASSAY_MUST_CHECK
enum assay_err web_contacts_answer(const struct present_room *room,
                                   const struct web_request *request,
                                   struct web_response *response);

/* Whether the server to which a desk has moved asks for its contact. It may
 * have lost the desk in a restore, so a redirect would lead nowhere. */
bool web_contacts_is_for_heir(const struct web_request *request,
                              struct store_view *view,
                              const struct store_hosting *moved);

/* Answers with the desk's contact at that server, and says who has a copy. */
ASSAY_MUST_CHECK
enum assay_err web_contacts_answer_heir(const struct present_room *room,
                                        struct store_view *view,
                                        const struct store_hosting *moved,
                                        struct web_response *response);

#endif
