/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fresh.h - a new ledger that is filled before anybody can see it. Not
 * installed.
 */
#ifndef ASSAY_STORE_TRANSFER_FRESH_H
#define ASSAY_STORE_TRANSFER_FRESH_H

#include "../ledger.h"

struct store_fresh; /* Opaque. */

/* Makes an empty ledger aside in dir, which is borrowed. The codes of
 * store_ledger_init. */
ASSAY_MUST_CHECK
enum assay_err store_fresh_open(const char *dir, struct store_fresh **fresh_out,
                                struct assay_fault *fault_out);

/* The ledger, open for writing until it is put in place. */
struct store_ledger *store_fresh_ledger(const struct store_fresh *fresh);

/* Moves the saved pages to dir, and then the database. */
ASSAY_MUST_CHECK
enum assay_err store_fresh_place(struct store_fresh *fresh);

/* Removes what was not put in place. Accepts NULL. */
void store_fresh_close(struct store_fresh *fresh);

#endif
