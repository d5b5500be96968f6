/* SPDX-License-Identifier: Apache-2.0 */
/*
 * start.h - makes a ledger a mirror, and empties one that is stale. Errors
 * are those of batches and files. Not installed.
 */
#ifndef ASSAY_STORE_MIRROR_START_H
#define ASSAY_STORE_MIRROR_START_H

#include "../teams/mirrored.h"

enum store_mirror_role store_mirror_role(struct store_ledger *ledger);

/* Right after opening: much in a process counts on rows to stay.
 * ASSAY_E_EXISTS if the ledger has records but is not a mirror. */
ASSAY_MUST_CHECK enum assay_err store_mirror_start(struct store_ledger *ledger);

/* The next start empties the ledger. */
ASSAY_MUST_CHECK
enum assay_err store_mirror_mark_stale(struct store_ledger *ledger);

#endif
