/* SPDX-License-Identifier: Apache-2.0 */
/*
 * same_bytes.h - the captures that a desk already has of a file. They serve
 * again, so that a thread that is brought twice stays one thread.
 */
#ifndef ASSAY_PRESENT_DESK_SAME_BYTES_H
#define ASSAY_PRESENT_DESK_SAME_BYTES_H

#include "desk.h"
#include "store/acts/begin.h"

/* Whether a checker has kept the capture's check apart from the others. */
bool present_same_bytes_is_apart(struct store_view *view,
                                 const struct assay_id *capture);

/* Moves to the desk's next capture with this hash that a claim quotes, directly
 * or through a copy, the oldest first. Begin with a zeroed row. Those that are
 * hidden, taken down or kept apart are left out. ASSAY_E_NOT_FOUND at the end.
 */
ASSAY_MUST_CHECK
enum assay_err present_same_bytes_next(const struct present_desk *desk,
                                       const uint8_t *sha256,
                                       struct store_row *row);

/* Signs the note that keeps a capture from serving again. */
void present_same_bytes_keep_apart(struct store_act *act,
                                   const struct assay_id *capture);

#endif
