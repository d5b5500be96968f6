/* SPDX-License-Identifier: Apache-2.0 */
/*
 * image_copies.h - finds the saved copies of a picture. Failures are reported
 * here.
 */
#ifndef ASSAY_SEARCH_SIMILAR_IMAGE_COPIES_H
#define ASSAY_SEARCH_SIMILAR_IMAGE_COPIES_H

#include "cli/context.h"
#include "protocol/buffer.h"

struct search_copy {
    uint64_t lsn; /* Of its capture. */
    float likeness;
};

/* Adds a struct search_copy for each capture with the picture in a file, the
 * best first. Fingerprints are kept in the ledger's cache. Ctrl-C stops the
 * work. */
enum cli_exit search_copies_find(struct store_ledger *ledger,
                                 struct store_view *view,
                                 struct assay_bytes file,
                                 struct assay_buffer *copies);

#endif
