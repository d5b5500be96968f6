/* SPDX-License-Identifier: Apache-2.0 */
/*
 * answer.h - everything that the reading room answers, by address.
 */
#ifndef ASSAY_WEB_SITE_ANSWER_H
#define ASSAY_WEB_SITE_ANSWER_H

#include "../request.h"
#include "present/readers/room.h"

/* Fills a response, with a problem (problem.h) if anything fails. The thread
 * must hold no view of the ledger. */
void web_answer(const struct present_room *room,
                const struct web_request *request,
                struct web_response *response);

/* The server's one thread for all connections calls the following, so they must
 * be quick. */

/* Whether it asks for one of the program's own files. */
bool web_is_built_in(const struct web_request *request);

/* Whether a request searches, which takes longer than a page. */
bool web_is_search(const struct web_request *request);

/* Whether a request goes to the desk's API: never cached, and maybe slow. */
bool web_is_desk_call(const struct web_request *request);

/* The largest body that a request may have, judged by its head. */
size_t web_body_max(const struct web_request *request);

/* Whether a reader posts a text to have it marked, which stores nothing. */
bool web_is_pasted_text(const struct web_request *request);

/* The same at the API. Its body is never a form, and any site may send it. */
bool web_is_text_for_api(const struct web_request *request);

/* Whether the path is that of Google's claims:search, whatever the method. */
bool web_is_google_search(const struct web_request *request);

#endif
