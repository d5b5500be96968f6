/* SPDX-License-Identifier: Apache-2.0 */
/*
 * saved_thread.h - the posts of a saved page or file.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_SAVED_THREAD_H
#define ASSAY_WORKFLOW_CAPTURE_SAVED_THREAD_H

#include "formats/threads/thread.h"
#include "protocol/kinds/capture.h"
#include "store/view.h"

/* Reads a capture with the service's answers that were saved beside it. Of a
 * PDF it takes the text. Clear the thread in any case. ASSAY_E_NOT_FOUND if the
 * record or its file is not here; else as fmt_thread_read. */
ASSAY_MUST_CHECK
enum assay_err capture_thread_open(struct store_ledger *ledger,
                                   struct store_view *view,
                                   const struct assay_id *id,
                                   struct fmt_thread *thread_out);

/* Only the posts of a service: for any other file the thread has no service.
 * warc may be NULL. Clear the thread in any case. The errors of
 * store_captures_read and fmt_thread_read; file_kind.h says what they mean. */
ASSAY_MUST_CHECK
enum assay_err capture_posts_read(struct store_ledger *ledger,
                                  const struct assay_capture *capture,
                                  const struct assay_capture *warc,
                                  struct fmt_thread *thread_out);

/* Reads the text of a PDF that is not saved, as fmt_thread_read would. */
ASSAY_MUST_CHECK
enum assay_err capture_thread_of_pdf(const struct fmt_thread_file *file,
                                     struct fmt_thread *thread_out);

/* The service's answers beside a page: only whoever saved it can add posts.
 * Returns part, or NULL. */
const struct assay_capture *capture_thread_answers(struct store_view *view,
                                                   const struct store_row *page,
                                                   struct assay_capture *part);

#endif
