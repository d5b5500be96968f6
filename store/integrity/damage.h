/* SPDX-License-Identifier: Apache-2.0 */
/*
 * damage.h - checks that leave a note of the damage that they find. Not
 * installed.
 *
 * The note is a memo (../memo.h), since a damaged database can't be trusted to
 * keep it. Whoever finds damage writes it: assay check, the node's background
 * check, a backup or a request. A running node shows it as a condition. It goes
 * with the database, in a repair or a restore, and when the whole check finds
 * nothing. The other checks look at less, so they never remove it.
 *
 * LMDB follows wrong pointers, so a check can crash. The node's own process
 * only reads and writes the note.
 */
#ifndef ASSAY_STORE_INTEGRITY_DAMAGE_H
#define ASSAY_STORE_INTEGRITY_DAMAGE_H

#include "integrity.h"

#define STORE_DAMAGE_SIZE 320

/* The first problem that was found, in English. It has no text of a record. */
struct store_damage {
    char text[STORE_DAMAGE_SIZE];
};

/* False if no damage is noted. */
bool store_damage_read(struct store_ledger *ledger,
                       struct store_damage *damage_out);

void store_damage_note(struct store_ledger *ledger, const char *text);

/* store_integrity_test or store_integrity_in_slices, with the note. */
ASSAY_MUST_CHECK
enum assay_err store_damage_check(struct store_ledger *ledger, bool is_sliced,
                                  const struct store_integrity_hooks *hooks,
                                  struct store_integrity_report *report_out);

/* Checks a copy of the ledger's database in a child process, and follows the
 * ledger's watch. Where that can't be done, as on a file system that maps no
 * files, it checks the original. ASSAY_E_CORRUPT, with the note, if it is
 * damaged. ASSAY_E_STOPPED, or why it can't be checked. */
ASSAY_MUST_CHECK
enum assay_err store_damage_check_copy(struct store_ledger *ledger,
                                       const char *path);

/* The paths of two copies of the ledger's database. */
struct store_damage_copies {
    const char *earlier;
    const char *later;
};

/* Whether the later copy is known to have every record and text of the earlier
 * one, apart from what was erased. Compares them in a child process, and
 * follows the ledger's watch. ASSAY_E_STOPPED. */
ASSAY_MUST_CHECK
enum assay_err store_damage_may_replace(struct store_ledger *ledger,
                                        struct store_damage_copies copies,
                                        bool *may_out);

#endif
