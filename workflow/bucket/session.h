/* SPDX-License-Identifier: Apache-2.0 */
/*
 * session.h - what all work on a ledger's bucket shares. One session at a time
 * changes the bucket, in all processes.
 *
 * Errors are those of client.h and of files. ASSAY_E_NOT_FOUND means that the
 * ledger has no bucket.
 */
#ifndef ASSAY_WORKFLOW_BUCKET_SESSION_H
#define ASSAY_WORKFLOW_BUCKET_SESSION_H

#include "client.h"
#include "protocol/buffer.h"
#include "settings.h"

#define BUCKET_THREAD_COUNT 8

/* The object that says which ledger has the folder. */
#define BUCKET_OWNER_NAME "assay-ledger"

struct bucket_session {
    struct store_ledger *ledger;
    const struct store_watch *watch; /* Hears of files; may be NULL. */
    struct bucket_settings settings;
    /* The first is for single requests, and has the why of every failure. */
    struct bucket_client clients[BUCKET_THREAD_COUNT];
    int lock;
    uint64_t wait_ms; /* For the lock; then ASSAY_E_BUSY. Endless at first. */
    uint64_t done_count;      /* Files that were moved or read. */
    uint64_t encrypted_count; /* Plain objects that were converted. */
    uint64_t lost_count; /* Files that neither the bucket nor the cache had. */
    struct assay_buffer damaged; /* Hashes of files that can't be moved. */
};

/* It must not be copied afterwards. */
void bucket_session_init(struct bucket_session *session,
                         struct store_ledger *ledger,
                         const struct store_watch *watch);

/* Takes the lock, and reads the settings anew. */
ASSAY_MUST_CHECK
enum assay_err bucket_session_lock(struct bucket_session *session);
void bucket_session_unlock(struct bucket_session *session);

/* With the lock: stores the session's cipher, and none of its other settings.
 */
ASSAY_MUST_CHECK
enum assay_err bucket_session_save_cipher(struct bucket_session *session);

/* Fails if anybody can read the folder, or the bucket keeps versions. */
ASSAY_MUST_CHECK
enum assay_err bucket_session_check_safety(struct bucket_session *session);

typedef enum assay_err (*bucket_file_fn)(struct bucket_client *client,
                                         struct store_ledger *ledger,
                                         const uint8_t *sha256);

/* Does something with each of some hashes, on several threads. Adds those that
 * fail with ASSAY_E_CORRUPT or ASSAY_E_NOT_FOUND to damaged. Goes on after
 * other failures unless nothing succeeds, and returns the last. */
ASSAY_MUST_CHECK
enum assay_err bucket_session_each(struct bucket_session *session,
                                   struct assay_bytes hashes,
                                   bucket_file_fn fn);

/* A phrase on a failure, for the operator. */
const char *bucket_session_why(const struct bucket_session *session,
                               enum assay_err err);

void bucket_session_clear(struct bucket_session *session);

#endif
