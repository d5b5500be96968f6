/* SPDX-License-Identifier: Apache-2.0 */
/*
 * copy_markup.h - the markup that the copy of a post lacks, by the thread as it
 * is read today.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_COPY_MARKUP_H
#define ASSAY_WORKFLOW_CAPTURE_COPY_MARKUP_H

#include "formats/threads/thread.h"
#include "protocol/buffer.h"

/* Sets the runs of formats/quote/lost_markup.h for the text of a post or of an
 * excerpt. author may be empty. There are none if a post has the text as it is,
 * or if no post has it. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err capture_copy_markup(const struct fmt_thread *thread,
                                   struct assay_bytes author,
                                   struct assay_bytes text,
                                   struct assay_buffer *runs);

#endif
