/* SPDX-License-Identifier: Apache-2.0 */
/*
 * image_copies.h - finds the saved copies of a picture.
 */
#ifndef ASSAY_SEARCH_SIMILAR_IMAGE_COPIES_H
#define ASSAY_SEARCH_SIMILAR_IMAGE_COPIES_H

#include "protocol/buffer.h"
#include "store/view.h"
#include "store/watch.h"

struct search_copy {
    uint64_t lsn; /* Of its capture. */
    float likeness;
};

/* Begin with zeros. */
struct search_copies {
    struct assay_buffer
        list;            /* Of search_copy, best first. The caller clears it. */
    size_t unread_count; /* Saved pictures that could not be compared. */
    const char *missing; /* What one of them needs, as a phrase; or NULL. */
    size_t other_text_count; /* With the same frame or template only. */
    bool lacks_detail;       /* Only the very same file can be found. */
};

/* Compares the picture in a file with each saved one. Fingerprints are kept in
 * the ledger's cache. The errors of fmt_image_fingerprint and of the view. */
ASSAY_MUST_CHECK enum assay_err
search_copies_find(struct store_ledger *ledger, struct store_view *view,
                   struct assay_bytes file, const struct store_watch *watch,
                   struct search_copies *copies);

#endif
