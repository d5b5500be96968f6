/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stale_copy.h - a black-out copies a record as its signer's node knew it. If
 * another node took the original back meanwhile, the copy would undo that. Such
 * a copy is stale, and rooms withhold it (RECORDS 12.8). Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_STALE_COPY_H
#define ASSAY_STORE_PUBLIC_STALE_COPY_H

#include "visibility.h"

/* original is the copy's own, or an earlier one. Failures are noted in the
 * visibility. */
bool store_copy_is_stale(struct store_visibility *visibility,
                         const struct assay_id *copy,
                         const struct assay_record *original);

#endif
