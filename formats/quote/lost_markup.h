/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lost_markup.h - what a text lacks of the same text with its markup. Up to
 * version 0.5.0, the copy of a post had no strokes and no raised digits.
 */
#ifndef ASSAY_FORMATS_QUOTE_LOST_MARKUP_H
#define ASSAY_FORMATS_QUOTE_LOST_MARKUP_H

#include "protocol/buffer.h"

/* Whether marked is the same text as plain, apart from strokes and raised or
 * lowered digits. Then runs has a struct assay_run for each such part of plain.
 */
bool fmt_lost_markup_find(struct assay_bytes plain, struct assay_bytes marked,
                          struct assay_buffer *runs);

#endif
