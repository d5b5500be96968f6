/* SPDX-License-Identifier: Apache-2.0 */
/*
 * senders.h - an address keeps only what names the page, since any other
 * parameter may identify its sender: the person who has shared it.
 *
 * The address of a post keeps the parameters that its service's row lists. Any
 * other loses only those that are known to name a sender. An address that is
 * encoded inside another is judged by itself. web/assets/desk/core/senders.js
 * has the same rules, and tests/vectors/urls.json the examples for both.
 */
#ifndef ASSAY_STORE_URL_SENDERS_H
#define ASSAY_STORE_URL_SENDERS_H

#include "protocol/buffer.h"
#include "protocol/limits.h"

/* Follows the name of whatever had the address, as a remark does. */
#define STORE_SENDER_LEFT_OUT                                                  \
    "has a part that identifies the person who shared the link, which was "    \
    "left out."

/* Returns url, or else what it has written to copy, where a zero follows.
 *
 * codes is NULL, unless the address is one that is visited. It then gets a line
 * for each code that is left out, and short values stay: a site may redirect to
 * set such a flag. */
struct assay_bytes store_sender_drop(struct assay_bytes url,
                                     char copy[ASSAY_URL_MAX + 1],
                                     struct assay_buffer *codes);

/* The same for all addresses in a text, in place. */
void store_sender_drop_in_text(char *text);

/* Whether a parameter is known to name a sender. */
bool store_sender_is_in_url(struct assay_bytes url);

/* The first value of such a parameter in any bytes, if there is one. With
 * is_wary, also one that only looks like a code, in the address of a post. */
struct assay_bytes store_sender_find_code(struct assay_bytes text,
                                          bool is_wary);

/* The next word of a text that may be a link, from *pos on, without the marks
 * of its sentence; none at the end. It may lack a scheme. */
struct assay_bytes store_url_next_in_text(struct assay_bytes text, size_t *pos);

#endif
