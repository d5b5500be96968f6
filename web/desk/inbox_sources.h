/* SPDX-License-Identifier: Apache-2.0 */
/*
 * inbox_sources.h - where the inbox's items come from. Each function adds those
 * of the call's team, whoever the member is.
 */
#ifndef ASSAY_WEB_DESK_INBOX_SOURCES_H
#define ASSAY_WEB_DESK_INBOX_SOURCES_H

#include "inbox.h"
#include "store/delivery/report.h"

/* From colleagues: inbox_inside.c. */
enum assay_err web_inbox_add_drafts(struct web_desk_call *call,
                                    struct web_inbox *inbox);
enum assay_err web_inbox_add_take_downs(struct web_desk_call *call,
                                        struct web_inbox *inbox);

/* Work that a revocation or rotation has made invalid: inbox_fallen.c. */
enum assay_err web_inbox_add_fallen(struct web_desk_call *call,
                                    struct web_inbox *inbox);

/* The records of such an item; else an empty list. */
json_t *web_inbox_fallen_records(struct web_desk_call *call,
                                 const struct web_inbox_item *item);

/* Checks that a node published though they were cancelled: inbox_cancelled.c.
 */
enum assay_err web_inbox_add_cancelled(struct web_desk_call *call,
                                       struct web_inbox *inbox);
enum assay_err web_inbox_add_withdrawn(struct web_desk_call *call,
                                       struct web_inbox *inbox);

/* Whether a draft is part of such a check. */
bool web_inbox_is_cancelled(struct store_view *view,
                            const struct assay_id *draft);

/* From colleagues who had not seen a removal: inbox_late.c. */
enum assay_err web_inbox_add_late(struct web_desk_call *call,
                                  struct web_inbox *inbox);

/* The records of such an item that an editor can let out; else an empty list.
 */
json_t *web_inbox_late_records(struct web_desk_call *call,
                               const struct web_inbox_item *item);

/* From the versions of a check: inbox_versions.c. */
enum assay_err web_inbox_add_unsettled(struct web_desk_call *call,
                                       struct web_inbox *inbox);

/* From the links that join claims: inbox_lent.c. */
enum assay_err web_inbox_add_lent(struct web_desk_call *call,
                                  struct web_inbox *inbox);

/* Addresses that identify who has shared them: inbox_senders.c. */
enum assay_err web_inbox_add_senders(struct web_desk_call *call,
                                     struct web_inbox *inbox);

/* Quotes that lack their page's markup: inbox_quotes.c. */
enum assay_err web_inbox_add_quotes(struct web_desk_call *call,
                                    struct web_inbox *inbox);

/* What other desks still lack: inbox_not_arrived.c. */
enum assay_err web_inbox_add_not_arrived(struct web_desk_call *call,
                                         struct web_inbox *inbox);

/* What such an item sums up. Clear it also after a failure. */
ASSAY_MUST_CHECK
enum assay_err web_inbox_find_overdue(const struct web_desk_call *call,
                                      struct store_delivery *overdue_out);

/* The desks and checks of such an item; else JSON's null. */
json_t *web_inbox_not_arrived(struct web_desk_call *call,
                              const struct web_inbox_item *item);

/* The changes that an import has left waiting: inbox_import_waits.c. */
enum assay_err web_inbox_add_import_waits(struct web_desk_call *call,
                                          struct web_inbox *inbox);

/* How the source of such an item is imported, as a new object; else JSON's
 * null. */
json_t *web_inbox_import_source(const struct web_desk_call *call,
                                const struct web_inbox_item *item);

/* Reports of checks that a partner has changed: inbox_reported.c. */
enum assay_err web_inbox_add_reported(struct web_desk_call *call,
                                      struct web_inbox *inbox);

/* From outside the desk: inbox_outside.c. */
enum assay_err web_inbox_add_objections(struct web_desk_call *call,
                                        struct web_inbox *inbox);
enum assay_err web_inbox_add_contradictions(struct web_desk_call *call,
                                            struct web_inbox *inbox);
enum assay_err web_inbox_add_stale(struct web_desk_call *call,
                                   struct web_inbox *inbox);
enum assay_err web_inbox_add_changed(struct web_desk_call *call,
                                     struct web_inbox *inbox);
enum assay_err web_inbox_add_joins(struct web_desk_call *call,
                                   struct web_inbox *inbox);
enum assay_err web_inbox_add_partners(struct web_desk_call *call,
                                      struct web_inbox *inbox);
enum assay_err web_inbox_add_leavers(struct web_desk_call *call,
                                     struct web_inbox *inbox);
enum assay_err web_inbox_add_reports(struct web_desk_call *call,
                                     struct web_inbox *inbox);
enum assay_err web_inbox_add_websites(struct web_desk_call *call,
                                      struct web_inbox *inbox);
enum assay_err web_inbox_add_undelivered(struct web_desk_call *call,
                                         struct web_inbox *inbox);
enum assay_err web_inbox_add_conditions(struct web_desk_call *call,
                                        struct web_inbox *inbox);

/* The code or link that an item about a sender asks to black out; none for
 * other items. It is valid as long as the call's view. */
struct assay_bytes web_inbox_sender_words(const struct web_desk_call *call,
                                          const struct web_inbox_item *item);

/* Not for members: the conditions from before a restart. */
enum assay_err web_inbox_add_remembered(struct web_desk_call *call,
                                        struct web_inbox *inbox);

typedef enum assay_err (*web_inbox_row_fn)(struct web_desk_call *call,
                                           const struct store_row *row,
                                           struct web_inbox *inbox);

/* Offers the ledger's newest retractions to a source. */
ASSAY_MUST_CHECK
enum assay_err web_inbox_add_by_retractions(struct web_desk_call *call,
                                            struct web_inbox *inbox,
                                            web_inbox_row_fn add);

#endif
