/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sources.h - where the inbox's items come from. Each source adds those of the
 * inbox's desk, whoever the member is. Errors are those of the view and of
 * files.
 */
#ifndef ASSAY_PRESENT_INBOX_SOURCES_H
#define ASSAY_PRESENT_INBOX_SOURCES_H

#include "inbox.h"
#include "store/delivery/report.h"
#include "store/public/unsettled.h"

/* Adds a copy of an item. Its key is made from its kind, its subject and the
 * version, which says when the same subject waits anew. */
void present_inbox_add(struct present_inbox *inbox,
                       const struct present_inbox_item *item,
                       struct assay_bytes version);

/* An item about a record, and about the claim that it bears on, if any. */
struct present_inbox_item present_inbox_item_of(const struct present_desk *desk,
                                                enum present_inbox_kind kind,
                                                const struct store_row *row);

typedef void (*present_inbox_look_fn)(struct present_inbox *inbox,
                                      struct store_row *row);

/* Offers the ledger's newest records of a kind to a source. */
ASSAY_MUST_CHECK
enum assay_err present_inbox_look_at(struct present_inbox *inbox,
                                     enum assay_kind kind,
                                     present_inbox_look_fn look);

/* drafts.c */
enum assay_err present_inbox_add_drafts(struct present_inbox *inbox);
enum assay_err present_inbox_add_take_downs(struct present_inbox *inbox);

/* crossed.c */
enum assay_err present_inbox_add_fallen(struct present_inbox *inbox);
enum assay_err present_inbox_add_retractions(struct present_inbox *inbox);
enum assay_err present_inbox_add_late(struct present_inbox *inbox);
enum assay_err present_inbox_add_unsettled(struct present_inbox *inbox);

struct present_inbox_item
present_inbox_unsettled(const struct store_unsettled *found);

/* Whether a draft is part of a check that a node has published though it was
 * cancelled. */
bool present_inbox_is_cancelled(struct store_view *view,
                                const struct assay_id *draft);

/* Adds to an array the ids of an item's fallen work, or of its late records
 * that an editor can let out. */
ASSAY_MUST_CHECK
enum assay_err present_inbox_records(const struct present_desk *desk,
                                     const struct present_inbox_item *item,
                                     struct assay_buffer *ids);

/* outside.c */
enum assay_err present_inbox_add_objections(struct present_inbox *inbox);
enum assay_err present_inbox_add_findings(struct present_inbox *inbox);
enum assay_err present_inbox_add_stale(struct present_inbox *inbox);
enum assay_err present_inbox_add_changed(struct present_inbox *inbox);
enum assay_err present_inbox_add_reported(struct present_inbox *inbox);
enum assay_err present_inbox_add_reports(struct present_inbox *inbox);

/* page_notices.c */
enum assay_err present_inbox_add_page_notices(struct present_inbox *inbox);

/* The page of an item whose subject is a page notice; else none. */
struct assay_bytes
present_inbox_noticed_url(const struct present_desk *desk,
                          const struct present_inbox_item *item);

/* lent.c */
enum assay_err present_inbox_add_lent(struct present_inbox *inbox);

/* scan.c */
enum assay_err present_inbox_add_senders(struct present_inbox *inbox);
enum assay_err present_inbox_add_quotes(struct present_inbox *inbox);

/* The code or link that an item about a sender asks to black out; none for
 * other items. The desk's view lends it. */
struct assay_bytes
present_inbox_sender_words(const struct present_desk *desk,
                           const struct present_inbox_item *item);

/* imports.c */
enum assay_err present_inbox_add_import_waits(struct present_inbox *inbox);
enum assay_err present_inbox_add_websites(struct present_inbox *inbox);

/* pages.c */
enum assay_err present_inbox_add_pages(struct present_inbox *inbox);

/* setup.c */
enum assay_err present_inbox_add_requests(struct present_inbox *inbox);
enum assay_err present_inbox_add_leavers(struct present_inbox *inbox);
enum assay_err present_inbox_add_not_arrived(struct present_inbox *inbox);
enum assay_err present_inbox_add_undelivered(struct present_inbox *inbox);
enum assay_err present_inbox_add_conditions(struct present_inbox *inbox);

/* What other desks still lack. Clear it also after a failure. */
ASSAY_MUST_CHECK
enum assay_err present_inbox_find_overdue(const struct present_desk *desk,
                                          struct store_delivery *overdue_out);

#endif
