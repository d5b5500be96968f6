/* SPDX-License-Identifier: Apache-2.0 */
/*
 * headers.h - reads the headers with which a client chooses among the forms of
 * an answer (RFC 9110). Each function takes NULL for a missing header.
 */
#ifndef ASSAY_NODE_HTTP_HEADERS_H
#define ASSAY_NODE_HTTP_HEADERS_H

#include "protocol/bytes.h"

enum node_coding { NODE_IDENTITY, NODE_GZIP, NODE_ZSTD };

/* The best coding that Accept-Encoding allows. */
enum node_coding node_headers_coding(const char *accepted);

/* Whether If-None-Match names a tag. */
bool node_headers_have_tag(const char *tags, struct assay_bytes tag);

struct node_range {
    uint64_t first;
    uint64_t len;
};

/* Narrows the whole of a body to a Range, and returns the status: 206, 416, or
 * 200 if the header is malformed or has several ranges. */
unsigned node_headers_range(const char *range, struct node_range *part);

#endif
