/* SPDX-License-Identifier: Apache-2.0 */
/*
 * decompress.h - decompression by zlib, Brotli and Zstandard, behind one
 * interface.
 */
#ifndef ASSAY_FORMATS_WARC_DECOMPRESS_H
#define ASSAY_FORMATS_WARC_DECOMPRESS_H

#include "limited_buffer.h"

enum fmt_coding {
    FMT_CODING_GZIP,    /* Deflate with the header of gzip or of zlib. */
    FMT_CODING_DEFLATE, /* Without a header. */
    FMT_CODING_BROTLI,
    FMT_CODING_ZSTD
};

struct fmt_decoder;

/* ASSAY_E_NOMEM, ASSAY_E_LIBRARY. */
ASSAY_MUST_CHECK
enum assay_err fmt_decoder_new(enum fmt_coding coding,
                               struct fmt_decoder **decoder_out);
void fmt_decoder_free(struct fmt_decoder *decoder);

/*
 * Decodes input, gives the result to put in pieces, and moves input behind what
 * was used. ASSAY_OK at the end of a stream, ASSAY_E_TRUNCATED if the stream
 * needs more input, ASSAY_E_MALFORMED, and what put returns.
 */
ASSAY_MUST_CHECK
enum assay_err fmt_decoder_run(struct fmt_decoder *decoder,
                               struct assay_bytes *input, fmt_put_fn put,
                               void *context);

/* Prepares a decoder of gzip or deflate for a new stream. */
void fmt_decoder_reset(struct fmt_decoder *decoder);

#endif
