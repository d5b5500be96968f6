/* SPDX-License-Identifier: Apache-2.0 */
/*
 * news.h - the checks that a room has gained, and those that have changed, by
 * when this ledger learnt of it. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_NEWS_H
#define ASSAY_STORE_PUBLIC_NEWS_H

#include "../fact_check/event_kind.h"
#include "protocol/kinds/verdict.h"
#include "visibility.h"

/* What has happened to one team's check. Of several events, a change goes
 * before the first publication, and a later one before an earlier. Moves, minor
 * edits and black-outs are left out. The view lends the texts. */
struct store_news {
    enum store_event_kind kind;
    uint64_t arrived_lsn; /* Of the last record that the event needed. */
    uint64_t arrived_s;
    uint64_t subject_lsn; /* The verdict or wording that it happened to. */
    struct assay_id team;
    struct assay_bytes note; /* The team's explanation; may be none. */

    /* The check as it is now. */
    struct assay_id claim;
    struct assay_bytes text;  /* None if the room withholds it. */
    enum assay_rating rating; /* 0 unless the team has exactly one. */
    struct assay_bytes word;
};

/* Fills an empty array, the latest arrival first. view is the room's
 * store_reader_view, so only what readers get is news. Time is linear in what
 * has arrived. The view's errors and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_news_list(struct store_visibility *room,
                               struct store_view *view, uint64_t since_s,
                               struct assay_buffer *list);

#endif
