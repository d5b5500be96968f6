/* SPDX-License-Identifier: Apache-2.0 */
/*
 * upload.h - video and sound that a member sends in parts: a file for each
 * under DIR/uploads, which outlives the node's process. Not installed.
 *
 * A file only grows, up to the size that was announced. Once it is a capture,
 * an empty file stays in its place, so that its sender needn't send it again.
 * Works on any thread. Errors are those of files.
 */
#ifndef ASSAY_STORE_CAPTURES_UPLOAD_H
#define ASSAY_STORE_CAPTURES_UPLOAD_H

#include "../ledger.h"
#include "../view.h"
#include "protocol/key.h"

/* Unfinished ones. Beyond that, the one that was idle longest goes, unless it
 * is a colleague's and active. */
#define STORE_UPLOADS_OF_KEY 2
#define STORE_UPLOADS_OF_TEAM 4

/* For so long after its last part, room is kept for the rest of an upload, */
#define STORE_UPLOAD_ACTIVE_S 600

/* and after so long it is deleted, even if finished, unless it was signed. */
#define STORE_UPLOAD_KEPT_S 86400

struct store_upload {
    struct store_ledger *ledger;
    struct assay_id team;
    struct assay_key key;
    uint8_t sha256[ASSAY_HASH_SIZE];
    uint64_t size;
    uint64_t now_s;
};

/* How many more bytes of files leave the ledger's disk room for records. */
uint64_t store_uploads_room(struct store_ledger *ledger);

/* Begins or resumes; *held_out bytes are there. With all active uploads, the
 * rest must fit into what is left of the quota (ASSAY_E_LIMIT) and on the disk
 * (ASSAY_E_FULL). ASSAY_E_BUSY if colleagues use all of the team's places. */
ASSAY_MUST_CHECK
enum assay_err store_upload_begin(const struct store_upload *upload,
                                  uint64_t quota_left, uint64_t *held_out);

/* Adds a part if the file ends at offset. ASSAY_E_NOT_FOUND unless the upload
 * is active, ASSAY_E_LIMIT behind its size. */
ASSAY_MUST_CHECK
enum assay_err store_upload_add(const struct store_upload *upload,
                                uint64_t offset, struct assay_bytes part,
                                uint64_t *held_out);

/* Opens the file for reading. ASSAY_E_NOT_FOUND unless all of it is there. */
ASSAY_MUST_CHECK
enum assay_err store_upload_open(const struct store_upload *upload,
                                 int *fd_out);

/* Makes a capture of that file, whose hash the caller has checked.
 * ASSAY_E_NOT_FOUND if it was deleted meanwhile. */
ASSAY_MUST_CHECK
enum assay_err store_upload_keep(const struct store_upload *upload, int fd);
bool store_upload_is_kept(const struct store_upload *upload);

void store_upload_drop(const struct store_upload *upload);

/* Deletes everybody's uploads of these bytes. */
void store_uploads_drop(struct store_ledger *ledger,
                        const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Deletes the unfinished ones that have expired. */
void store_uploads_sweep(struct store_ledger *ledger, uint64_t now_s);

/* Call this before storing bytes in another way: they no longer expire. */
void store_uploads_claim(struct store_ledger *ledger,
                         const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Whether the time for signing a finished one is over. */
bool store_uploads_are_overdue(struct store_ledger *ledger, uint64_t now_s);

/* ASSAY_E_NOT_FOUND if no capture names the bytes. */
typedef enum assay_err (*store_upload_named_fn)(
    void *context, const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Deletes the bytes of those, unless a capture names them. The caller has begun
 * a batch, so that nobody signs meanwhile. */
void store_uploads_drop_unsigned(struct store_ledger *ledger, uint64_t now_s,
                                 store_upload_named_fn find, void *context);

/* The bytes of all unfinished ones. */
uint64_t store_uploads_held(struct store_ledger *ledger);

#endif
