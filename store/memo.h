/* SPDX-License-Identifier: Apache-2.0 */
/*
 * memo.h - named files in DIR/cache that spare work. Anybody may delete them,
 * and a crash or another writer may cut them, so their readers check them. They
 * hold no text of records. Not installed.
 */
#ifndef ASSAY_STORE_MEMO_H
#define ASSAY_STORE_MEMO_H

#include "ledger.h"
#include "protocol/buffer.h"

#include <time.h>

/* These two are about the database, and go when it is replaced. */
#define STORE_MEMO_DAMAGE "damage"
#define STORE_MEMO_LAST_CHECK "last-check"

/* The memos whose names begin so don't expire. */
#define STORE_MEMO_SHORT_LINK "short-link-"

/* Reads into an empty buffer, which the caller clears in any case. */
bool store_memo_load(struct store_ledger *ledger, const char *name,
                     struct assay_buffer *content);

/* Writes if it can: a full or read-only disk only costs time. Removes other
 * memos that nobody has written for a month. */
void store_memo_save(struct store_ledger *ledger, const char *name,
                     struct assay_bytes content);

/* The same for a small memo that no reader may find empty or missing meanwhile.
 * It syncs the disk. */
void store_memo_replace(struct store_ledger *ledger, const char *name,
                        struct assay_bytes content);

void store_memo_remove(struct store_ledger *ledger, const char *name);

/* Removes those two from the ledger in a folder. */
void store_memo_forget_database(int dir_fd);

/* Notes that a repair is losing something of the ledger in a folder. This memo
 * doesn't expire, since a backup of any age may have what was lost. */
ASSAY_MUST_CHECK enum assay_err store_memo_note_loss(int dir_fd);
bool store_memo_has_loss_since(struct store_ledger *ledger, time_t since_s);

/* The memos' folder, to be closed; or -1. */
int store_memo_folder(struct store_ledger *ledger);

/* For large memos: the content until it is unmapped, and a new file to write
 * and close, or -1. Whoever reads such a memo must notice if it is cut short.
 */
bool store_memo_map(struct store_ledger *ledger, const char *name,
                    struct assay_bytes *content_out);
void store_memo_unmap(struct assay_bytes content);
int store_memo_create(struct store_ledger *ledger, const char *name);

#endif
