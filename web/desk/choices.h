/* SPDX-License-Identifier: Apache-2.0 */
/*
 * choices.h - a planner's choices (store/acts/choosing.h) in the call "plan".
 */
#ifndef ASSAY_WEB_DESK_CHOICES_H
#define ASSAY_WEB_DESK_CHOICES_H

#include "call.h"
#include "protocol/buffer.h"

/* Adds the request's "answers", and its "keep" as answers about parts.
 * ASSAY_E_MALFORMED, ASSAY_E_LIMIT, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err web_choices_read(const json_t *request,
                                struct assay_buffer *answers);

/* Puts those that the planner has met into the call's answer. */
void web_choices_put(struct web_desk_call *call,
                     const struct assay_buffer *met);

/* The same list without entries. */
json_t *web_choices_json(struct fmt_doc *doc, const struct assay_buffer *met);

#endif
