/* SPDX-License-Identifier: Apache-2.0 */
/*
 * file_kind.h - where a saved file is from, and which posts it has.
 *
 * A local file stays in the desk, whatever it is, unless a member publishes it
 * whole. Of the pages that Assay has fetched, only a chat stays.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_FILE_KIND_H
#define ASSAY_WORKFLOW_CAPTURE_FILE_KIND_H

#include "formats/threads/thread.h"
#include "store/view.h"

/* False for posts and edited copies, and without a body. */
bool capture_file_is(const struct assay_record *record,
                     struct assay_capture *capture_out);

/* Whether it was taken from a web archive, which then gave its address, title
 * and time. Those of other local files are typed. */
bool capture_file_is_archived(const struct assay_capture *capture);

/* Whether a member has brought it: by itself, or in a web archive. */
static inline bool capture_file_is_local(const struct assay_capture *capture)
{
    return capture->tool.len == 0 || capture_file_is_archived(capture);
}

bool capture_file_is_picture(const struct assay_capture *capture);

/* False for recordings and pictures, which are not read. */
bool capture_file_may_have_posts(const struct assay_capture *capture);

/* The thread gets the posts of a service, as far as they could be read. warc
 * may be NULL. Clear the thread in any case. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err capture_file_read(struct store_ledger *ledger,
                                 const struct assay_capture *capture,
                                 const struct assay_capture *warc,
                                 struct fmt_thread *thread_out);

/* The same for a record. A post or an edited copy has no posts, whatever its
 * words look like; nor has a record without a body. */
ASSAY_MUST_CHECK
enum assay_err capture_file_open(struct store_ledger *ledger,
                                 struct store_view *view,
                                 const struct store_row *row,
                                 struct fmt_thread *thread_out);

#endif
