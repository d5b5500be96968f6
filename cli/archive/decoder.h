/* SPDX-License-Identifier: Apache-2.0 */
/*
 * decoder.h - decompression by zlib, Brotli and Zstandard, behind one
 * interface.
 */
#ifndef ASSAY_CLI_ARCHIVE_DECODER_H
#define ASSAY_CLI_ARCHIVE_DECODER_H

#include "buffer.h"

enum cli_coding {
    CLI_CODING_GZIP,    /* Deflate with the header of gzip or of zlib. */
    CLI_CODING_DEFLATE, /* Without a header. */
    CLI_CODING_BROTLI,
    CLI_CODING_ZSTD
};

struct cli_decoder;

/* ASSAY_E_NOMEM; ASSAY_E_IO, with a report, if the library is missing. */
ASSAY_MUST_CHECK
enum assay_err cli_decoder_new(enum cli_coding coding,
                               struct cli_decoder **decoder_out);
void cli_decoder_free(struct cli_decoder *decoder);

/*
 * Decodes input, gives the result to put in pieces, and moves input behind what
 * was used. ASSAY_OK at the end of a stream, ASSAY_E_TRUNCATED if the stream
 * needs more input, ASSAY_E_MALFORMED, and what put returns.
 */
ASSAY_MUST_CHECK
enum assay_err cli_decoder_run(struct cli_decoder *decoder,
                               struct assay_bytes *input, cli_put_fn put,
                               void *context);

/* Prepares a decoder of gzip or deflate for a new stream. */
void cli_decoder_reset(struct cli_decoder *decoder);

/* Continues a CRC-32, which begins with 0. Needs a decoder of gzip or deflate.
 */
uint32_t cli_decoder_crc(const struct cli_decoder *decoder, uint32_t crc,
                         struct assay_bytes bytes);

#endif
