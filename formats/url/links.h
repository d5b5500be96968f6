/* SPDX-License-Identifier: Apache-2.0 */
/*
 * links.h - web addresses within a text, as links that readers can follow.
 */
#ifndef ASSAY_FORMATS_URL_LINKS_H
#define ASSAY_FORMATS_URL_LINKS_H

#include "protocol/buffer.h"

/* Finds the next address from *at on, and moves *at to its end. The punctuation
 * of the sentence around it is no part of it. */
bool fmt_link_next(struct assay_bytes text, size_t *at,
                   struct assay_bytes *address_out);

/* Adds an address, percent-encoded as CommonMark's renderers do it. False if
 * that is no http or https address of a record's form. */
bool fmt_link_encode(struct assay_bytes address, struct assay_buffer *url);
size_t fmt_link_encoded_len(struct assay_bytes address);

#endif
