/* SPDX-License-Identifier: Apache-2.0 */
#include "file_span.h"

#include "protocol/check.h"

#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

#define PIECE_SIZE ((size_t)32 * 1024)

enum assay_err fmt_span_read(struct fmt_span span, uint8_t *out)
{
    struct pollfd stop = {store_watch_stop_fd(span.watch), POLLIN, 0};

    for (size_t done = 0; done < span.len;) {
        ssize_t got = pread(span.fd, out + done, (size_t)span.len - done,
                            (off_t)(span.offset + done));

        if (poll(&stop, 1, 0) > 0) {
            return ASSAY_E_STOPPED;
        }
        if (got <= 0) {
            return ASSAY_E_IO;
        }
        done += (size_t)got;
    }
    return ASSAY_OK;
}

static enum assay_err put_in_buffer(void *context, struct assay_bytes bytes)
{
    return fmt_buffer_add(context, bytes, SIZE_MAX);
}

struct fmt_span fmt_span_part(struct fmt_span span, uint64_t pos, uint64_t len)
{
    uint64_t skipped = pos < span.len ? pos : span.len;
    uint64_t left = span.len - skipped;

    return (struct fmt_span){span.fd, span.offset + skipped,
                             len < left ? len : left, span.watch};
}

enum assay_err fmt_span_pour(struct fmt_span span, fmt_put_fn put,
                             void *context)
{
    uint8_t piece[PIECE_SIZE];
    enum assay_err err = ASSAY_OK;

    for (uint64_t pos = 0; err == ASSAY_OK && pos < span.len;
         pos += PIECE_SIZE) {
        struct fmt_span part = fmt_span_part(span, pos, PIECE_SIZE);

        err = fmt_span_read(part, piece);
        if (err == ASSAY_OK) {
            err = put(context, (struct assay_bytes){piece, (size_t)part.len});
        }
    }
    return err;
}

enum assay_err fmt_span_load(struct fmt_span span, struct assay_buffer *out)
{
    out->len = 0;
    return span.len == 0 ? ASSAY_OK : fmt_span_pour(span, put_in_buffer, out);
}

struct fmt_window *fmt_window_new(struct fmt_span span)
{
    struct fmt_window *window = calloc(1, sizeof(*window));

    if (window != NULL) {
        window->span = span;
    }
    return window;
}

struct assay_bytes fmt_window_at(struct fmt_window *window, uint64_t pos,
                                 size_t len)
{
    size_t has = (size_t)fmt_span_part(window->span, pos, len).len;

    ASSAY_CHECK(len <= FMT_WINDOW_WANT_MAX);
    if (window->err == ASSAY_OK && has > 0 &&
        (pos < window->pos || pos + has > window->pos + window->len)) {
        struct fmt_span part =
            fmt_span_part(window->span, pos, sizeof(window->data));

        window->err = fmt_span_read(part, window->data);
        window->pos = pos;
        window->len = (size_t)part.len;
    }
    if (window->err != ASSAY_OK || has == 0) {
        return (struct assay_bytes){window->data, 0};
    }
    return (struct assay_bytes){window->data + (pos - window->pos), has};
}

uint64_t fmt_window_find(struct fmt_window *window, uint64_t pos,
                         const char *mark)
{
    size_t len = strlen(mark);
    struct assay_bytes bytes = fmt_window_at(window, pos, PIECE_SIZE);

    while (bytes.len >= len) {
        if (memcmp(bytes.data, mark, len) == 0) {
            return pos;
        }
        const uint8_t *next = memchr(bytes.data + 1, mark[0], bytes.len - 1);
        pos += next == NULL ? bytes.len : (size_t)(next - bytes.data);
        bytes = fmt_window_at(window, pos, PIECE_SIZE);
    }
    return window->span.len;
}
