/* SPDX-License-Identifier: Apache-2.0 */
/*
 * routes.h - what answers each path of the API. Errors are as in api.h.
 */
#ifndef ASSAY_WEB_API_ROUTES_H
#define ASSAY_WEB_API_ROUTES_H

#include "call.h"

/* search.c */
enum assay_err web_api_claims(struct web_call *call);

/* google_search.c */
enum assay_err web_api_google_search(struct web_call *call);

/* claims.c */
enum assay_err web_api_chain(struct web_call *call);
enum assay_err web_api_proof(struct web_call *call);
enum assay_err web_api_revocation(struct web_call *call);
enum assay_err web_api_takedown_proof(struct web_call *call);
enum assay_err web_api_change_proof(struct web_call *call);

/* reviews.c */
enum assay_err web_api_review(struct web_call *call);
enum assay_err web_api_datafeed(struct web_call *call);

/* teams.c */
enum assay_err web_api_teams(struct web_call *call);
enum assay_err web_api_team(struct web_call *call);
enum assay_err web_api_team_proof(struct web_call *call);
enum assay_err web_api_keys(struct web_call *call);

/* records.c */
enum assay_err web_api_record(struct web_call *call);
enum assay_err web_api_envelope(struct web_call *call);
enum assay_err web_api_body(struct web_call *call);

/* captures.c */
enum assay_err web_api_capture(struct web_call *call);
enum assay_err web_api_picture(struct web_call *call);

/* cited.c */
enum assay_err web_api_cited(struct web_call *call);

/* changes.c */
enum assay_err web_api_changes(struct web_call *call);

/* oembed.c. The file lies beside a claim's page, in each language. */
enum assay_err web_api_oembed(struct web_call *call);
bool web_api_is_oembed_file(const char *path);
enum assay_err web_api_oembed_file(struct web_call *call);

/* atom.c */
enum assay_err web_api_feed(struct web_call *call);
enum assay_err web_api_team_feed(struct web_call *call);

#endif
