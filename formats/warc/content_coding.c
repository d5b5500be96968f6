/* SPDX-License-Identifier: Apache-2.0 */
#include "content_coding.h"

#include "decompress.h"

#include "protocol/reading/ascii.h"

/* Deflate's number in the header of zlib. */
#define METHOD_DEFLATE 8

/* Where unpacked bytes go, and how many more may. */
struct outlet {
    fmt_put_fn put;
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

static enum assay_err unpack(struct assay_bytes body, enum fmt_coding coding,
                             struct outlet *outlet)
{
    struct fmt_decoder *decoder = NULL;
    enum assay_err err = fmt_decoder_new(coding, &decoder);

    while (err == ASSAY_OK) {
        err = fmt_decoder_run(decoder, &body, put_some, outlet);
        /* Another member may follow: RFC 1952 section 2.2. Anything else behind
         * the end is passed over, as browsers do. */
        if (coding != FMT_CODING_GZIP ||
            !assay_ascii_has(body, 0, "\x1f\x8b")) {
            break;
        }
        fmt_decoder_reset(decoder);
    }
    fmt_decoder_free(decoder);
    return err;
}

/* Some servers send "deflate" without the header of zlib (RFC 1950). */
static enum fmt_coding deflate_coding(struct assay_bytes body)
{
    bool has_header = body.len >= 2 &&
                      (body.data[0] & 0x0fU) == METHOD_DEFLATE &&
                      (body.data[0] * 256U + body.data[1]) % 31 == 0;

    return has_header ? FMT_CODING_GZIP : FMT_CODING_DEFLATE;
}

/* Browsers pass over a word that names no coding, such as "none" or "utf-8". */
static bool is_packing(struct assay_bytes coding)
{
    static const char *const names[] = {"compress", "gzip", "deflate",
                                        "br",       "zstd", "dcb",
                                        "dcz",      "exi",  "aes128gcm"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (assay_ascii_contains(coding, names[i])) {
            return true;
        }
    }
    return false;
}

enum assay_err fmt_unpack(const struct fmt_exchange *exchange, uint64_t max,
                          fmt_put_fn put, void *context)
{
    struct outlet outlet = {.put = put, .context = context, .left = max};
    struct assay_bytes body = assay_buffer_bytes(&exchange->body);
    struct assay_bytes coding =
        fmt_http_field(assay_buffer_bytes(&exchange->head), "content-encoding");

    if (coding.len == 0 || body.len == 0 || fmt_http_is(coding, "identity")) {
        return put_some(&outlet, body);
    }
    if (fmt_http_is(coding, "gzip") || fmt_http_is(coding, "x-gzip")) {
        return unpack(body, FMT_CODING_GZIP, &outlet);
    }
    if (fmt_http_is(coding, "deflate")) {
        return unpack(body, deflate_coding(body), &outlet);
    }
    if (fmt_http_is(coding, "br")) {
        return unpack(body, FMT_CODING_BROTLI, &outlet);
    }
    if (fmt_http_is(coding, "zstd")) {
        return unpack(body, FMT_CODING_ZSTD, &outlet);
    }
    return is_packing(coding) ? ASSAY_E_VERSION : put_some(&outlet, body);
}
