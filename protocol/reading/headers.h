/* SPDX-License-Identifier: Apache-2.0 */
/*
 * headers.h - media types, and the header fields of MIME (RECORDS 11.1, 11.6).
 * Results borrow from the arguments. Not installed.
 */
#ifndef ASSAY_PROTOCOL_READING_HEADERS_H
#define ASSAY_PROTOCOL_READING_HEADERS_H

#include "../bytes.h"

/* A message, or a part of one. */
struct assay_entity {
    struct assay_bytes header;
    struct assay_bytes body;
};

struct assay_entity assay_entity_split(struct assay_bytes bytes);

/* The trimmed value of the first field with a name in lower case; no bytes if
 * there is none. */
struct assay_bytes assay_header_field(struct assay_bytes header,
                                      const char *name);

/* A value without its parameters. */
struct assay_bytes assay_header_essence(struct assay_bytes value);

/* The first parameter with a name in lower case; no bytes if there is none. */
struct assay_bytes assay_header_parameter(struct assay_bytes value,
                                          const char *name);

#endif
