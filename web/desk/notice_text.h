/* SPDX-License-Identifier: Apache-2.0 */
/*
 * notice_text.h - the words of a notice, from the desk app's messages. They are
 * actions, kinds, counts and links. Of all that people have written, only the
 * desk's name is read.
 */
#ifndef ASSAY_WEB_DESK_NOTICE_TEXT_H
#define ASSAY_WEB_DESK_NOTICE_TEXT_H

#include "present/inbox/inbox.h"
#include "workflow/notices/channels.h"

/* What is new in an inbox, for each action and kind. */
struct web_notice_summary {
    size_t total;
    size_t counts[PRESENT_ACTION_COUNT][PRESENT_INBOX_KIND_COUNT];
    const struct present_inbox_item
        *examples[PRESENT_ACTION_COUNT][PRESENT_INBOX_KIND_COUNT];
};

/* Fills a text of zeros: with the channel's code or test if it wants one, else
 * with the summary. The caller clears the body. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err web_notice_write(const struct present_desk *desk,
                                const struct notice_channel *channel,
                                const struct web_notice_summary *summary,
                                struct notice_text *text);

#endif
