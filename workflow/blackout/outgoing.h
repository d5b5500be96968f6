/* SPDX-License-Identifier: Apache-2.0 */
/*
 * outgoing.h - the records that a batch gives to readers, and the texts of
 * their files.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_OUTGOING_H
#define ASSAY_WORKFLOW_BLACKOUT_OUTGOING_H

#include "body.h"
#include "store/captures/page.h"
#include "store/view.h"

struct blackout_outgoing {
    struct store_ledger *ledger;
    struct store_view *view;
    struct assay_id team;
    struct assay_id grant; /* Under which it is published. */
    struct store_row row;
    struct blackout_body body;
};

/* Returns whether to go on. */
typedef bool (*blackout_outgoing_fn)(void *context,
                                     struct blackout_outgoing *outgoing);

/* Visits the public records after an LSN, and those that these release, if
 * they are parts of a check. The view's errors. */
ASSAY_MUST_CHECK
enum assay_err blackout_outgoing_each(struct store_ledger *ledger,
                                      struct store_view *view,
                                      uint64_t after_lsn,
                                      blackout_outgoing_fn visit,
                                      void *context);

/* Visits those that a schedule of the member's team would publish. */
void blackout_outgoing_planned(struct store_view *view,
                               const struct assay_authority *by,
                               const struct assay_record *schedule,
                               blackout_outgoing_fn visit, void *context);

/* False unless the id is that of a capture of the team, which can be read. */
bool blackout_outgoing_file(const struct blackout_outgoing *outgoing,
                            const struct assay_id *id,
                            struct store_row *row_out,
                            struct assay_capture *capture_out);

/* False unless the file is here and has a text. Close the page after true. */
bool blackout_outgoing_page(const struct blackout_outgoing *outgoing,
                            const struct assay_capture *capture,
                            struct store_page *page_out);

/* Whether readers have the words in a version that this one edits, such as in
 * the address of its article. */
bool blackout_outgoing_is_old(const struct blackout_outgoing *outgoing,
                              struct assay_bytes words);

#endif
