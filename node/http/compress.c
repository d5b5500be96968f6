/* SPDX-License-Identifier: Apache-2.0 */
#include "compress.h"

#include "assay_features.h"
#include "system/library.h"

#include <stdatomic.h>
#include <stdlib.h>

/* Higher levels take twice the time and save a few percent. */
#define GZIP_LEVEL 4
#define ZSTD_LEVEL 1

/* zlib's window of 32 KiB, with the frame of gzip. */
#define GZIP_WINDOW (15 + 16)

/* Contexts that are kept for the next answers; each has up to 600 KB. */
#define SPARES_MAX 4

/* A member is NULL without its library. */
struct node_compressors {
    struct zlib *zlib;
    struct zstd *zstd;
};

#if ASSAY_HAS_ZLIB
#include <zlib.h>

#define ZLIB_MAP(X) X(deflateInit2_) X(deflate) X(deflateEnd)

struct zlib {
    ZLIB_MAP(SYSTEM_LIBRARY_MEMBER)
};

static struct zlib *load_zlib(void)
{
    static const char *const names[] = {ZLIB_MAP(SYSTEM_LIBRARY_NAME) NULL};
    struct zlib *zlib = calloc(1, sizeof(*zlib));

    if (zlib != NULL &&
        !system_library_load(SYSTEM_LIBRARY_ZLIB, names, zlib)) {
        free(zlib);
        return NULL;
    }
    return zlib;
}

static bool to_gzip(struct node_compressors *with,
                    const struct assay_buffer *body,
                    struct assay_buffer *packed)
{
    z_stream stream = {.next_in = body->data,
                       .avail_in = (uInt)body->len,
                       .next_out = packed->data,
                       .avail_out = (uInt)packed->cap};

    if (with->zlib == NULL || stream.avail_in != body->len ||
        with->zlib->deflateInit2_(&stream, GZIP_LEVEL, Z_DEFLATED, GZIP_WINDOW,
                                  8, Z_DEFAULT_STRATEGY, ZLIB_VERSION,
                                  sizeof(stream)) != Z_OK) {
        return false;
    }
    const bool is_done = with->zlib->deflate(&stream, Z_FINISH) == Z_STREAM_END;

    packed->len = stream.total_out;
    (void)with->zlib->deflateEnd(&stream);
    return is_done;
}

#else

static struct zlib *load_zlib(void)
{
    return NULL;
}

static bool to_gzip(struct node_compressors *with,
                    const struct assay_buffer *body,
                    struct assay_buffer *packed)
{
    (void)with;
    (void)body;
    (void)packed;
    return false;
}

#endif

#if ASSAY_HAS_ZSTD
#include <zstd.h>

#define ZSTD_MAP(X)                                                            \
    X(ZSTD_createCCtx) X(ZSTD_freeCCtx) X(ZSTD_compressCCtx) X(ZSTD_isError)

struct zstd {
    struct {
        ZSTD_MAP(SYSTEM_LIBRARY_MEMBER)
    } lib;
    _Atomic(ZSTD_CCtx *) spares[SPARES_MAX];
};

static struct zstd *load_zstd(void)
{
    static const char *const names[] = {ZSTD_MAP(SYSTEM_LIBRARY_NAME) NULL};
    struct zstd *zstd = calloc(1, sizeof(*zstd));

    if (zstd != NULL &&
        !system_library_load(SYSTEM_LIBRARY_ZSTD, names, &zstd->lib)) {
        free(zstd);
        return NULL;
    }
    return zstd;
}

static void free_zstd(struct zstd *zstd)
{
    for (size_t i = 0; zstd != NULL && i < SPARES_MAX; i++) {
        (void)zstd->lib.ZSTD_freeCCtx(zstd->spares[i]);
    }
    free(zstd);
}

static bool to_zstd(struct node_compressors *with,
                    const struct assay_buffer *body,
                    struct assay_buffer *packed)
{
    if (with->zstd == NULL) {
        return false;
    }
    ZSTD_CCtx *context = NULL;

    for (size_t i = 0; context == NULL && i < SPARES_MAX; i++) {
        context = atomic_exchange(&with->zstd->spares[i], NULL);
    }
    context = context != NULL ? context : with->zstd->lib.ZSTD_createCCtx();
    if (context == NULL) {
        return false;
    }
    packed->len = with->zstd->lib.ZSTD_compressCCtx(
        context, packed->data, packed->cap, body->data, body->len, ZSTD_LEVEL);
    for (size_t i = 0; context != NULL && i < SPARES_MAX; i++) {
        context = atomic_exchange(&with->zstd->spares[i], context);
    }
    (void)with->zstd->lib.ZSTD_freeCCtx(context);
    return with->zstd->lib.ZSTD_isError(packed->len) == 0;
}

#else

static struct zstd *load_zstd(void)
{
    return NULL;
}

static void free_zstd(struct zstd *zstd)
{
    (void)zstd;
}

static bool to_zstd(struct node_compressors *with,
                    const struct assay_buffer *body,
                    struct assay_buffer *packed)
{
    (void)with;
    (void)body;
    (void)packed;
    return false;
}

#endif

struct node_compressors *node_compressors_new(void)
{
    struct node_compressors *loaded = calloc(1, sizeof(*loaded));

    if (loaded != NULL) {
        loaded->zlib = load_zlib();
        loaded->zstd = load_zstd();
    }
    return loaded;
}

void node_compressors_free(struct node_compressors *compressors)
{
    if (compressors != NULL) {
        free(compressors->zlib);
        free_zstd(compressors->zstd);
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
