/* SPDX-License-Identifier: Apache-2.0 */
/*
 * waiting.h - what waits in a desk, and for whom.
 */
#ifndef ASSAY_PRESENT_JSON_WAITING_H
#define ASSAY_PRESENT_JSON_WAITING_H

#include "record.h"
#include "store/chain/wordings.h"
#include "store/desk/schedule.h"
#include "store/desk/stage.h"

/* Editors that an entry names. */
#define PRESENT_EDITORS_MAX 32

struct present_waiting {
    struct store_item item;
    size_t record_count;
    struct store_schedule schedule;
    bool was_scheduled;    /* It, or a draft that it was made from, */
    uint64_t earlier_at_s; /* for this hour; 0 if that is erased. */
    struct store_approvals approvals;
    struct assay_bytes
        editors[PRESENT_EDITORS_MAX]; /* Who can still sign off. */
    size_t editor_count;
};

/* Whether the checks of an import come one by one, or as its import record. */
enum present_waiting_unit { PRESENT_WAITING_CHECKS, PRESENT_WAITING_IMPORTS };

typedef void (*present_waiting_fn)(void *context,
                                   const struct present_waiting *entry);

/* Visits each waiting check whose words the view has. team may be NULL: of any
 * team. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err present_waiting_each(struct store_view *view,
                                    const struct assay_id *team,
                                    enum present_waiting_unit unit,
                                    present_waiting_fn visit, void *context);

/* The same for a claim's wordings and what names them, without reading the
 * desk's other checks. */
ASSAY_MUST_CHECK
enum assay_err present_waiting_on(struct store_view *view,
                                  const struct store_wordings *wordings,
                                  present_waiting_fn visit, void *context);

/* Fills in the schedule, approvals and editors of an entry that has its item.
 * The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err present_waiting_find_reason(struct store_view *view,
                                           struct present_waiting *entry);

/* Whether a record may still go out: nothing does that is on a dropped draft.
 * What is on a reworded one is still somebody's work. */
bool present_waiting_is_alive(struct store_view *view,
                              const struct store_row *row);

/* Puts the members that assay-waiting/1 adds to a whole record. */
void present_waiting_put(struct fmt_doc *doc, json_t *record,
                         const struct present_waiting *entry);

#endif
