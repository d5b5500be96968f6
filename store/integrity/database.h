/* SPDX-License-Identifier: Apache-2.0 */
/*
 * database.h - two variants of store_integrity_test. Not installed.
 */
#ifndef ASSAY_STORE_INTEGRITY_DATABASE_H
#define ASSAY_STORE_INTEGRITY_DATABASE_H

#include "integrity.h"

/* As store_integrity_test, without the saved files. */
ASSAY_MUST_CHECK
enum assay_err
store_integrity_database(struct store_ledger *ledger,
                         const struct store_integrity_hooks *hooks,
                         struct store_integrity_report *report_out);

/*
 * As store_integrity_test, on one thread, and with a new view for every few
 * hundred records. No view is open while the progress is told, so that hook may
 * sleep.
 *
 * Others write meanwhile, so it looks up each record's index entries instead of
 * comparing sums, and compares the counters only if nobody has written. It
 * doesn't find surplus index entries, or wrong heads of a very long log.
 */
ASSAY_MUST_CHECK
enum assay_err
store_integrity_in_slices(struct store_ledger *ledger,
                          const struct store_integrity_hooks *hooks,
                          struct store_integrity_report *report_out);

#endif
