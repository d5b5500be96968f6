/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rows.h - the words of the inbox's rows, as JSON (docs/engineers/json.md). The
 * terminal and the desk app only draw them.
 */
#ifndef ASSAY_PRESENT_INBOX_ROWS_H
#define ASSAY_PRESENT_INBOX_ROWS_H

#include "steps.h"
#include "store/public/visibility.h"

/* Begin with the first three, and zeros. */
struct present_rows {
    const struct present_desk *desk;
    struct fmt_doc *doc;
    const json_t *messages; /* The desk app's, in any language. */

    struct store_visibility room;
    json_t *reports;
    json_t *joins;
};

/* End it also after a failure, and pass on the error so far. The errors of the
 * view and of files; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err present_rows_begin(struct present_rows *rows);
ASSAY_MUST_CHECK
enum assay_err present_rows_end(struct present_rows *rows, enum assay_err err);

json_t *present_row(struct present_rows *rows,
                    const struct present_inbox_item *item,
                    const struct present_taker *taker);

/* The headings of the actions that have rows, in their order. */
json_t *present_rows_actions(struct present_rows *rows,
                             const size_t counts[PRESENT_ACTION_COUNT]);

/* The reader's report that an item is about, borrowed; or NULL. */
json_t *present_rows_report(const struct present_rows *rows,
                            const struct present_inbox_item *item);

/* A claim's words; none if they are taken down or hidden. */
struct assay_bytes present_rows_claim_text(struct present_rows *rows,
                                           const struct assay_id *claim);

/* The record whose author, rating and words a row gives; or NULL. */
const struct assay_id *
present_row_speaker(const struct present_inbox_item *item);

/* Each of these returns a message, or NULL. The second explains an item. */
const char *present_message(const json_t *messages, const char *prefix,
                            const char *name);
const char *present_row_detail(const json_t *messages,
                               const struct present_inbox_item *item);

#endif
