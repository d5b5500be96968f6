/* SPDX-License-Identifier: Apache-2.0 */
/*
 * answer.h - finds the page for an address (docs/reference/api.md).
 */
#ifndef ASSAY_WEB_PAGES_ANSWER_H
#define ASSAY_WEB_PAGES_ANSWER_H

#include "../request.h"
#include "present/readers/visit.h"

/* A wrong address gets a page, too. Errors are those of the visit and of the
 * search. */
ASSAY_MUST_CHECK
enum assay_err web_pages_answer(struct present_visit *visit,
                                const struct web_request *request,
                                struct web_response *response);

#endif
