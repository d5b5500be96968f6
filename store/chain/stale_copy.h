/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stale_copy.h - a black-out copies a record as its signer's node knew it. If
 * another node took the original back meanwhile, the copy would undo that. Such
 * a copy is stale: rooms withhold it, and no chain counts it (RECORDS 12.8).
 * Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_STALE_COPY_H
#define ASSAY_STORE_CHAIN_STALE_COPY_H

#include "../view.h"

/* The bars of a black-out are made of this character. */
#define STORE_BAR "█"

/* What a black-out leaves behind the host of an address. A bar would be
 * percent-encoded. */
#define STORE_BARRED_PATH "/blacked-out"

/* Any record may be asked about. Errors are the view's and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_copy_is_stale(struct store_view *view,
                                   const struct assay_record *copy,
                                   bool *is_stale_out);

#endif
