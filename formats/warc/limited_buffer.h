/* SPDX-License-Identifier: Apache-2.0 */
/*
 * limited_buffer.h - bytes that come in pieces, up to a limit, in memory.
 */
#ifndef ASSAY_FORMATS_WARC_LIMITED_BUFFER_H
#define ASSAY_FORMATS_WARC_LIMITED_BUFFER_H

#include "protocol/buffer.h"

/* Adds bytes at the end. ASSAY_E_LIMIT where more than max would be there, and
 * ASSAY_E_NOMEM; nothing is added then. */
ASSAY_MUST_CHECK
enum assay_err fmt_buffer_add(struct assay_buffer *buffer,
                              struct assay_bytes bytes, size_t max);

/* Where bytes go that are made one after another. */
typedef enum assay_err (*fmt_put_fn)(void *context, struct assay_bytes bytes);

#endif
