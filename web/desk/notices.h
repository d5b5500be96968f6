/* SPDX-License-Identifier: Apache-2.0 */
/*
 * notices.h - decides which notices are due.
 *
 * There is no queue. A channel remembers the keys of the items that it has
 * delivered, and its next notice is the inbox without those. So a failure or a
 * restart loses nothing, notices are bundled by themselves, and work that was
 * done meanwhile is never announced. A crash between sending and web_notice_end
 * repeats a notice.
 *
 * The time of the retry is saved before a notice is handed out. Otherwise a
 * full disk would have it sent again and again.
 */
#ifndef ASSAY_WEB_DESK_NOTICES_H
#define ASSAY_WEB_DESK_NOTICES_H

#include "desk.h"
#include "workflow/notices/channels.h"

struct web_notice {
    struct assay_id team;
    /* A copy, whose delivered is what it becomes if the notice arrives. */
    struct notice_channel channel;
    struct notice_text text;
};

struct web_notice_query {
    struct assay_id team;
    uint64_t now_s;
    bool is_webhook;     /* Else mail. */
    bool looks_for_news; /* Else the inbox is read only if a notice is due. */
};

/* Brings a desk's channels up to date, and fills a notice of zeros with one
 * that is due. Don't repeat a query until that notice has ended.
 * ASSAY_E_NOT_FOUND if none is due. The thread must have no view open. */
ASSAY_MUST_CHECK
enum assay_err web_notice_next(struct web_desk *desk,
                               const struct web_notice_query *query,
                               struct web_notice *notice);

/* Saves what became of a notice. */
ASSAY_MUST_CHECK
enum assay_err web_notice_end(struct store_ledger *ledger,
                              const struct web_notice *notice,
                              struct notice_result result, uint64_t now_s);

void web_notice_clear(struct web_notice *notice);

#endif
