/* SPDX-License-Identifier: Apache-2.0 */
/*
 * takedown_notes.h - takedowns in a list of erasures. A list has no records, so
 * it carries their stand-ins, and a ledger that lacks a takedown hides instead.
 * Not installed.
 */
#ifndef ASSAY_STORE_ERASURE_TAKEDOWN_NOTES_H
#define ASSAY_STORE_ERASURE_TAKEDOWN_NOTES_H

#include "../public/stand_ins.h"
#include "../write/batch.h"
#include "list.h"

ASSAY_MUST_CHECK
enum assay_err store_takedown_notes_add(struct store_erasures *list,
                                        struct store_view *view);

/* The same for a database file. Only a ledger can tell which takedowns are in
 * force, so a temporary copy of the file is opened as one. ASSAY_E_FULL if
 * there is no place for it. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_notes_add_backup(struct store_erasures *list,
                                               int folder, const char *name);

/* Reads an entry of a list. False unless it stands in for a takedown that this
 * ledger lacks. */
bool store_takedown_notes_read(struct store_view *view,
                               const struct store_erased *entry,
                               struct store_stand_in *stand_in_out);

/* Hides the record, unless the operator has decided about it since. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_notes_take(struct store_batch *batch,
                                         const struct store_stand_in *stand_in);

/* Undoes those hidings whose takedown has arrived, so that its desk can show
 * the record again. */
ASSAY_MUST_CHECK
enum assay_err store_takedown_notes_end(struct store_batch *batch);

#endif
