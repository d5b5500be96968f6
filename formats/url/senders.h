/* SPDX-License-Identifier: Apache-2.0 */
/*
 * senders.h - the parameters by which a link identifies its sender: the person
 * who has shared it. They also count in an address that is encoded inside
 * another. tests/vectors/urls.json has the examples, also for the desk app's
 * core/address.js and for pages/address.js.
 */
#ifndef ASSAY_FORMATS_URL_SENDERS_H
#define ASSAY_FORMATS_URL_SENDERS_H

#include "protocol/buffer.h"
#include "protocol/limits.h"

/* Follows the name of whatever had the address, as a remark does. */
#define FMT_SENDER_LEFT_OUT                                                    \
    "has a part that identifies the person who shared the link, which was "    \
    "left out."

/* Returns url, or else what it has written to copy, where a zero follows.
 * values gets a line for each value that is left out; it may be NULL. */
struct assay_bytes fmt_sender_drop(struct assay_bytes url,
                                   char copy[ASSAY_URL_MAX + 1],
                                   struct assay_buffer *values);

bool fmt_sender_is_in_url(struct assay_bytes url);

/* The next word of a text that may be a link, from *pos on, without the marks
 * of its sentence; none at the end. It may lack a scheme. */
struct assay_bytes fmt_url_next_in_text(struct assay_bytes text, size_t *pos);

struct fmt_sender_cursor {
    size_t pos;
    unsigned found;
};

/* The next code of a sender in any bytes; none at the end. Begin with zeros. */
struct assay_bytes fmt_sender_next_code(struct assay_bytes text,
                                        struct fmt_sender_cursor *cursor);
bool fmt_sender_is_in_text(struct assay_bytes text);

#endif
