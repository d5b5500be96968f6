/* SPDX-License-Identifier: Apache-2.0 */
/*
 * file.h - captured bytes as a file, for those that are too large for memory.
 * Not installed.
 */
#ifndef ASSAY_STORE_CAPTURES_FILE_H
#define ASSAY_STORE_CAPTURES_FILE_H

#include "captures.h"
#include "system/files.h"

/*
 * Opens a held capture for reading; the caller closes *fd_out. A small file is
 * hashed at each call. A large one is hashed when it is stored, and again only
 * if it has changed or the cache was emptied; callers that come meanwhile don't
 * wait for that. ASSAY_E_NOT_FOUND, ASSAY_E_CORRUPT, ASSAY_E_NOMEM,
 * and the codes of remote.h.
 */
ASSAY_MUST_CHECK
enum assay_err store_captures_open(struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE],
                                   int *fd_out, uint64_t *size_out);

/* The same without a look at the content, for callers that hash it. */
ASSAY_MUST_CHECK
enum assay_err
store_captures_open_unchecked(struct store_ledger *ledger,
                              const uint8_t sha256[ASSAY_HASH_SIZE],
                              int *fd_out, uint64_t *size_out);

/* Of the file, or else of the mark that says that it is in the bucket. False if
 * there is neither. */
bool store_captures_stat(struct store_ledger *ledger,
                         const uint8_t sha256[ASSAY_HASH_SIZE],
                         struct stat *status_out);

/* Fetches nothing. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_captures_size(struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE],
                                   uint64_t *size_out);

/* Hashes a whole file. ASSAY_E_CORRUPT if it has another hash or the disk can't
 * read it; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_captures_check_file(int fd,
                                         const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Notes that a file which was just put in its place has its hash. */
void store_captures_note_sound(struct store_ledger *ledger,
                               const uint8_t sha256[ASSAY_HASH_SIZE],
                               uint64_t size);

#endif
