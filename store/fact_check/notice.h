/* SPDX-License-Identifier: Apache-2.0 */
/*
 * notice.h - which events of a check's history stand beside its rating
 * (RECORDS 12.13). verify/view/expected/changes.js has the same rules. Not
 * installed.
 *
 * A correction lasts: no update, rewording or retraction takes it away. Any
 * other notice goes when the verdict that it explains no longer counts.
 */
#ifndef ASSAY_STORE_FACT_CHECK_NOTICE_H
#define ASSAY_STORE_FACT_CHECK_NOTICE_H

#include "history.h"

/* The one event for which a list or an export has room: an open review, or else
 * the last change, or else the last black-out. With a team, only of that team's
 * check, and not of a joined one. With NULL, of the desk whose own check it is,
 * or else of any. Zeros if there is none. */
struct store_event store_notice_of(const struct store_chain *whole,
                                   const struct assay_id *team);

/* Moves to the next entry that is a notice, the newest first; NULL at the end.
 * Begin with NULL. They are those of the desk that has or had the leading
 * verdict, or else of any desk that counts. */
const struct store_version *store_notice_next(const struct store_chain *whole,
                                              const struct store_version *at);

/* The verdict whose rating a notice took from readers; or NULL. A retraction
 * takes none if a version with the same rating counts again. */
const struct store_verdict *
store_notice_was(const struct store_chain *whole,
                 const struct store_version *notice);

/* The verdict whose retraction has left a check without a rating; or NULL. */
const struct store_item *
store_notice_retracted(const struct store_chain *whole);

/* The newest notice that is a correction; or NULL. */
const struct store_version *
store_notice_correction(const struct store_chain *whole);

/* The newest correction of a claim's parts, or else their newest notice; or
 * NULL. */
const struct store_version *
store_notice_of_parts(const struct store_chain *whole);

/* What is known of the versions whose text the room doesn't show: ERROR if
 * one was a correction, CHANGED if an erased one may have been, or NONE. */
enum store_event_kind store_notice_untold(const struct store_chain *whole);

#endif
