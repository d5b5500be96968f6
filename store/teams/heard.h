/* SPDX-License-Identifier: Apache-2.0 */
/*
 * heard.h - the decisions about a desk that came from its other nodes, or from
 * its file, as they came. desk/decisions.h merges them. Errors are the view's.
 * Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_HEARD_H
#define ASSAY_STORE_TEAMS_HEARD_H

#include "../view.h"

/* The numbers are those of docs/engineers/store.md. */
enum store_decision_sort {
    STORE_DECISION_HIDDEN = 1,
    STORE_DECISION_RELEASED,
    STORE_DECISION_ERASED,
    STORE_DECISION_MARK,
    STORE_DECISION_PARTNER,
    STORE_DECISION_ALLIANCE,
    STORE_DECISION_REPORT,
    STORE_DECISION_END
};

struct store_decision {
    enum store_decision_sort sort;
    struct assay_id id; /* A shorter name is filled up with zeros. */
    uint64_t at_s;
    bool is_on;               /* Else it was undone. */
    struct assay_bytes value; /* Borrowed. */
};

/* Whether a replaces b. Of two in one second, the one that is on does. */
bool store_decision_is_later(const struct store_decision *a,
                             const struct store_decision *b);

/* Fills in a decision by its sort and id. ASSAY_E_NOT_FOUND, here and below. */
ASSAY_MUST_CHECK
enum assay_err store_heard_get(struct store_view *view,
                               const struct assay_id *desk,
                               struct store_decision *decision);

/* Moves to the decision of the same sort with the next id; begin with zeros. */
ASSAY_MUST_CHECK
enum assay_err store_heard_next(struct store_view *view,
                                const struct assay_id *desk,
                                struct store_decision *decision);

/* Moves to the next desk that has heard anything; begin with zeros. */
ASSAY_MUST_CHECK
enum assay_err store_heard_next_desk(struct store_view *view,
                                     struct assay_id *desk);

/* Writes in a batch's view. */
ASSAY_MUST_CHECK
enum assay_err store_heard_put(struct store_view *view,
                               const struct assay_id *desk,
                               const struct store_decision *decision);

/* Notes whether a decision waits for its record to arrive. */
ASSAY_MUST_CHECK
enum assay_err store_heard_set_waiting(struct store_view *view,
                                       const struct assay_id *desk,
                                       const struct store_decision *decision,
                                       bool waits);

/* Moves to the next decision that waits, by desk; begin with zeros in both. */
ASSAY_MUST_CHECK
enum assay_err store_heard_next_waiting(struct store_view *view,
                                        struct assay_id *desk,
                                        struct store_decision *decision);

/* Removes all that a desk has heard, in a batch's view. */
ASSAY_MUST_CHECK
enum assay_err store_heard_forget(struct store_view *view,
                                  const struct assay_id *desk);

/* How often a choice or a heard decision was written, and one more time. */
uint64_t store_heard_changes(struct store_view *view);
ASSAY_MUST_CHECK enum assay_err store_heard_touch(struct store_view *view);

/* Reads an entry of the table local, without its tag; the decision borrows from
 * value. False if it is no decision. */
bool store_heard_read(struct assay_bytes key, struct assay_bytes value,
                      struct assay_id *desk_out,
                      struct store_decision *decision_out);

#endif
