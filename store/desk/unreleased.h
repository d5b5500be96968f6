/* SPDX-License-Identifier: Apache-2.0 */
/*
 * unreleased.h - the records that were written to wait and that nothing has
 * released. A file in the cache remembers them, so the work grows with what is
 * new, and not with a desk's history. Not installed.
 */
#ifndef ASSAY_STORE_DESK_UNRELEASED_H
#define ASSAY_STORE_DESK_UNRELEASED_H

#include "../view.h"
#include "protocol/buffer.h"

/* The original of an edited copy waits for nothing: it stays in the desk. */
bool store_has_edited_copy(struct store_view *view, const struct assay_id *id);

/* Fills an empty array with their LSNs, in order, without such originals. It
 * may have some that were released. The caller clears it. Errors are the view's
 * and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_unreleased_list(struct store_view *view,
                                     struct assay_buffer *lsns);

#endif
