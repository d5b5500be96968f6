/* SPDX-License-Identifier: Apache-2.0 */
/*
 * file_kind.h - what a saved file is, and so whether it may leave the desk.
 *
 * A file is ordinary only if it was read to its end and no chat was found.
 * Every failure on the way makes it unread, and an unread file stays in the
 * desk as a chat does. This doubt is only for local files: whatever Assay has
 * fetched or taken from a web archive is ordinary, unless it is a chat.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_FILE_KIND_H
#define ASSAY_WORKFLOW_CAPTURE_FILE_KIND_H

#include "formats/threads/thread.h"
#include "store/view.h"

enum capture_file_kind {
    CAPTURE_ORDINARY,
    CAPTURE_SAVED_PAGE, /* From a browser, where somebody may be logged in. */
    CAPTURE_CHAT,
    CAPTURE_UNREAD,
    CAPTURE_KEPT /* The caller has found it among the private originals. */
};

struct capture_file {
    enum capture_file_kind kind;
    bool is_local;
    char cause[160]; /* Why it is unread, such as "the PDF is damaged". */
};

static inline bool capture_file_stays(const struct capture_file *file)
{
    return file->kind == CAPTURE_CHAT || file->kind == CAPTURE_UNREAD ||
           file->kind == CAPTURE_KEPT;
}

/* False for posts and edited copies, and without a body. */
bool capture_file_is(const struct assay_record *record,
                     struct assay_capture *capture_out);

/* False for recordings and pictures, which are not read. */
bool capture_file_may_be_chat(struct assay_bytes media_type);

/* The thread gets the posts of a service, as far as they could be read. warc
 * may be NULL. Clear the thread in any case. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err capture_file_read(struct store_ledger *ledger,
                                 const struct assay_capture *capture,
                                 const struct assay_capture *warc,
                                 struct capture_file *file_out,
                                 struct fmt_thread *thread_out);

/* The same for a record. A post or an edited copy is ordinary and not local,
 * whatever its words look like; so is a record without a body. */
ASSAY_MUST_CHECK
enum assay_err capture_file_open(struct store_ledger *ledger,
                                 struct store_view *view,
                                 const struct store_row *row,
                                 struct capture_file *file_out,
                                 struct fmt_thread *thread_out);

/* Whether a picture on this node has its owner's name in its metadata. */
bool capture_file_has_owner(struct store_ledger *ledger,
                            const struct assay_capture *capture);

#endif
