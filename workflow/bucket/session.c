/* SPDX-License-Identifier: Apache-2.0 */
#include "session.h"

#include "listing.h"
#include "store/captures/remote_marks.h"
#include "store/contents.h"
#include "store/handle.h"
#include "store/workers.h"
#include "system/array.h"
#include "system/library.h"
#include "system/lock.h"

#include <poll.h>

#define LOCK_PAUSE_MS 20

/* Hashes that threads work through. */
struct share {
    struct bucket_session *session;
    bucket_file_fn fn;
    pthread_mutex_t lock; /* For all below, and the session's counts. */
    struct assay_bytes rest;
    size_t client_count;
    size_t failures_in_a_row;
    enum assay_err err;
    char why[BUCKET_WHY_SIZE];
};

void bucket_session_init(struct bucket_session *session,
                         struct store_ledger *ledger,
                         const struct store_watch *watch)
{
    *session = (struct bucket_session){
        .ledger = ledger, .watch = watch, .lock = -1, .wait_ms = UINT64_MAX};
    for (size_t i = 0; i < BUCKET_THREAD_COUNT; i++) {
        session->clients[i].address = &session->settings.address;
        session->clients[i].cipher = &session->settings.cipher;
        session->clients[i].stop_fd = store_watch_stop_fd(watch);
    }
}

static enum assay_err wait_for_lock(const struct bucket_session *session)
{
    struct pollfd stop = {.fd = session->clients->stop_fd, .events = POLLIN};

    for (uint64_t ms = 0;
         system_lock_try(session->lock, SYSTEM_LOCK_EXCLUSIVE) == ASSAY_E_BUSY;
         ms += LOCK_PAUSE_MS) {
        if (ms >= session->wait_ms) {
            return ASSAY_E_BUSY;
        }
        if (poll(&stop, 1, LOCK_PAUSE_MS) > 0) {
            return ASSAY_E_STOPPED;
        }
    }
    return ASSAY_OK;
}

enum assay_err bucket_session_lock(struct bucket_session *session)
{
    enum assay_err err =
        bucket_settings_load(session->ledger, &session->settings);

    if (err == ASSAY_OK) {
        err = store_marks_begin(session->ledger);
    }
    if (err == ASSAY_OK) {
        err = system_files_folder(store_ledger_dir_fd(session->ledger),
                                  STORE_PATH_BUCKET_DOOMED, false,
                                  &session->lock);
    }
    if (err == ASSAY_OK) {
        err = wait_for_lock(session);
    }
    return err == ASSAY_OK
               ? bucket_settings_load(session->ledger, &session->settings)
               : err;
}

void bucket_session_unlock(struct bucket_session *session)
{
    system_files_close(session->lock);
    session->lock = -1;
}

enum assay_err bucket_session_save_cipher(struct bucket_session *session)
{
    struct bucket_settings stored;
    const enum assay_err err = bucket_settings_load(session->ledger, &stored);

    stored.cipher = session->settings.cipher;
    return err == ASSAY_OK ? bucket_settings_save(session->ledger, &stored)
                           : err;
}

/* Stores describe their rules in different ways, so it tries to read. */
enum assay_err bucket_session_check_safety(struct bucket_session *session)
{
    struct bucket_client *client = session->clients;
    const enum assay_err err = bucket_request(
        client, &(struct bucket_request){.method = "GET",
                                         .name = BUCKET_OWNER_NAME,
                                         .is_unsigned = true});

    if (err == ASSAY_OK) {
        return bucket_fail(client,
                           "anybody can read the bucket, but saved files "
                           "include those of drafts. Make it private");
    }
    return client->status / 100 == 4 && client->status != 429
               ? bucket_refuse_versions(client)
               : err;
}

static void note_result(struct share *share, const struct bucket_client *client,
                        struct assay_bytes hash, enum assay_err err)
{
    struct bucket_session *session = share->session;

    if (err == ASSAY_E_CORRUPT || err == ASSAY_E_NOT_FOUND) {
        assay_buffer_add(&session->damaged, hash);
        err = ASSAY_OK;
    } else if (err == ASSAY_OK) {
        share->failures_in_a_row = 0;
        err = store_watch_tell(session->watch, ++session->done_count, 0);
    }
    if (err != ASSAY_OK && share->err != ASSAY_E_STOPPED) {
        share->failures_in_a_row++;
        share->err = err == ASSAY_E_BODY ? ASSAY_E_REMOTE : err;
        memcpy(share->why, client->why, BUCKET_WHY_SIZE);
    }
}

static void *work(void *context)
{
    struct share *share = context;

    (void)pthread_mutex_lock(&share->lock);
    struct bucket_client *client =
        &share->session->clients[share->client_count++];

    while (share->rest.len > 0 && share->err != ASSAY_E_STOPPED &&
           share->failures_in_a_row < BUCKET_THREAD_COUNT) {
        const struct assay_bytes hash = {share->rest.data, ASSAY_HASH_SIZE};

        share->rest.data += hash.len;
        share->rest.len -= hash.len;
        (void)pthread_mutex_unlock(&share->lock);
        const enum assay_err err =
            share->fn(client, share->session->ledger, hash.data);

        (void)pthread_mutex_lock(&share->lock);
        note_result(share, client, hash, err);
    }
    (void)pthread_mutex_unlock(&share->lock);
    return NULL;
}

enum assay_err bucket_session_each(struct bucket_session *session,
                                   struct assay_bytes hashes, bucket_file_fn fn)
{
    struct share share = {.session = session,
                          .fn = fn,
                          .lock = PTHREAD_MUTEX_INITIALIZER,
                          .rest = hashes};
    const size_t wanted = hashes.len / ASSAY_HASH_SIZE;
    pthread_t threads[BUCKET_THREAD_COUNT];
    size_t count = 0;

    if (wanted > 1) {
        const enum assay_err err = store_workers_start(
            threads,
            (wanted < BUCKET_THREAD_COUNT ? wanted : BUCKET_THREAD_COUNT) - 1,
            work, &share, &count);

        (void)err; /* Fewer threads only take longer. */
    }
    (void)work(&share);
    store_workers_join(threads, count);
    if (share.err != ASSAY_OK) {
        memcpy(session->clients->why, share.why, BUCKET_WHY_SIZE);
    }
    return share.err == ASSAY_OK ? assay_buffer_err(&session->damaged)
                                 : share.err;
}

const char *bucket_session_why(const struct bucket_session *session,
                               enum assay_err err)
{
    if (err == ASSAY_E_CORRUPT) {
        return "the ledger's file " STORE_PATH_BUCKET_SETTINGS
               " is damaged. Copy it from a backup";
    }
    if (err == ASSAY_E_BUSY) {
        return "another program is at work on the bucket";
    }
    return err == ASSAY_E_REMOTE ? session->clients->why
                                 : system_library_phrase(err);
}

void bucket_session_clear(struct bucket_session *session)
{
    bucket_session_unlock(session);
    for (size_t i = 0; i < BUCKET_THREAD_COUNT; i++) {
        bucket_client_close(&session->clients[i]);
    }
    assay_buffer_clear(&session->damaged);
}
