/* SPDX-License-Identifier: Apache-2.0 */
/*
 * schedule.h - publishing at a set hour (docs/engineers/records.md section
 * 12.3). Not installed.
 */
#ifndef ASSAY_STORE_DESK_SCHEDULE_H
#define ASSAY_STORE_DESK_SCHEDULE_H

#include "../view.h"
#include "../write/batch.h"
#include "protocol/kinds/plan.h"

enum store_schedule_state {
    STORE_SCHEDULE_OVER, /* Carried out, cancelled, or without a plan. */
    STORE_SCHEDULE_SET,
    STORE_SCHEDULE_STOPPED /* It is stale, or its author's key has ended. */
};

struct store_schedule {
    struct assay_id id;
    enum store_schedule_state state;
    uint64_t at_s;
    uint64_t lsn;
    /* It is stopped since it came from a backup or a desk's file: it may have
     * been cancelled after that copy was made. */
    bool is_restored;
    bool is_stale; /* A draft that it would publish is dropped or stale. */
};

/* The state of a schedule record. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_schedule_of(struct store_view *view,
                                 const struct store_row *row,
                                 struct store_schedule *schedule_out);

/* Whether a record is such a schedule from a copy. Its plan goes to no other
 * node, which would carry it out. */
bool store_schedule_is_restored(struct store_view *view,
                                const struct assay_record *record);

/* Finds a schedule on a record that is not over and is by the team of member,
 * one that is set first; ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_schedule_find(struct store_view *view,
                                   const struct assay_id *on,
                                   const struct assay_authority *member,
                                   struct store_schedule *schedule_out);

/* Finds the last schedule that was to publish a draft, or a draft from which
 * that one was made, even if it is cancelled. Such a draft is reserved: it goes
 * out only if a member asks for just that. at_s is 0 if the plan is erased.
 * ASSAY_E_NOT_FOUND, the view's errors and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_schedule_of_draft(struct store_view *view,
                                       const struct assay_id *team,
                                       const struct assay_record *draft,
                                       struct store_schedule *schedule_out);

/* Whether a draft is stale or reserved, so that only a member who names it
 * builds on it (RECORDS 12.14). False after an error, which is noted in *err.
 */
bool store_draft_needs_naming(struct store_view *view,
                              const struct assay_id *team,
                              const struct assay_record *draft,
                              enum assay_err *err);

/* Whether a planned record names id with this relation; false on any error. */
bool store_schedule_names(struct store_view *view,
                          const struct store_schedule *schedule,
                          uint64_t relation, const struct assay_id *id);

/* Whether a schedule would publish a record; false on any error. */
bool store_schedule_releases(struct store_view *view,
                             const struct store_schedule *schedule,
                             const struct assay_id *id);

/* The planned publish records that a retraction names with cancels. */
struct store_cancelled {
    struct assay_id ids[ASSAY_PLAN_MAX];
    size_t count;
};

/* Finds those that a retraction of this record stops: of the record itself if
 * it is a schedule, else of the schedules on its check that would publish it.
 * The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_schedule_cancelled(struct store_view *view,
                                        const struct store_row *row,
                                        struct store_cancelled *cancelled_out);

/* Finds a record of a kind that a schedule would store or publish. It borrows
 * from the view. False on any error. */
bool store_schedule_planned(struct store_view *view,
                            const struct store_schedule *schedule,
                            enum assay_kind kind,
                            struct assay_record *record_out);

/* Whether the verdict of a schedule replaces or cites a record. */
bool store_schedule_builds_on(struct store_view *view,
                              const struct store_schedule *schedule,
                              const struct assay_id *id);

/* Releases before 0.6.0 kept a verdict only in its plan. This stores it, as the
 * draft that it is. The errors of a batch. */
ASSAY_MUST_CHECK
enum assay_err store_schedule_put_verdict(struct store_batch *batch,
                                          const struct assay_id *schedule);

/* Does so for each schedule that a record after an LSN has cancelled. */
ASSAY_MUST_CHECK
enum assay_err store_schedule_give_back(struct store_batch *batch,
                                        uint64_t after_lsn);

/* Finds the next schedule that is set, after *cursor_lsn (begin with 0);
 * ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_schedule_next(struct store_ledger *ledger,
                                   uint64_t *cursor_lsn,
                                   struct store_schedule *schedule_out);

/* Stores the records of a schedule, all or none. ASSAY_E_NOT_FOUND if it is not
 * set or not due; else the errors of a record's check and of a batch. This
 * thread must have no view open. */
ASSAY_MUST_CHECK
enum assay_err store_schedule_keep(struct store_ledger *ledger,
                                   const struct assay_id *id, uint64_t now_s);

#endif
