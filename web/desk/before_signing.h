/* SPDX-License-Identifier: Apache-2.0 */
/*
 * before_signing.h - what a browser has to know before it signs: where a log
 * ends, which records wait, and what is published together.
 */
#ifndef ASSAY_WEB_DESK_BEFORE_SIGNING_H
#define ASSAY_WEB_DESK_BEFORE_SIGNING_H

#include "call.h"

/* The calls of these names. */
enum assay_err web_desk_end(struct web_desk_call *call);
enum assay_err web_desk_removals(struct web_desk_call *call);
enum assay_err web_desk_log(struct web_desk_call *call);
enum assay_err web_desk_records(struct web_desk_call *call);
enum assay_err web_desk_bundle(struct web_desk_call *call);
enum assay_err web_desk_parts(struct web_desk_call *call);
enum assay_err web_desk_last_good(struct web_desk_call *call);

#endif
