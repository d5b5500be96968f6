/* SPDX-License-Identifier: Apache-2.0 */
/*
 * view_memo.h - what a view has found out about an id, until the view ends. It
 * must not depend on bodies, since masked views share it. Not installed.
 */
#ifndef ASSAY_STORE_VIEW_MEMO_H
#define ASSAY_STORE_VIEW_MEMO_H

#include "protocol/buffer.h"
#include "view.h"

/* Adds what was put for an id to out, and notes the id as an input. False if
 * nothing was put. */
bool store_view_memo_get(struct store_view *view, const struct assay_id *id,
                         struct assay_buffer *out);

/* Keeps a copy, for an id that has nothing yet. It does nothing in a batch, or
 * without memory. */
void store_view_memo_put(struct store_view *view, const struct assay_id *id,
                         struct assay_bytes value);

void store_view_memo_clear(struct store_view *view);

#endif
