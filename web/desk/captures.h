/* SPDX-License-Identifier: Apache-2.0 */
/*
 * captures.h - pages and files: into the ledger for a member to sign, and out
 * again to quote from.
 */
#ifndef ASSAY_WEB_DESK_CAPTURES_H
#define ASSAY_WEB_DESK_CAPTURES_H

#include "call.h"
#include "protocol/kinds/capture.h"

/* Finds the capture that the call names as "id". */
enum assay_err web_desk_capture(struct web_desk_call *call,
                                struct store_row *row_out,
                                struct assay_capture *capture_out);

/* Hands over the key's upload if it has this length; else NULL. */
FILE *web_desk_take_upload(struct web_desk_call *call, uint64_t len);

/* Whether "fetch" would try a browser. */
bool web_desk_can_browse(const struct web_desk_call *call);

/* The calls of these names. */
enum assay_err web_desk_fetch(struct web_desk_call *call);
enum assay_err web_desk_upload(struct web_desk_call *call);
enum assay_err web_desk_save(struct web_desk_call *call);
enum assay_err web_desk_text(struct web_desk_call *call);
enum assay_err web_desk_judge(struct web_desk_call *call);
enum assay_err web_desk_bytes(struct web_desk_call *call);

/* Whether its letters would be guessed. The app then gets none to quote. */
bool web_desk_is_encoding_unclear(struct web_desk_call *call,
                                  const struct assay_capture *capture);

#endif
