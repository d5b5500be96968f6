/* SPDX-License-Identifier: Apache-2.0 */
/*
 * difference.h - whether a source shows a signed quote differently. Signed
 * words never change, so chains, pages, searches and the inbox ask here.
 *
 * - A saved page or PDF is judged by quotable.h.
 * - The copy of a post, or of an excerpt, is plain text, so it is judged by the
 *   file that it is from. That file counts only if the view has its record's
 *   body, so nothing of a private original reaches a public page.
 *
 * Answers are cached, so a file is read once for each quote or copy.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_DIFFERENCE_H
#define ASSAY_WORKFLOW_CAPTURE_DIFFERENCE_H

#include "store/presented/markup.h"

/* An error means that the source can't be read now. */
ASSAY_MUST_CHECK
enum assay_err
capture_difference_find(struct store_quote_search *search,
                        const struct assay_place *place,
                        struct store_quote_difference *difference);

/* The markup that a capture has lost, for store_page_add_markup; none if its
 * original can't be read now. The caller clears what is not empty. */
struct assay_buffer capture_difference_runs(struct store_view *view,
                                            const struct assay_id *capture);

/* Lets the store ask for it. Call it once, before any thread begins. */
void capture_difference_attach(void);

#endif
