/* SPDX-License-Identifier: Apache-2.0 */
/*
 * guard.h - ends a program with a message and exit code 4 where a damaged
 * database would end it with a signal. For main() only; not installed.
 *
 * LMDB maps its files. The system answers with SIGBUS if a page cannot be read,
 * lies behind the end of the file or finds no space, and no error code comes
 * back. Ending at once is safe: a batch is stored whole or not at all.
 */
#ifndef ASSAY_STORE_GUARD_H
#define ASSAY_STORE_GUARD_H

#include "ledger.h"

/* Catches SIGBUS, and an abort for lack of memory. The program's name is
 * borrowed for good. */
void store_guard_begin(const char *program);

/* Also catches what wrong lengths and flags in a page make LMDB do. That would
 * hide bugs, so it is only for a program that looks for damage. */
void store_guard_widen(void);

/* From now on, such an end leaves an empty note of damage (check/damage.h) in
 * this ledger. Call it once. */
void store_guard_note_in(struct store_ledger *ledger);

#endif
