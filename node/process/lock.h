/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lock.h - one node a ledger: a lock that ends with the process.
 */
#ifndef ASSAY_NODE_PROCESS_LOCK_H
#define ASSAY_NODE_PROCESS_LOCK_H

#include "protocol/err.h"

/* Takes the lock DIR/assayd.lock. ASSAY_E_BUSY (another process has it),
 * ASSAY_E_ACCESS, ASSAY_E_READONLY, ASSAY_E_FULL, ASSAY_E_IO,
 * ASSAY_E_LIMIT (DIR is too long). Closing *fd_out gives the lock back; the
 * file stays. */
ASSAY_MUST_CHECK
enum assay_err node_lock(const char *dir, int *fd_out);

#endif
