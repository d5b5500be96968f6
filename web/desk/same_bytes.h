/* SPDX-License-Identifier: Apache-2.0 */
/*
 * same_bytes.h - the captures that a desk already has of an uploaded file. The
 * app uses them again, so that a thread that is pasted twice stays one thread.
 */
#ifndef ASSAY_WEB_DESK_SAME_BYTES_H
#define ASSAY_WEB_DESK_SAME_BYTES_H

#include "call.h"

/* Puts "same_bytes" into the answer: the desk's captures with this hash that a
 * claim quotes, directly or through a copy, the oldest first. Those that are
 * hidden or taken down are left out. */
ASSAY_MUST_CHECK
enum assay_err web_desk_put_same_bytes(struct web_desk_call *call,
                                       const uint8_t *sha256);

#endif
