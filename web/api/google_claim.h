/* SPDX-License-Identifier: Apache-2.0 */
/*
 * google_claim.h - a claim with its checks, in the form of Google's Fact Check
 * Tools API.
 */
#ifndef ASSAY_WEB_API_GOOGLE_CLAIM_H
#define ASSAY_WEB_API_GOOGLE_CLAIM_H

#include "call.h"

/* The reviews that go with the words and speaker of one of a check's
 * statements. Has only the reviews of a site and its subdomains, unless site is
 * empty. *claim_out is NULL if no review is left. The view's errors. */
ASSAY_MUST_CHECK
enum assay_err web_google_claim(struct web_call *call,
                                const struct store_check *check,
                                const struct store_statement *statement,
                                struct assay_bytes site, json_t **claim_out);

#endif
