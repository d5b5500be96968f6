/* SPDX-License-Identifier: Apache-2.0 */
/*
 * captures.h - captured bytes: files by their SHA-256, apart from the
 * records, written aside, synced and renamed, never twice.
 */
#ifndef ASSAY_STORE_CAPTURES_CAPTURES_H
#define ASSAY_STORE_CAPTURES_CAPTURES_H

#include "../ledger.h"

struct store_capture_info {
    uint8_t sha256[ASSAY_HASH_SIZE];
    uint64_t size;
    bool was_held; /* The bytes were there already. */
};

/*
 * Copies what fd gives, up to its end, into the store. ASSAY_E_LIMIT when it
 * is longer than max_bytes; nothing is left behind then or on ASSAY_E_FULL,
 * ASSAY_E_IO. Memory used does not depend on the size.
 */
ASSAY_MUST_CHECK
enum assay_err store_captures_put(struct store_ledger *ledger, int fd,
                                  uint64_t max_bytes,
                                  struct store_capture_info *info_out);

/* Reads a held capture into memory; free it with store_captures_release. The
 * bytes are hashed again: ASSAY_E_CORRUPT when they are not what their name
 * says, or the disk cannot read them. ASSAY_E_NOT_FOUND, ASSAY_E_NOMEM,
 * ASSAY_E_LIMIT above 80 MiB, the most that a page can have with its headers;
 * any record can call a video a page. ASSAY_E_REMOTE if the file is in a bucket
 * and not in the cache; only the programs can fetch it. */
ASSAY_MUST_CHECK
enum assay_err store_captures_read(struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE],
                                   struct assay_bytes *bytes_out);
void store_captures_release(struct assay_bytes bytes);

/* Whether a file of that name is on the disk or in the bucket (its content
 * unchecked). */
bool store_captures_has(struct store_ledger *ledger,
                        const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Drops the bytes (erasure). ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_captures_drop(struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Calls visit for every file under captures/, until it returns false. state is
 * ASSAY_OK, ASSAY_E_CORRUPT if name and hash differ, or why it can't be read.
 * A file that goes away during the walk is passed over. */
ASSAY_MUST_CHECK
enum assay_err store_captures_verify(struct store_ledger *ledger,
                                     bool (*visit)(void *context,
                                                   const char *path,
                                                   enum assay_err state),
                                     void *context);

#endif
