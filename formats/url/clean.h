/* SPDX-License-Identifier: Apache-2.0 */
/*
 * clean.h - makes web addresses fit for a record. A user name and password are
 * always left out, and so is the sender (senders.h), except by fmt_url_encode.
 * tests/vectors/urls.json has the examples, also for the desk app's
 * core/address.js.
 */
#ifndef ASSAY_FORMATS_URL_CLEAN_H
#define ASSAY_FORMATS_URL_CLEAN_H

#include "../text/remark.h"
#include "protocol/buffer.h"
#include "protocol/limits.h"

/* For an address as people copy it. Anything else that is valid stays the same
 * to the byte. Uses text up. remark says why it returns false, or what was left
 * out. */
bool fmt_url_clean(char *text, char url_out[ASSAY_URL_MAX + 1],
                   struct fmt_remark *remark);

/* For an address or link from a server or a web archive. Replaces url_out; a
 * zero follows its bytes. ASSAY_E_LIMIT beyond ASSAY_URL_MAX, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK enum assay_err fmt_url_encode(struct assay_bytes text,
                                               bool keeps_fragment,
                                               struct assay_buffer *url_out);

/* Adds a byte as "%XX". */
void fmt_url_escape_byte(uint8_t byte, struct assay_buffer *out);

/* Adds a text, and escapes all but ASCII letters, digits and the kept signs. */
void fmt_url_escape(struct assay_bytes text, const char *kept,
                    struct assay_buffer *out);

bool fmt_url_has_user(struct assay_bytes text);

/* A user or a sender. */
bool fmt_url_has_private(struct assay_bytes text);

/* For an address that a new record takes from an older one. Returns url, or
 * else what it has written to copy. */
struct assay_bytes fmt_url_without_private(struct assay_bytes url,
                                           char copy[ASSAY_URL_MAX + 1]);

#endif
