/* SPDX-License-Identifier: Apache-2.0 */
/*
 * warnings.h - what a batch may make public by mistake: phone numbers, the
 * article of a check that is taken down, and a verdict on a retracted page.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_WARNINGS_H
#define ASSAY_WORKFLOW_BLACKOUT_WARNINGS_H

#include "store/view.h"

#include <jansson.h>

/* Only so many records of a batch are read. More come from an archive, which
 * was public before. */
#define BLACKOUT_WARNED_RECORDS_MAX 2000

/* Adds the warnings of docs/engineers/json.md for the records after an LSN, and
 * for those that these release. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err blackout_warnings(struct store_ledger *ledger,
                                 struct store_view *view, uint64_t after_lsn,
                                 json_t *list);

#endif
