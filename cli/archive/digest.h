/* SPDX-License-Identifier: Apache-2.0 */
/*
 * digest.h - the digests in web archives: "sha1:" or the like, and a value in
 * base 16, 32 or 64.
 */
#ifndef ASSAY_CLI_ARCHIVE_DIGEST_H
#define ASSAY_CLI_ARCHIVE_DIGEST_H

#include "span.h"

#define CLI_DIGEST_MAX 64

struct nettle_hash;

struct cli_digest {
    const struct nettle_hash *algorithm;
    uint8_t value[CLI_DIGEST_MAX]; /* Zeros follow a shorter one. */
};

/* False if the text names no known algorithm. A malformed value is read as one
 * that matches nothing. */
bool cli_digest_read(struct assay_bytes text, struct cli_digest *digest_out);

bool cli_digest_matches(const struct cli_digest *digest,
                        struct assay_bytes bytes);

/* ASSAY_E_BODY if the bytes don't match, and the errors of cli_span_pour. */
ASSAY_MUST_CHECK
enum assay_err cli_digest_check(const struct cli_digest *digest,
                                struct cli_span span);

#endif
