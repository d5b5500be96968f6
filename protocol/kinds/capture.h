/* SPDX-License-Identifier: Apache-2.0 */
/*
 * capture.h - bytes as they were at a time.
 *
 *   { 0: salt, ? 1: url, 2: media-type, 3: size, 4: sha256, ? 5: captured-at,
 *     ? 6: tool, ? 7: title, ? 8: author, ? 9: published, + 10: whole-title,
 *     + 11: derived, + 12: origin }
 *
 * The bytes travel apart; sha256sum on the file says what key 4 says.
 */
#ifndef ASSAY_PROTOCOL_KINDS_CAPTURE_H
#define ASSAY_PROTOCOL_KINDS_CAPTURE_H

#include "body.h"

/* How a copy was made from its original, if not by editing (RECORDS 12.6). */
enum assay_derived {
    ASSAY_DERIVED_NONE = 0,
    ASSAY_DERIVED_CONVERTED = 1,
    ASSAY_DERIVED_STILL = 2
};

/* What is known of a post beside its words (RECORDS 12.10). Zeros: nothing. */
struct assay_post_origin {
    struct assay_bytes served_by;  /* The host that the words came from. */
    struct assay_bytes first_seen; /* By the service. A date, as is the next. */
    struct assay_bytes edited_at;
    bool is_edited;
    bool is_translated;
    bool is_forwarded;
    uint64_t attachment_count; /* Pictures and files that were left out. */
};

struct assay_capture {
    struct assay_bytes url;
    struct assay_bytes media_type; /* RFC 6838, parameters allowed. */
    uint64_t size;                 /* Bytes. */
    uint8_t sha256[ASSAY_HASH_SIZE];
    bool has_captured_at;
    uint64_t captured_at_s;
    struct assay_bytes tool;
    struct assay_bytes title; /* Whole, whatever key it is under. */
    struct assay_bytes author;
    struct assay_bytes published; /* A date as text.h has it. */
    enum assay_derived derived;
    struct assay_post_origin origin;
};

/* "converted" or "still"; NULL for any other value. */
const char *assay_derived_name(enum assay_derived derived);

bool assay_post_origin_is_empty(const struct assay_post_origin *origin);
bool assay_post_origin_equal(const struct assay_post_origin *a,
                             const struct assay_post_origin *b);

/* A title of more than ASSAY_NAME_MAX bytes (and ASSAY_TITLE_MAX at most) is
 * written under key 10, and its beginning under key 7. */
ASSAY_MUST_CHECK
enum assay_err assay_capture_read(struct assay_bytes body,
                                  struct assay_capture *out,
                                  struct assay_fault *fault_out);
void assay_capture_write(const struct assay_capture *capture,
                         const uint8_t salt[ASSAY_SALT_SIZE],
                         struct assay_cbor_writer *writer);

/* Whether quotes can be looked for in such bytes: text/anything, JSON and
 * XML types. */
bool assay_capture_is_text(struct assay_bytes media_type);

/* Whether the type is of video or sound, which may have ASSAY_MEDIA_MAX bytes.
 */
bool assay_capture_is_media(struct assay_bytes media_type);

#endif
