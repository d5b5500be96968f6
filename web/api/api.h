/* SPDX-License-Identifier: Apache-2.0 */
/*
 * api.h - the API and the feeds of the reading room (docs/reference/api.md).
 */
#ifndef ASSAY_WEB_API_API_H
#define ASSAY_WEB_API_API_H

#include "../request.h"
#include "present/readers/visit.h"

/* Whether a path is one of theirs. */
bool web_api_has(const char *path);

/* Answers a GET. A client's mistake is a response, not an error.
 * ASSAY_E_NOT_FOUND, and the visit's errors. */
ASSAY_MUST_CHECK
enum assay_err web_api_answer(struct present_visit *visit,
                              const struct web_request *request,
                              struct web_response *response);

#endif
