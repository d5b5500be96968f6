/* SPDX-License-Identifier: Apache-2.0 */
/*
 * file_span.h - a stretch of a file, read at any place through a window of
 * fixed size. Archives may be larger than memory.
 */
#ifndef ASSAY_FORMATS_WARC_FILE_SPAN_H
#define ASSAY_FORMATS_WARC_FILE_SPAN_H

#include "limited_buffer.h"
#include "store/watch.h"

/* The most that can be asked for at once. */
#define FMT_WINDOW_WANT_MAX ((size_t)128 * 1024)

struct fmt_span {
    int fd; /* Borrowed. */
    uint64_t offset;
    uint64_t len;
    const struct store_watch *watch; /* Its stop_fd ends reading. Optional. */
};

/* Copies all bytes to out. ASSAY_E_IO, ASSAY_E_STOPPED. */
ASSAY_MUST_CHECK enum assay_err fmt_span_read(struct fmt_span span,
                                              uint8_t *out);

/* A part of a span, as far as the span has it. */
struct fmt_span fmt_span_part(struct fmt_span span, uint64_t pos, uint64_t len);

/* Gives all bytes to put. ASSAY_E_IO, ASSAY_E_STOPPED, and what
 * put returns. */
ASSAY_MUST_CHECK
enum assay_err fmt_span_pour(struct fmt_span span, fmt_put_fn put,
                             void *context);

/* Replaces the bytes in out. Errors as above, and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err fmt_span_load(struct fmt_span span, struct assay_buffer *out);

struct fmt_window {
    struct fmt_span span;
    enum assay_err err; /* After the first failure, reads give no bytes. */
    uint64_t pos;
    size_t len;
    uint8_t data[2 * FMT_WINDOW_WANT_MAX];
};

/* malloc'ed; NULL if memory is short. */
struct fmt_window *fmt_window_new(struct fmt_span span);

/* The len bytes at pos, or fewer at the end of the span. They are valid until
 * the next call. */
struct assay_bytes fmt_window_at(struct fmt_window *window, uint64_t pos,
                                 size_t len);

/* The first place from pos on with these bytes; the span's length if none. */
uint64_t fmt_window_find(struct fmt_window *window, uint64_t pos,
                         const char *mark);

#endif
