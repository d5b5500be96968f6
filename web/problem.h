/* SPDX-License-Identifier: Apache-2.0 */
/*
 * problem.h - errors as answers (RFC 9457).
 */
#ifndef ASSAY_WEB_PROBLEM_H
#define ASSAY_WEB_PROBLEM_H

#include "request.h"

/* Replaces a response; a private one stays private. The detail says what is
 * wrong and what to do. */
void web_problem(struct web_response *response, unsigned status,
                 const char *detail);

/* The same for an error of the ledger. */
void web_problem_of(struct web_response *response, enum assay_err err);

#endif
