/* SPDX-License-Identifier: Apache-2.0 */
#include "digest.h"

#include "protocol/reading/ascii.h"
#include "system/files.h"

#include <nettle/md5.h>
#include <nettle/nettle-meta.h>
#include <nettle/sha1.h>
#include <nettle/sha2.h>

static const struct {
    const char *label;
    const struct nettle_hash *algorithm;
} algorithms[] = {
    {"md5:", &nettle_md5},       {"sha1:", &nettle_sha1},
    {"sha-1:", &nettle_sha1},    {"sha224:", &nettle_sha224},
    {"sha256:", &nettle_sha256}, {"sha-256:", &nettle_sha256},
    {"sha512:", &nettle_sha512}, {"sha-512:", &nettle_sha512},
};

struct hasher {
    const struct nettle_hash *algorithm;
    union {
        struct md5_ctx md5;
        struct sha1_ctx sha1;
        struct sha256_ctx sha256;
        struct sha512_ctx sha512;
    } state;
};

/* The value of a digit of 4, 5 or 6 bits (RFC 4648); -1 for other bytes. */
static int digit_value(int byte, unsigned bits)
{
    static const char base32[] = "abcdefghijklmnopqrstuvwxyz234567";
    static const char base64[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

    if (bits == 4) {
        return assay_ascii_hex(byte);
    }
    if (bits == 6 && (byte == '-' || byte == '_')) {
        return byte == '-' ? 62 : 63;
    }
    const char *digits = bits == 5 ? base32 : base64;
    const char *at = memchr(digits, bits == 5 ? assay_ascii_lower(byte) : byte,
                            (size_t)1 << bits);
    return at == NULL ? -1 : (int)(at - digits);
}

static void decode(struct assay_bytes text, unsigned bits,
                   uint8_t out[FMT_DIGEST_MAX])
{
    unsigned held = 0;
    unsigned held_bits = 0;
    size_t len = 0;

    for (size_t pos = 0; pos < text.len; pos++) {
        int value = digit_value(text.data[pos], bits);

        if (value < 0) {
            memset(out, 0, FMT_DIGEST_MAX);
            return;
        }
        held = (held & 0xffU) << bits | (unsigned)value;
        held_bits += bits;
        if (held_bits >= 8) {
            held_bits -= 8;
            out[len++] = (uint8_t)(held >> held_bits);
        }
    }
}

/* The length of the value tells its base. */
static void read_value(struct assay_bytes text, struct fmt_digest *digest)
{
    while (text.len > 0 && text.data[text.len - 1] == '=') {
        text.len--;
    }
    for (unsigned bits = 4; bits <= 6; bits++) {
        if (text.len ==
            (digest->algorithm->digest_size * 8 + bits - 1) / bits) {
            decode(text, bits, digest->value);
        }
    }
}

static enum assay_err add(void *context, struct assay_bytes bytes)
{
    struct hasher *hasher = context;

    if (bytes.len > 0) {
        hasher->algorithm->update(&hasher->state, bytes.len, bytes.data);
    }
    return ASSAY_OK;
}

static bool ends_as(struct hasher *hasher, const struct fmt_digest *digest)
{
    uint8_t value[FMT_DIGEST_MAX] = {0};

    hasher->algorithm->digest(&hasher->state, hasher->algorithm->digest_size,
                              value);
    return memcmp(value, digest->value, sizeof(value)) == 0;
}

bool fmt_digest_read(struct assay_bytes text, struct fmt_digest *digest_out)
{
    for (size_t i = 0;
         text.len > 0 && i < sizeof(algorithms) / sizeof(algorithms[0]); i++) {
        if (assay_ascii_has(text, 0, algorithms[i].label)) {
            *digest_out =
                (struct fmt_digest){.algorithm = algorithms[i].algorithm};
            read_value(
                assay_ascii_slice(text, strlen(algorithms[i].label), text.len),
                digest_out);
            return true;
        }
    }
    return false;
}

bool fmt_digest_matches(const struct fmt_digest *digest,
                        struct assay_bytes bytes)
{
    struct hasher hasher = {.algorithm = digest->algorithm};

    hasher.algorithm->init(&hasher.state);
    (void)add(&hasher, bytes);
    return ends_as(&hasher, digest);
}

enum assay_err fmt_digest_check(const struct fmt_digest *digest,
                                struct fmt_span span)
{
    struct hasher hasher = {.algorithm = digest->algorithm};

    hasher.algorithm->init(&hasher.state);
    enum assay_err err = fmt_span_pour(span, add, &hasher);
    return err != ASSAY_OK || ends_as(&hasher, digest) ? err : ASSAY_E_BODY;
}

static enum assay_err add_to_md5(void *state, struct assay_bytes piece)
{
    if (piece.len > 0) {
        md5_update(state, piece.len, piece.data);
    }
    return ASSAY_OK;
}

enum assay_err fmt_digest_md5(fmt_digest_pour_fn pour, void *source,
                              uint8_t md5_out[FMT_MD5_SIZE])
{
    struct md5_ctx state;

    md5_init(&state);
    const enum assay_err err = pour(source, add_to_md5, &state);

    md5_digest(&state, FMT_MD5_SIZE, md5_out);
    return err;
}
