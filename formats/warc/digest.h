/* SPDX-License-Identifier: Apache-2.0 */
/*
 * digest.h - the digests in web archives: "sha1:" or the like, and a value in
 * base 16, 32 or 64.
 */
#ifndef ASSAY_FORMATS_WARC_DIGEST_H
#define ASSAY_FORMATS_WARC_DIGEST_H

#include "file_span.h"
#include "system/files.h"

#define FMT_DIGEST_MAX 64

struct nettle_hash;

struct fmt_digest {
    const struct nettle_hash *algorithm;
    uint8_t value[FMT_DIGEST_MAX]; /* Zeros follow a shorter one. */
};

/* False if the text names no known algorithm. A malformed value is read as one
 * that matches nothing. */
bool fmt_digest_read(struct assay_bytes text, struct fmt_digest *digest_out);

bool fmt_digest_matches(const struct fmt_digest *digest,
                        struct assay_bytes bytes);

/* ASSAY_E_BODY if the bytes don't match, and the errors of fmt_span_pour. */
ASSAY_MUST_CHECK
enum assay_err fmt_digest_check(const struct fmt_digest *digest,
                                struct fmt_span span);

#define FMT_MD5_SIZE 16

/* Gives all bytes of a source to take. */
typedef enum assay_err (*fmt_digest_pour_fn)(void *source, system_piece_fn take,
                                             void *context);

/* S3 wants it. The errors are those of pour. */
ASSAY_MUST_CHECK
enum assay_err fmt_digest_md5(fmt_digest_pour_fn pour, void *source,
                              uint8_t md5_out[FMT_MD5_SIZE]);

#endif
