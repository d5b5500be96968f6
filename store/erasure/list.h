/* SPDX-License-Identifier: Apache-2.0 */
/*
 * list.h - lists of erasures outside a database: in memory, in a file, in a
 * backup, and in the folder DIR/erasures (docs/engineers/store.md). Not
 * installed.
 */
#ifndef ASSAY_STORE_ERASURE_LIST_H
#define ASSAY_STORE_ERASURE_LIST_H

#include "../contents.h"
#include "../erased.h"

/* Ten million erasures without reasons. */
#define STORE_ERASURES_SIZE_MAX ((size_t)1 << 30)

/* Entries as CBOR, one after the other. Begin with zeros. Functions that fail
 * may have added some entries. */
struct store_erasures {
    uint8_t *data;
    size_t len;
    size_t cap;
};

void store_erasures_clear(struct store_erasures *list);

/* ASSAY_E_NOMEM, ASSAY_E_LIMIT. */
ASSAY_MUST_CHECK
enum assay_err store_erasures_add(struct store_erasures *list,
                                  const struct store_erased *entry);

/* Adds an entry for the note on an erased row. The first release left only such
 * notes. */
ASSAY_MUST_CHECK
enum assay_err store_erasures_add_note(struct store_erasures *list,
                                       const struct assay_id *id,
                                       const struct store_erasure *note);

/* Reads the entry at *at (begin with 0) and moves on; false at the end. */
bool store_erasures_next(const struct store_erasures *list, size_t *at,
                         struct store_erased *entry_out);

/* Adds all erasures of a ledger. */
ASSAY_MUST_CHECK
enum assay_err store_erasures_of_view(struct store_erasures *list,
                                      struct store_view *view);

/* Adds those of a backup. ASSAY_E_CORRUPT where it is damaged, or no backup. */
ASSAY_MUST_CHECK
enum assay_err store_erasures_of_backup(struct store_erasures *list, int folder,
                                        const char *name);

/* Adds those of a list's file, of a backup, or of a folder of lists.
 * ASSAY_E_CORRUPT where one is damaged or something else; the other lists of a
 * folder, and the readable erasures of that one, are added all the same.
 * ASSAY_E_NOT_FOUND also for a folder without lists. ASSAY_E_VERSION,
 * ASSAY_E_LIMIT and the codes of files. */
ASSAY_MUST_CHECK
enum assay_err store_erasures_of_path(struct store_erasures *list, int folder,
                                      const char *name);

/* Writes a list's file. */
ASSAY_MUST_CHECK
enum assay_err store_erasures_write(const struct store_erasures *list, int fd);

/* Makes a list the only readable one in the folder erasures of a ledger. */
ASSAY_MUST_CHECK
enum assay_err store_erasures_save(const struct store_erasures *list,
                                   int dir_fd);

#endif
