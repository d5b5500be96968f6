/* SPDX-License-Identifier: Apache-2.0 */
#include "decompress.h"

#include "assay_features.h"
#include "system/library.h"

#include <limits.h>
#include <stdlib.h>

#define CHUNK_SIZE ((size_t)64 * 1024)

struct fmt_decoder {
    void *codec; /* The library's functions and state; malloc'ed. */
    /* Fills chunk; returns as fmt_decoder_run. */
    enum assay_err (*step)(struct fmt_decoder *decoder,
                           struct assay_bytes *input);
    void (*reset)(void *codec);
    void (*end)(void *codec);
    size_t chunk_len;
    uint8_t chunk[CHUNK_SIZE];
};

#if ASSAY_HAS_ZLIB
#define ZLIB_CONST /* It only reads what it is given. */
#include <zlib.h>

/* zlib's names for formats: its own with either header, or deflate alone. */
#define WINDOW_ANY_HEADER (MAX_WBITS + 32)
#define WINDOW_NO_HEADER (-MAX_WBITS)

#define ZLIB_MAP(X) X(inflate) X(inflateEnd) X(inflateInit2_) X(inflateReset)

struct zlib {
    struct {
        ZLIB_MAP(SYSTEM_LIBRARY_MEMBER)
    } lib;
    z_stream state;
};

static enum assay_err step_zlib(struct fmt_decoder *decoder,
                                struct assay_bytes *input)
{
    struct zlib *zlib = decoder->codec;
    z_stream *stream = &zlib->state;

    stream->next_in = input->data;
    stream->avail_in = input->len < UINT_MAX ? (uInt)input->len : UINT_MAX;
    stream->next_out = decoder->chunk;
    stream->avail_out = CHUNK_SIZE;
    int code = zlib->lib.inflate(stream, Z_NO_FLUSH);
    input->len -= (size_t)(stream->next_in - input->data);
    input->data = stream->next_in;
    decoder->chunk_len = CHUNK_SIZE - stream->avail_out;
    switch (code) {
    case Z_STREAM_END:
        return ASSAY_OK;
    case Z_OK:
    case Z_BUF_ERROR:
        return ASSAY_E_TRUNCATED;
    case Z_MEM_ERROR:
        return ASSAY_E_NOMEM;
    default:
        return ASSAY_E_MALFORMED;
    }
}

static void reset_zlib(void *codec)
{
    struct zlib *zlib = codec;

    (void)zlib->lib.inflateReset(&zlib->state);
}

static void end_zlib(void *codec)
{
    struct zlib *zlib = codec;

    (void)zlib->lib.inflateEnd(&zlib->state);
}

static enum assay_err begin_zlib(struct fmt_decoder *decoder,
                                 enum fmt_coding coding)
{
    static const char *const names[] = {ZLIB_MAP(SYSTEM_LIBRARY_NAME) NULL};
    struct zlib *zlib = calloc(1, sizeof(*zlib));

    if (zlib == NULL) {
        return ASSAY_E_NOMEM;
    }
    decoder->codec = zlib;
    if (!system_library_load(SYSTEM_LIBRARY_ZLIB, names, &zlib->lib)) {
        return ASSAY_E_LIBRARY;
    }
    decoder->step = step_zlib;
    decoder->reset = reset_zlib;
    decoder->end = end_zlib;
    int code = zlib->lib.inflateInit2_(
        &zlib->state,
        coding == FMT_CODING_GZIP ? WINDOW_ANY_HEADER : WINDOW_NO_HEADER,
        ZLIB_VERSION, (int)sizeof(z_stream));
    return code == Z_OK ? ASSAY_OK : ASSAY_E_NOMEM;
}

#else

static enum assay_err begin_zlib(struct fmt_decoder *decoder,
                                 enum fmt_coding coding)
{
    (void)decoder;
    (void)coding;
    return system_library_fail(SYSTEM_LIBRARY_ZLIB);
}

#endif

#if ASSAY_HAS_BROTLI
#include <brotli/decode.h>

#define BROTLI_MAP(X)                                                          \
    X(BrotliDecoderCreateInstance)                                             \
    X(BrotliDecoderDecompressStream) X(BrotliDecoderDestroyInstance)

struct brotli {
    struct {
        BROTLI_MAP(SYSTEM_LIBRARY_MEMBER)
    } lib;
    BrotliDecoderState *state;
};

static enum assay_err step_brotli(struct fmt_decoder *decoder,
                                  struct assay_bytes *input)
{
    struct brotli *brotli = decoder->codec;
    uint8_t *out = decoder->chunk;
    size_t room = CHUNK_SIZE;
    BrotliDecoderResult result = brotli->lib.BrotliDecoderDecompressStream(
        brotli->state, &input->len, &input->data, &room, &out, NULL);

    decoder->chunk_len = CHUNK_SIZE - room;
    if (result == BROTLI_DECODER_RESULT_ERROR) {
        return ASSAY_E_MALFORMED;
    }
    return result == BROTLI_DECODER_RESULT_SUCCESS ? ASSAY_OK
                                                   : ASSAY_E_TRUNCATED;
}

static void end_brotli(void *codec)
{
    struct brotli *brotli = codec;

    brotli->lib.BrotliDecoderDestroyInstance(brotli->state);
}

static enum assay_err begin_brotli(struct fmt_decoder *decoder)
{
    static const char *const names[] = {BROTLI_MAP(SYSTEM_LIBRARY_NAME) NULL};
    struct brotli *brotli = calloc(1, sizeof(*brotli));

    if (brotli == NULL) {
        return ASSAY_E_NOMEM;
    }
    decoder->codec = brotli;
    if (!system_library_load(SYSTEM_LIBRARY_BROTLI, names, &brotli->lib)) {
        return ASSAY_E_LIBRARY;
    }
    decoder->step = step_brotli;
    decoder->end = end_brotli;
    brotli->state = brotli->lib.BrotliDecoderCreateInstance(NULL, NULL, NULL);
    return brotli->state != NULL ? ASSAY_OK : ASSAY_E_NOMEM;
}

#else

static enum assay_err begin_brotli(struct fmt_decoder *decoder)
{
    (void)decoder;
    return system_library_fail(SYSTEM_LIBRARY_BROTLI);
}

#endif

#if ASSAY_HAS_ZSTD
#include <zstd.h>

#define ZSTD_MAP(X)                                                            \
    X(ZSTD_createDStream)                                                      \
    X(ZSTD_decompressStream) X(ZSTD_freeDStream) X(ZSTD_isError)

struct zstd {
    struct {
        ZSTD_MAP(SYSTEM_LIBRARY_MEMBER)
    } lib;
    ZSTD_DStream *state;
};

static enum assay_err step_zstd(struct fmt_decoder *decoder,
                                struct assay_bytes *input)
{
    struct zstd *zstd = decoder->codec;
    ZSTD_inBuffer in = {input->data, input->len, 0};
    ZSTD_outBuffer out = {decoder->chunk, CHUNK_SIZE, 0};
    size_t code = zstd->lib.ZSTD_decompressStream(zstd->state, &out, &in);

    input->data += in.pos;
    input->len -= in.pos;
    decoder->chunk_len = out.pos;
    if (zstd->lib.ZSTD_isError(code)) {
        return ASSAY_E_MALFORMED;
    }
    /* A stream may have several frames. */
    return code == 0 && input->len == 0 ? ASSAY_OK : ASSAY_E_TRUNCATED;
}

static void end_zstd(void *codec)
{
    struct zstd *zstd = codec;

    (void)zstd->lib.ZSTD_freeDStream(zstd->state);
}

static enum assay_err begin_zstd(struct fmt_decoder *decoder)
{
    static const char *const names[] = {ZSTD_MAP(SYSTEM_LIBRARY_NAME) NULL};
    struct zstd *zstd = calloc(1, sizeof(*zstd));

    if (zstd == NULL) {
        return ASSAY_E_NOMEM;
    }
    decoder->codec = zstd;
    if (!system_library_load(SYSTEM_LIBRARY_ZSTD, names, &zstd->lib)) {
        return ASSAY_E_LIBRARY;
    }
    decoder->step = step_zstd;
    decoder->end = end_zstd;
    zstd->state = zstd->lib.ZSTD_createDStream();
    return zstd->state != NULL ? ASSAY_OK : ASSAY_E_NOMEM;
}

#else

static enum assay_err begin_zstd(struct fmt_decoder *decoder)
{
    (void)decoder;
    return system_library_fail(SYSTEM_LIBRARY_ZSTD);
}

#endif

enum assay_err fmt_decoder_new(enum fmt_coding coding,
                               struct fmt_decoder **decoder_out)
{
    struct fmt_decoder *decoder = calloc(1, sizeof(*decoder));
    enum assay_err err;

    if (decoder == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (coding == FMT_CODING_BROTLI) {
        err = begin_brotli(decoder);
    } else if (coding == FMT_CODING_ZSTD) {
        err = begin_zstd(decoder);
    } else {
        err = begin_zlib(decoder, coding);
    }
    if (err != ASSAY_OK) {
        free(decoder->codec);
        free(decoder);
        return err;
    }
    *decoder_out = decoder;
    return ASSAY_OK;
}

void fmt_decoder_free(struct fmt_decoder *decoder)
{
    if (decoder == NULL) {
        return;
    }
    decoder->end(decoder->codec);
    free(decoder->codec);
    free(decoder);
}

enum assay_err fmt_decoder_run(struct fmt_decoder *decoder,
                               struct assay_bytes *input, fmt_put_fn put,
                               void *context)
{
    enum assay_err state;
    enum assay_err err = ASSAY_OK;

    do {
        state = decoder->step(decoder, input);
        if (decoder->chunk_len > 0) {
            err = put(context,
                      (struct assay_bytes){decoder->chunk, decoder->chunk_len});
        }
    } while (err == ASSAY_OK && state == ASSAY_E_TRUNCATED &&
             (input->len > 0 || decoder->chunk_len == CHUNK_SIZE));
    return err != ASSAY_OK ? err : state;
}

void fmt_decoder_reset(struct fmt_decoder *decoder)
{
    decoder->reset(decoder->codec);
}
