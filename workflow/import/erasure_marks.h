/* SPDX-License-Identifier: Apache-2.0 */
/*
 * erasure_marks.h - short hashes by which an import knows a check whose words
 * are gone, however the check was written. Whoever erases leaves them first, as
 * marks (store/desk/imports.h) that count while their record is erased.
 *
 * Ledgers and records keep these keys, so they must not change. Errors are the
 * view's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_ERASURE_MARKS_H
#define ASSAY_WORKFLOW_IMPORT_ERASURE_MARKS_H

#include "formats/fields/fact_check.h"
#include "store/acts/planner.h"

enum import_mark {
    IMPORT_MARK_ARTICLE, /* The address of the check. */
    IMPORT_MARK_WORDING, /* The words of its claim. */
    IMPORT_MARK_VERSION  /* Both, with its rating and reasons. */
};

/* ASSAY_E_NOT_FOUND for the article of a check without an address. */
ASSAY_MUST_CHECK
enum assay_err import_mark_key(enum import_mark sort,
                               const struct assay_id *team,
                               const struct fmt_check *check,
                               struct assay_id *key_out);

/* Several records can share a version's key. Each also gets this one. */
struct assay_id import_mark_of_record(struct assay_id key,
                                      const struct assay_id *record);

/* ASSAY_OK if a key marks a record that is erased; else ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err import_mark_find(struct store_view *view,
                                const struct assay_id *key);

/* Marks a published claim, verdict or source that is about to be erased. */
ASSAY_MUST_CHECK
enum assay_err import_marks_leave(struct store_batch *batch,
                                  const struct assay_id *id);

/* The same for what a record with these references asks to erase. */
ASSAY_MUST_CHECK
enum assay_err import_marks_leave_for(struct store_batch *batch,
                                      const struct assay_about *about,
                                      size_t count);

/* The article that a retraction names if it erases this record. Returns
 * key_out, or NULL if there is none. */
const struct assay_id *import_mark_article(struct store_view *view,
                                           const struct assay_id *id,
                                           struct assay_id *key_out);

/* Both, for a withdrawal that erases. */
extern const struct store_eraser import_eraser;

#endif
