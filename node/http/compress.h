/* SPDX-License-Identifier: Apache-2.0 */
/*
 * compress.h - compresses answers with zlib and libzstd.
 */
#ifndef ASSAY_NODE_HTTP_COMPRESS_H
#define ASSAY_NODE_HTTP_COMPRESS_H

#include "headers.h"
#include "protocol/buffer.h"

struct node_compressors; /* Opaque; for any number of threads. */

/* Loads the libraries. NULL: no memory. */
struct node_compressors *node_compressors_new(void);
void node_compressors_free(struct node_compressors *compressors);

/* Replaces the body. False, and the body stays, if it would not shrink, or if
 * memory or the library is missing. */
bool node_compress(struct node_compressors *compressors,
                   enum node_coding coding, struct assay_buffer *body);

#endif
