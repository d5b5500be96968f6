/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stored_check.h - reads a check from the ledger. Its finding is a verdict, or
 * a source that reports another desk's check. Errors are the view's and
 * ASSAY_E_NOMEM.
 */
#ifndef ASSAY_WORKFLOW_STORED_CHECK_H
#define ASSAY_WORKFLOW_STORED_CHECK_H

#include "formats/fields/fact_check.h"
#include "formats/text/display.h"
#include "protocol/buffer.h"
#include "store/fact_check/history.h"
#include "store/fact_check/wordings.h"

/* A check in the ledger. Begin with zeros, read any number of checks into it,
 * and don't move it. Texts borrow from the view. */
struct workflow_check {
    struct fmt_check check;
    struct store_row row; /* The verdict or source. */
    struct store_item item;
    struct assay_id claim_id;
    struct assay_id check_id; /* Once completed: its first wording. */
    struct assay_claim claim;
    bool is_withdrawn; /* It or its claim fell or was retracted. */
    bool is_claim_withdrawn;
    bool is_public;   /* Both are published, with all sign-offs. */
    bool is_replaced; /* By a verdict that has its sign-offs. */
    bool has_newer;   /* The same, or by a draft. */
    /* Set by the caller. A room serves no wording that its desk has replaced.
     */
    bool is_for_readers;
    struct assay_bytes appearances[ASSAY_LIST_MAX];
    /* Of a check that was completed: its review, or else its last change. */
    enum store_event_kind notice;
    uint64_t notice_s;
    struct assay_bytes notice_text;
    char public_on[FMT_TIME_MAX];
    struct assay_buffer sources;
    struct assay_buffer source_ids; /* One for each of the check's sources. */
};

/* Reads the check of held->row, without its sources. ASSAY_E_NOT_FOUND if the
 * record is no check, or the view doesn't give its body or its claim's. */
ASSAY_MUST_CHECK
enum assay_err workflow_check_read(struct store_view *view,
                                   struct workflow_check *held);

/* Puts the claim's current wording in place of the one that the check is on.
 * ASSAY_E_NOT_FOUND if the view doesn't give its body. */
ASSAY_MUST_CHECK
enum assay_err workflow_check_reword(struct store_view *view,
                                     struct workflow_check *held,
                                     struct store_wordings *wordings_out);

/* Makes a check that was read what readers get today: with the wording that
 * is shown, its notice, and the published sources that it cites or its team has
 * given. ASSAY_E_NOT_FOUND as above, and if its verdict doesn't count there. */
ASSAY_MUST_CHECK
enum assay_err workflow_check_complete(struct store_view *view,
                                       struct workflow_check *held);

/* Reads and completes the check of a record that must be there.
 * ASSAY_E_NOT_FOUND also if the check is not current, or is damaged. */
ASSAY_MUST_CHECK
enum assay_err workflow_check_current(struct store_view *view, uint64_t lsn,
                                      struct workflow_check *held);

/* Reads a team's next check, log by log, after the record at *cursor_lsn (begin
 * with 0). ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err workflow_check_next(struct store_view *view,
                                   const struct assay_id *team,
                                   uint64_t *cursor_lsn,
                                   struct workflow_check *held);

/* The same for the checks that workflow_check_current gives. */
ASSAY_MUST_CHECK
enum assay_err workflow_check_next_current(struct store_view *view,
                                           const struct assay_id *team,
                                           uint64_t *cursor_lsn,
                                           struct workflow_check *held);

/* Whether a check is public, and is what its team says today. */
bool workflow_check_is_current(const struct workflow_check *held);

/* Whether a black-out has made the verdict, or it was ever taken down. */
bool workflow_check_was_removed(struct store_view *view,
                                const struct workflow_check *held);

void workflow_check_clear(struct workflow_check *held);

/* The address of a place, or else of the page that was saved there. */
struct assay_bytes workflow_check_address(struct store_view *view,
                                          const struct assay_place *place);

/* Writes the note of a source that reports a check: who found what and when,
 * then the rationale. */
void workflow_check_write_note(const struct fmt_check *check,
                               struct assay_buffer *note);

#endif
