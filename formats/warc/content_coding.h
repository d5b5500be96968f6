/* SPDX-License-Identifier: Apache-2.0 */
/*
 * content_coding.h - the document in an answer: its body without the content
 * coding (RFC 9110 section 8.4.1), unpacked piece by piece, so that a few
 * kilobytes that unpack to gigabytes take neither memory nor time.
 */
#ifndef ASSAY_FORMATS_WARC_CONTENT_CODING_H
#define ASSAY_FORMATS_WARC_CONTENT_CODING_H

#include "http_exchange.h"

/*
 * Gives the document to put. ASSAY_E_LIMIT beyond max bytes, ASSAY_E_VERSION
 * for a real coding other than gzip, deflate, br and zstd, ASSAY_E_TRUNCATED
 * and ASSAY_E_MALFORMED for a damaged body, ASSAY_E_NOMEM, and what put
 * returns.
 */
ASSAY_MUST_CHECK
enum assay_err fmt_unpack(const struct fmt_exchange *exchange, uint64_t max,
                          fmt_put_fn put, void *context);

#endif
