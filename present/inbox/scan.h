/* SPDX-License-Identifier: Apache-2.0 */
/*
 * scan.h - judges the quotes and addresses of the ledger's own desks ahead of
 * time, so that their inboxes only read the results. An inbox does what is
 * left.
 */
#ifndef ASSAY_PRESENT_INBOX_SCAN_H
#define ASSAY_PRESENT_INBOX_SCAN_H

#include "store/ledger.h"

/* Works for about a second at most, and returns whether there is more to do.
 * Call it without a view. A failure only leaves the work to the inbox. */
bool present_inbox_scan(struct store_ledger *ledger);

#endif
