/* SPDX-License-Identifier: Apache-2.0 */
/*
 * warnings.h - private details in what a batch makes public: phone numbers, the
 * codes and short links of senders, the article of a check that is taken down,
 * and words that the desk has blacked out in the same check, or in another of
 * the same file. For a check of private material, all its checks count.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_WARNINGS_H
#define ASSAY_WORKFLOW_BLACKOUT_WARNINGS_H

#include "protocol/buffer.h"
#include "store/view.h"

#include <jansson.h>

/* Only so many records of a batch are read. More come from an archive, which
 * was public before. */
#define BLACKOUT_WARNED_RECORDS_MAX 2000

/* Adds what a team has blacked out in the check of a record to an array of
 * phrases (formats/quote/phrases.h). */
void blackout_phrases_of(struct store_view *view, const struct assay_id *team,
                         const struct store_row *row,
                         struct assay_buffer *phrases);

/* Adds a text with a bar for each of those phrases; a store_bar_fn. */
bool blackout_bar_known(struct store_view *view, const struct assay_id *team,
                        const struct store_row *row, struct assay_bytes text,
                        struct assay_buffer *out);

/* Adds the warnings of docs/engineers/json.md for the records after an LSN, and
 * for those that these release. A black-out names the other forms of its words
 * by itself, so those are left out for one. The view's errors; ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err blackout_warnings(struct store_ledger *ledger,
                                 struct store_view *view, uint64_t after_lsn,
                                 bool is_blackout, json_t *list);

#endif
