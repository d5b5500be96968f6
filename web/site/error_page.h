/* SPDX-License-Identifier: Apache-2.0 */
/*
 * error_page.h - errors as pages, for readers with a browser.
 */
#ifndef ASSAY_WEB_SITE_ERROR_PAGE_H
#define ASSAY_WEB_SITE_ERROR_PAGE_H

#include "../request.h"
#include "present/readers/room.h"

/*
 * Fills *page_out with a page in place of a problem (problem.h). False if the
 * response is none, or the request is a script's or for the API. The request's
 * path may be malformed, and needs no decoding. With may_read, the ledger is
 * asked for the room's name and look; the thread must then hold no view.
 */
bool web_error_page(const struct present_room *room,
                    const struct web_request *request,
                    const struct web_response *problem, bool may_read,
                    struct web_response *page_out);

#endif
