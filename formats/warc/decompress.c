/* SPDX-License-Identifier: Apache-2.0 */
#include "decompress.h"

#include "system/library.h"

#define ZLIB_CONST /* It only reads what it is given. */
#include <brotli/decode.h>
#include <limits.h>
#include <stdlib.h>
#include <zlib.h>
#include <zstd.h>

#define CHUNK_SIZE ((size_t)64 * 1024)

/* zlib's names for formats: its own with either header, or deflate alone. */
#define WINDOW_ANY_HEADER (MAX_WBITS + 32)
#define WINDOW_NO_HEADER (-MAX_WBITS)

#define ZLIB_MAP(X) X(inflate) X(inflateEnd) X(inflateInit2_) X(inflateReset)
#define BROTLI_MAP(X)                                                          \
    X(BrotliDecoderCreateInstance)                                             \
    X(BrotliDecoderDecompressStream) X(BrotliDecoderDestroyInstance)
#define ZSTD_MAP(X)                                                            \
    X(ZSTD_createDStream)                                                      \
    X(ZSTD_decompressStream) X(ZSTD_freeDStream) X(ZSTD_isError)

struct fmt_decoder {
    struct {
        ZLIB_MAP(SYSTEM_LIBRARY_MEMBER)
    } zlib;
    struct {
        BROTLI_MAP(SYSTEM_LIBRARY_MEMBER)
    } brotli;
    struct {
        ZSTD_MAP(SYSTEM_LIBRARY_MEMBER)
    } zstd;
    z_stream zlib_state;
    BrotliDecoderState *brotli_state;
    ZSTD_DStream *zstd_state;
    /* Fills chunk; returns as fmt_decoder_run. */
    enum assay_err (*step)(struct fmt_decoder *decoder,
                           struct assay_bytes *input);
    size_t chunk_len;
    uint8_t chunk[CHUNK_SIZE];
};

static enum assay_err step_zlib(struct fmt_decoder *decoder,
                                struct assay_bytes *input)
{
    z_stream *stream = &decoder->zlib_state;

    stream->next_in = input->data;
    stream->avail_in = input->len < UINT_MAX ? (uInt)input->len : UINT_MAX;
    stream->next_out = decoder->chunk;
    stream->avail_out = CHUNK_SIZE;
    int code = decoder->zlib.inflate(stream, Z_NO_FLUSH);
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

static enum assay_err step_brotli(struct fmt_decoder *decoder,
                                  struct assay_bytes *input)
{
    uint8_t *out = decoder->chunk;
    size_t room = CHUNK_SIZE;
    BrotliDecoderResult result = decoder->brotli.BrotliDecoderDecompressStream(
        decoder->brotli_state, &input->len, &input->data, &room, &out, NULL);

    decoder->chunk_len = CHUNK_SIZE - room;
    if (result == BROTLI_DECODER_RESULT_ERROR) {
        return ASSAY_E_MALFORMED;
    }
    return result == BROTLI_DECODER_RESULT_SUCCESS ? ASSAY_OK
                                                   : ASSAY_E_TRUNCATED;
}

static enum assay_err step_zstd(struct fmt_decoder *decoder,
                                struct assay_bytes *input)
{
    ZSTD_inBuffer in = {input->data, input->len, 0};
    ZSTD_outBuffer out = {decoder->chunk, CHUNK_SIZE, 0};
    size_t code =
        decoder->zstd.ZSTD_decompressStream(decoder->zstd_state, &out, &in);

    input->data += in.pos;
    input->len -= in.pos;
    decoder->chunk_len = out.pos;
    if (decoder->zstd.ZSTD_isError(code)) {
        return ASSAY_E_MALFORMED;
    }
    /* A stream may have several frames. */
    return code == 0 && input->len == 0 ? ASSAY_OK : ASSAY_E_TRUNCATED;
}

static enum assay_err begin_zlib(struct fmt_decoder *decoder, int window)
{
    static const char *const names[] = {ZLIB_MAP(SYSTEM_LIBRARY_NAME) NULL};

    if (!system_library_load("libz.so.1", names, &decoder->zlib)) {
        return ASSAY_E_LIBRARY;
    }
    decoder->step = step_zlib;
    int code = decoder->zlib.inflateInit2_(&decoder->zlib_state, window,
                                           ZLIB_VERSION, (int)sizeof(z_stream));
    return code == Z_OK ? ASSAY_OK : ASSAY_E_NOMEM;
}

static enum assay_err begin_brotli(struct fmt_decoder *decoder)
{
    static const char *const names[] = {BROTLI_MAP(SYSTEM_LIBRARY_NAME) NULL};

    if (!system_library_load("libbrotlidec.so.1", names, &decoder->brotli)) {
        return ASSAY_E_LIBRARY;
    }
    decoder->step = step_brotli;
    decoder->brotli_state =
        decoder->brotli.BrotliDecoderCreateInstance(NULL, NULL, NULL);
    return decoder->brotli_state != NULL ? ASSAY_OK : ASSAY_E_NOMEM;
}

static enum assay_err begin_zstd(struct fmt_decoder *decoder)
{
    static const char *const names[] = {ZSTD_MAP(SYSTEM_LIBRARY_NAME) NULL};

    if (!system_library_load("libzstd.so.1", names, &decoder->zstd)) {
        return ASSAY_E_LIBRARY;
    }
    decoder->step = step_zstd;
    decoder->zstd_state = decoder->zstd.ZSTD_createDStream();
    return decoder->zstd_state != NULL ? ASSAY_OK : ASSAY_E_NOMEM;
}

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
        err = begin_zlib(decoder, coding == FMT_CODING_GZIP ? WINDOW_ANY_HEADER
                                                            : WINDOW_NO_HEADER);
    }
    if (err != ASSAY_OK) {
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
    if (decoder->brotli_state != NULL) {
        decoder->brotli.BrotliDecoderDestroyInstance(decoder->brotli_state);
    } else if (decoder->zstd_state != NULL) {
        (void)decoder->zstd.ZSTD_freeDStream(decoder->zstd_state);
    } else {
        (void)decoder->zlib.inflateEnd(&decoder->zlib_state);
    }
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
    (void)decoder->zlib.inflateReset(&decoder->zlib_state);
}
