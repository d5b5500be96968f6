/* SPDX-License-Identifier: Apache-2.0 */
/*
 * older_texts.h - finds phrases in a file's text as versions up to 0.5.0 read
 * it. Both functions add where these words are in today's text to an array of
 * ranges, in no order. Failures are those of that array.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_OLDER_TEXTS_H
#define ASSAY_WORKFLOW_BLACKOUT_OLDER_TEXTS_H

#include "store/captures/page.h"

void blackout_find_without_markup(const struct assay_buffer *phrases,
                                  const struct store_page *page,
                                  struct assay_buffer *ranges);

/* drawn is the text of a PDF whose cells are not sorted. */
void blackout_find_as_drawn(const struct assay_buffer *phrases,
                            struct assay_bytes drawn, struct assay_bytes text,
                            struct assay_buffer *ranges);

#endif
