/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cache.h - what was worked out from captured bytes, kept in DIR/cache so that
 * it isn't worked out again. Not installed.
 *
 * Anybody may delete it at any time. An entry counts only while the capture's
 * file is the very one that it was made from, unchanged. So an entry that is
 * damaged, or was copied from another machine, is the same as none.
 */
#ifndef ASSAY_STORE_CAPTURES_CACHE_H
#define ASSAY_STORE_CAPTURES_CACHE_H

#include "captures.h"
#include "protocol/buffer.h"

#include <limits.h>
#include <time.h>

/* Where an answer is kept. */
struct store_cache_slot {
    struct store_ledger *ledger; /* NULL where the capture is not here. */
    uint8_t sha256[ASSAY_HASH_SIZE];
    uint8_t key[ASSAY_HASH_SIZE];
    uint64_t file[4]; /* The capture's inode, size and time of change. */
    bool is_ours;     /* This user owns the capture's file. */
};

/* The slot for a question about a capture, given in pieces. Get it before you
 * read the capture. */
struct store_cache_slot store_cache_slot(struct store_ledger *ledger,
                                         const uint8_t sha256[ASSAY_HASH_SIZE],
                                         const struct assay_bytes *question,
                                         size_t count);

/* Whether an answer is kept. The caller then clears it. */
bool store_cache_get(const struct store_cache_slot *slot,
                     struct assay_buffer *answer_out);

/* Keeps an answer if it can: a full or read-only disk only costs time. */
void store_cache_put(const struct store_cache_slot *slot,
                     struct assay_bytes answer);

/* From now on, the process keeps no answers. Call it before threads start. */
void store_cache_keep_none(void);

/* Makes a private folder for a copy that a person opens, where an erasure finds
 * it. Errors are those of files. */
ASSAY_MUST_CHECK
enum assay_err store_cache_make_opened(struct store_ledger *ledger,
                                       char path_out[PATH_MAX]);

/* Removes all entries and those folders, durably. */
ASSAY_MUST_CHECK
enum assay_err store_cache_drop(struct store_ledger *ledger);

#endif
