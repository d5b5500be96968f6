/* SPDX-License-Identifier: Apache-2.0 */
/*
 * upgrade.h - brings what earlier releases have left in a ledger into today's
 * form, so that no other code needs to know the old one.
 *
 * The programs call this when they have opened a ledger for writing. A mark in
 * the table meta says that the steps have run. An old backup lacks the mark,
 * and so does a repaired ledger, so a step must do no harm if it runs again.
 *
 * Signed records can't be changed, and may arrive at any time. Their old forms
 * keep their readers. Not installed.
 */
#ifndef ASSAY_STORE_TRANSFER_UPGRADE_H
#define ASSAY_STORE_TRANSFER_UPGRADE_H

#include "../erasure/list.h"
#include "../ledger.h"

/* False for a mirror, and once the mark is there. The thread must have no
 * view. */
bool store_upgrade_is_due(struct store_ledger *ledger);

/* Whether the newest page notice is not in the list of its page. 0.6.0 leaves
 * them so, and nothing shows them then. So this step needs no mark, and mirrors
 * and programs that only read take it, too. The thread must have no view. */
bool store_upgrade_lacks_notices(struct store_ledger *ledger);
ASSAY_MUST_CHECK
enum assay_err store_upgrade_notices(struct store_ledger *ledger,
                                     uint64_t now_s);

/* Takes that step, and the others if they are due. Errors are the view's and
 * the batch's. */
ASSAY_MUST_CHECK
enum assay_err store_upgrade(struct store_ledger *ledger, uint64_t now_s);

/* For those that only read: adds the erasures that the upgrade has yet to put
 * in the ledger's list. */
ASSAY_MUST_CHECK
enum assay_err store_upgrade_find_erasures(struct store_erasures *list,
                                           struct store_view *view);

/* The step that only a node can take: invitations before 0.6.0 noted no
 * address, so colleagues are taken to dial the first HOST:PORT that is served.
 */
ASSAY_MUST_CHECK
enum assay_err store_upgrade_invitations(struct store_ledger *ledger,
                                         uint64_t now_s, const char *served);

#endif
