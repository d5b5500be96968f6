/* SPDX-License-Identifier: Apache-2.0 */
/*
 * imports.h - the records that came in from one archive
 * (docs/engineers/records.md section 6.4), and this ledger's marks of what came
 * in. Errors are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_DESK_IMPORTS_H
#define ASSAY_STORE_DESK_IMPORTS_H

#include "../write/batch.h"

#define STORE_MARK_KEY_SIZE 12
#define STORE_MARK_ORIGIN_SIZE 8

/* Steps from an import record to the last of its records, and from each to the
 * one before. Begin with a copy of the import's row. ASSAY_E_NOT_FOUND after
 * the first record. */
ASSAY_MUST_CHECK
enum assay_err store_import_step(struct store_view *view,
                                 const struct assay_record *import,
                                 struct store_row *row);

/* Whether a record is a verdict, or a source that reports a check. */
bool store_import_is_check(const struct assay_record *record);

/* A mark outlives the erasure of its record, so that the next import of the
 * same file doesn't bring the words back. */
struct store_mark_value {
    struct assay_id record;
    uint8_t origin[STORE_MARK_ORIGIN_SIZE]; /* Stands for the file. */
};

/* key is a hash, of which STORE_MARK_KEY_SIZE bytes are kept. */
ASSAY_MUST_CHECK
enum assay_err store_import_mark(struct store_batch *batch,
                                 const struct assay_id *key,
                                 const struct store_mark_value *value);

/* The same for a mark from another ledger, unless this one has a mark of a
 * later record under the key. */
ASSAY_MUST_CHECK
enum assay_err store_import_take_mark(struct store_batch *batch,
                                      const struct assay_id *key,
                                      const struct store_mark_value *theirs);

/* ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_import_find_mark(struct store_view *view,
                                      const struct assay_id *key,
                                      struct store_mark_value *value_out);

/* ASSAY_E_NOT_FOUND unless a mark of the team has this origin. Reads them all.
 */
ASSAY_MUST_CHECK
enum assay_err
store_import_find_origin(struct store_view *view, const struct assay_id *team,
                         const uint8_t origin[STORE_MARK_ORIGIN_SIZE]);

/* Moves to the mark with the next key. Begin with zeros. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_import_next_mark(struct store_view *view,
                                      struct assay_id *key,
                                      struct store_mark_value *value_out);

#endif
