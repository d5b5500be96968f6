/* SPDX-License-Identifier: Apache-2.0 */
#include "unpack.h"

#include "decoder.h"

#include "protocol/reading/ascii.h"

/* Deflate's number in the header of zlib. */
#define METHOD_DEFLATE 8

/* Where unpacked bytes go, and how many more may. */
struct outlet {
    cli_put_fn put;
    void *context;
    uint64_t left;
};

static enum assay_err put_some(void *context, struct assay_bytes bytes)
{
    struct outlet *outlet = context;

    if (bytes.len > outlet->left) {
        return ASSAY_E_LIMIT;
    }
    outlet->left -= bytes.len;
    return bytes.len == 0 ? ASSAY_OK : outlet->put(outlet->context, bytes);
}

static enum assay_err unpack(struct assay_bytes body, enum cli_coding coding,
                             struct outlet *outlet)
{
    struct cli_decoder *decoder = NULL;
    enum assay_err err = cli_decoder_new(coding, &decoder);

    while (err == ASSAY_OK) {
        err = cli_decoder_run(decoder, &body, put_some, outlet);
        /* Another member may follow: RFC 1952 section 2.2. Anything else behind
         * the end is passed over, as browsers do. */
        if (coding != CLI_CODING_GZIP ||
            !assay_ascii_has(body, 0, "\x1f\x8b")) {
            break;
        }
        cli_decoder_reset(decoder);
    }
    cli_decoder_free(decoder);
    return err;
}

/* Some servers send "deflate" without the header of zlib (RFC 1950). */
static enum cli_coding deflate_coding(struct assay_bytes body)
{
    bool has_header = body.len >= 2 &&
                      (body.data[0] & 0x0fU) == METHOD_DEFLATE &&
                      (body.data[0] * 256U + body.data[1]) % 31 == 0;

    return has_header ? CLI_CODING_GZIP : CLI_CODING_DEFLATE;
}

enum assay_err cli_unpack(const struct cli_exchange *exchange, uint64_t max,
                          cli_put_fn put, void *context)
{
    struct outlet outlet = {.put = put, .context = context, .left = max};
    struct assay_bytes body = assay_buffer_bytes(&exchange->body);
    struct assay_bytes coding =
        cli_http_field(assay_buffer_bytes(&exchange->head), "content-encoding");

    if (coding.len == 0 || body.len == 0 || cli_http_is(coding, "identity")) {
        return put_some(&outlet, body);
    }
    if (cli_http_is(coding, "gzip") || cli_http_is(coding, "x-gzip")) {
        return unpack(body, CLI_CODING_GZIP, &outlet);
    }
    if (cli_http_is(coding, "deflate")) {
        return unpack(body, deflate_coding(body), &outlet);
    }
    if (cli_http_is(coding, "br")) {
        return unpack(body, CLI_CODING_BROTLI, &outlet);
    }
    if (cli_http_is(coding, "zstd")) {
        return unpack(body, CLI_CODING_ZSTD, &outlet);
    }
    return ASSAY_E_VERSION;
}
