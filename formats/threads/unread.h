/* SPDX-License-Identifier: Apache-2.0 */
/*
 * unread.h - finds files that no reader of chats looks into.
 */
#ifndef ASSAY_FORMATS_THREADS_UNREAD_H
#define ASSAY_FORMATS_THREADS_UNREAD_H

#include "protocol/bytes.h"
#include "protocol/err.h"

/* Whether a file begins like an archive other than ZIP. */
bool fmt_is_packed(struct assay_bytes bytes);

/* Whether it is a page of WhatsApp Web, X's direct messages, a backup of SMS,
 * or Signal's messages as sigtop exports them. No reader gives their posts. */
bool fmt_is_unread_chat(struct assay_bytes bytes);

/* Unpacks all of a ZIP file, and says whether it holds an archive, a PDF, a
 * mail or such a chat; also after an error, as far as it got. The errors of
 * unzip.h. */
ASSAY_MUST_CHECK enum assay_err fmt_zip_look(struct assay_bytes zip,
                                             bool *has_closed_out);

#endif
