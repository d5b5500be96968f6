/* SPDX-License-Identifier: Apache-2.0 */
/*
 * blob_view.h - captured bytes as they are shown to peers
 * (protocol/session/blobview.h): read from their files, part by part.
 *
 * They are not hashed again, for whoever gets them does that.
 */
#ifndef ASSAY_STORE_PEERS_BLOB_VIEW_H
#define ASSAY_STORE_PEERS_BLOB_VIEW_H

#include "../desk/gate.h"
#include "../ledger.h"
#include "protocol/session/blobview.h"

/* The pages of a ledger that one peer may have. */
struct store_shown_pages {
    struct store_ledger *ledger;
    struct store_audience audience;
};

/* What sessions are given. It borrows pages, whose audience may change. */
struct assay_blob_view store_blob_view_shown(struct store_shown_pages *pages);

/* All pages, also those that are not published. It lends the ledger, and is of
 * any thread. */
struct assay_blob_view store_blob_view(struct store_ledger *ledger);

#endif
