/* SPDX-License-Identifier: Apache-2.0 */
/*
 * mirrored.h - whether a ledger is a mirror, and what it knows of the ledger
 * that it copies, such as its teams. Errors are the view's. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_MIRRORED_H
#define ASSAY_STORE_TEAMS_MIRRORED_H

#include "../view.h"
#include "restored.h"

/* The numbers are those of docs/engineers/store.md. */
enum store_mirror_role {
    STORE_NO_MIRROR = 0,
    STORE_MIRROR = 2,
    STORE_MIRROR_STALE = 3 /* It must start over. */
};

enum store_mirror_role store_mirrored_role(struct store_view *view);

/* These write in a batch's view. teams has ids, side by side. */
ASSAY_MUST_CHECK
enum assay_err store_mirrored_set_role(struct store_view *view,
                                       enum store_mirror_role role);
ASSAY_MUST_CHECK
enum assay_err store_mirrored_set_teams(struct store_view *view,
                                        struct assay_bytes teams);

/* The numbers from which the cursors of the API's changes are made. */
struct store_cursor_base {
    uint64_t erasures; /* How often their list has changed. */
    struct store_restored_shift shift;
};

/* A mirror gives its first node's, and any other ledger its own. */
ASSAY_MUST_CHECK
enum assay_err store_mirrored_base(struct store_view *view,
                                   struct store_cursor_base *base_out);

/* Writes in a batch's view. */
ASSAY_MUST_CHECK
enum assay_err store_mirrored_set_base(struct store_view *view,
                                       const struct store_cursor_base *base);

/* The key of the entry that says: a draft with these bytes is hidden at the
 * first node. The mirror lacks its body, and must still hide its twins. */
#define STORE_MIRRORED_KEY_SIZE (1 + ASSAY_HASH_SIZE)
void store_mirrored_page_key(const uint8_t sha256[ASSAY_HASH_SIZE],
                             uint8_t key_out[STORE_MIRRORED_KEY_SIZE]);
bool store_mirrored_is_page_key(struct assay_bytes key);

/* ASSAY_OK if there is that entry, else ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_mirrored_hides_page(struct store_view *view,
                                         const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Moves to the team with the next id; begin with zeros. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_mirrored_next(struct store_view *view,
                                   struct assay_id *team);

#endif
