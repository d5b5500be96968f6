/* SPDX-License-Identifier: Apache-2.0 */
#include "compress.h"

#include "system/library.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <zlib.h>
#include <zstd.h>

/* Higher levels take twice the time and save a few percent. */
#define GZIP_LEVEL 4
#define ZSTD_LEVEL 1

/* zlib's window of 32 KiB, with the frame of gzip. */
#define GZIP_WINDOW (15 + 16)

/* Contexts that are kept for the next answers; each has up to 600 KB. */
#define SPARES_MAX 4

#define ZLIB_MAP(X) X(deflateInit2_) X(deflate) X(deflateEnd)
#define ZSTD_MAP(X)                                                            \
    X(ZSTD_createCCtx) X(ZSTD_freeCCtx) X(ZSTD_compressCCtx) X(ZSTD_isError)

struct node_compressors {
    struct {
        ZLIB_MAP(SYSTEM_LIBRARY_MEMBER)
    } zlib;
    struct {
        ZSTD_MAP(SYSTEM_LIBRARY_MEMBER)
    } zstd;
    _Atomic(ZSTD_CCtx *) spares[SPARES_MAX];
    bool has_zlib;
    bool has_zstd;
};

static bool to_gzip(struct node_compressors *with,
                    const struct assay_buffer *body,
                    struct assay_buffer *packed)
{
    z_stream stream = {.next_in = body->data,
                       .avail_in = (uInt)body->len,
                       .next_out = packed->data,
                       .avail_out = (uInt)packed->cap};

    if (!with->has_zlib || stream.avail_in != body->len ||
        with->zlib.deflateInit2_(&stream, GZIP_LEVEL, Z_DEFLATED, GZIP_WINDOW,
                                 8, Z_DEFAULT_STRATEGY, ZLIB_VERSION,
                                 sizeof(stream)) != Z_OK) {
        return false;
    }
    const bool is_done = with->zlib.deflate(&stream, Z_FINISH) == Z_STREAM_END;

    packed->len = stream.total_out;
    (void)with->zlib.deflateEnd(&stream);
    return is_done;
}

static bool to_zstd(struct node_compressors *with,
                    const struct assay_buffer *body,
                    struct assay_buffer *packed)
{
    if (!with->has_zstd) {
        return false;
    }
    ZSTD_CCtx *context = NULL;

    for (size_t i = 0; context == NULL && i < SPARES_MAX; i++) {
        context = atomic_exchange(&with->spares[i], NULL);
    }
    context = context != NULL ? context : with->zstd.ZSTD_createCCtx();
    if (context == NULL) {
        return false;
    }
    packed->len = with->zstd.ZSTD_compressCCtx(
        context, packed->data, packed->cap, body->data, body->len, ZSTD_LEVEL);
    for (size_t i = 0; context != NULL && i < SPARES_MAX; i++) {
        context = atomic_exchange(&with->spares[i], context);
    }
    (void)with->zstd.ZSTD_freeCCtx(context);
    return with->zstd.ZSTD_isError(packed->len) == 0;
}

struct node_compressors *node_compressors_new(void)
{
    static const char *const zlib[] = {ZLIB_MAP(SYSTEM_LIBRARY_NAME) NULL};
    static const char *const zstd[] = {ZSTD_MAP(SYSTEM_LIBRARY_NAME) NULL};
    struct node_compressors *loaded = calloc(1, sizeof(*loaded));

    if (loaded != NULL) {
        loaded->has_zlib =
            system_library_load("libz.so.1", zlib, &loaded->zlib);
        loaded->has_zstd =
            system_library_load("libzstd.so.1", zstd, &loaded->zstd);
    }
    return loaded;
}

void node_compressors_free(struct node_compressors *compressors)
{
    for (size_t i = 0;
         compressors != NULL && compressors->has_zstd && i < SPARES_MAX; i++) {
        (void)compressors->zstd.ZSTD_freeCCtx(compressors->spares[i]);
    }
    free(compressors);
}

bool node_compress(struct node_compressors *compressors,
                   enum node_coding coding, struct assay_buffer *body)
{
    if (coding == NODE_IDENTITY || body->len == 0) {
        return false;
    }
    struct assay_buffer packed = {.data = malloc(body->len), .cap = body->len};

    if (packed.data == NULL || !(coding == NODE_GZIP ? to_gzip : to_zstd)(
                                   compressors, body, &packed)) {
        free(packed.data);
        return false;
    }
    assay_buffer_clear(body);
    *body = packed;
    return true;
}
