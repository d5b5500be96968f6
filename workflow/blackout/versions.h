/* SPDX-License-Identifier: Apache-2.0 */
/*
 * versions.h - what a verdict would lose with its versions before moves and
 * minor edits.
 *
 * The note of a correction stands in the first of them. If that is erased,
 * today's verdict gets a copy with the note. And a move is known only by the
 * words of both its versions, or by its own black-out. So it goes with the
 * version before it, provided that today's verdict keeps its words.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_VERSIONS_H
#define ASSAY_WORKFLOW_BLACKOUT_VERSIONS_H

#include "parts.h"

/* Whether a verdict is to be erased for either reason. Sets its note_from. The
 * parts before it must have been decided. */
bool blackout_goes_with_earlier(struct blackout *blackout,
                                struct store_view *view,
                                struct blackout_part *verdict);

#endif
