/* SPDX-License-Identifier: Apache-2.0 */
/*
 * warc_write.h - writes a WARC 1.1 file (ISO 28500:2017), the format in which
 * web archives keep pages.
 */
#ifndef ASSAY_FORMATS_WARC_WARC_WRITE_H
#define ASSAY_FORMATS_WARC_WARC_WRITE_H

#include "http_exchange.h"

/* "<urn:uuid:" with a UUID, ">" and a final zero. */
#define FMT_WARC_ID_SIZE 48

/* Fill put, context and time_s; the rest is zero. */
struct fmt_warc_writer {
    fmt_put_fn put;
    void *context;
    uint64_t time_s;                /* When the file is written. */
    char info_id[FMT_WARC_ID_SIZE]; /* Its first record. */
};

/* Writes the record that a file begins with: which program made it. */
ASSAY_MUST_CHECK
enum assay_err fmt_warc_write_info(struct fmt_warc_writer *writer,
                                   const char *software);

/* Writes an answer, and its request where that is known. */
ASSAY_MUST_CHECK
enum assay_err fmt_warc_write_exchange(struct fmt_warc_writer *writer,
                                       const struct fmt_exchange *exchange);

#endif
