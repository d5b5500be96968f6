/* SPDX-License-Identifier: Apache-2.0 */
#include "move.h"

#include "abandoned.h"
#include "listing.h"
#include "owner.h"
#include "saved_file.h"
#include "store/captures/remote.h"
#include "store/captures/remote_marks.h"
#include "store/contents.h"
#include "store/write/erase_aside.h"
#include "survey.h"
#include "system/array.h"
#include "system/tree.h"

#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <unistd.h>

/* Erasures, and the checks of the bucket, get their turn after so many uploads.
 */
#define BATCH_LEN ((size_t)64 * ASSAY_HASH_SIZE)

#define CLAIM STORE_PATH_BUCKET "/claim-"

struct flag {
    char path[sizeof(CLAIM) + BUCKET_OWNER_SIZE];
};

static enum assay_err unlock(struct bucket_session *session, enum assay_err err)
{
    bucket_session_unlock(session);
    return err;
}

static void leave_out(struct assay_buffer *hashes, struct assay_buffer *others)
{
    size_t len = 0;

    (void)system_array_unique(others, ASSAY_HASH_SIZE, store_captures_compare);
    for (size_t at = 0; at < hashes->len; at += ASSAY_HASH_SIZE) {
        if (!system_array_has(others, hashes->data + at, ASSAY_HASH_SIZE,
                              store_captures_compare)) {
            memmove(hashes->data + len, hashes->data + at, ASSAY_HASH_SIZE);
            len += ASSAY_HASH_SIZE;
        }
    }
    hashes->len = len;
}

/* --- The beginning */

/* This flag stands for an owner from before the bucket has it until the
 * settings have it, so that a move which is killed in between knows it again.
 */
static struct flag claim_flag(const char *owner)
{
    struct flag flag;

    (void)snprintf(flag.path, sizeof(flag.path), CLAIM "%s", owner);
    return flag;
}

static enum assay_err begin_claim(const struct bucket_session *session)
{
    int folder = -1;
    const enum assay_err err = system_files_folder(
        store_ledger_dir_fd(session->ledger), STORE_PATH_BUCKET, true, &folder);

    system_files_close(folder);
    return err == ASSAY_OK
               ? bucket_flag_set(session->ledger,
                                 claim_flag(session->settings.owner).path)
               : err;
}

/* The flag's folder goes too, if it is empty. */
static void end_claim(const struct bucket_session *session)
{
    const int top = store_ledger_dir_fd(session->ledger);

    (void)unlinkat(top, claim_flag(session->settings.owner).path, 0);
    (void)unlinkat(top, STORE_PATH_BUCKET, AT_REMOVEDIR);
}

/* As bucket_owner_read, for a ledger without a bucket. It may have abandoned
 * this folder, or come from a backup that is older than the move. A folder that
 * it only began to claim has no files yet, and counts as free. */
static enum assay_err recognise(struct bucket_session *session,
                                struct bucket_owner *owner_out)
{
    const enum assay_err found = bucket_owner_read(session, owner_out);
    enum assay_err err = assay_allow_not_found(found);

    if (found == ASSAY_OK &&
        bucket_flag_is_set(session->ledger, claim_flag(owner_out->name).path)) {
        memcpy(session->settings.owner, owner_out->name, BUCKET_OWNER_SIZE);
        return ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK) {
        err = bucket_abandoned_find_key(session, owner_out);
    }
    if (bucket_owner_has_key(owner_out, &session->settings.cipher)) {
        memcpy(session->settings.owner, owner_out->name, BUCKET_OWNER_SIZE);
    }
    return err == ASSAY_OK ? found : err;
}

/* *is_new_out: the folder had no owner. */
static enum assay_err claim(struct bucket_session *session, bool is_first,
                            bool is_same, bool *is_new_out)
{
    struct bucket_client *client = session->clients;
    const bool may_be_new =
        is_first || (is_same && bucket_owner_may_change(session->ledger));
    struct bucket_owner owner;
    enum assay_err err = bucket_refuse_versions(client);

    if (err == ASSAY_OK) {
        err = is_first ? recognise(session, &owner)
                       : bucket_owner_read(session, &owner);
    }
    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    if (!may_be_new && !bucket_owner_may_change(session->ledger)) {
        return bucket_owner_prepare_change(session);
    }
    if (!may_be_new) {
        return bucket_fail(
            client,
            "the ledger has its files in another bucket. Copy all its objects "
            "to the new bucket, or first run: assay files move disk");
    }
    *is_new_out = true;
    err = is_first ? begin_claim(session) : ASSAY_OK;
    return err == ASSAY_OK ? bucket_owner_write(session) : err;
}

/* Also after Ctrl-C, and without a word of its own failure. */
static void give_up_claim(const struct bucket_session *session)
{
    struct bucket_client client = {.address = &session->settings.address,
                                   .stop_fd = -1};

    if (bucket_delete(&client, BUCKET_OWNER_NAME) == ASSAY_OK) {
        end_claim(session);
    }
    bucket_client_close(&client);
}

static enum assay_err check_copied(struct bucket_session *session)
{
    uint64_t count = 0;
    const enum assay_err err = bucket_survey_check(session, false, &count);

    return err == ASSAY_OK && session->damaged.len > 0
               ? bucket_fail(session->clients,
                             "objects that were not copied to the new bucket "
                             "yet: %zu. Stop the node, and copy them",
                             session->damaged.len / ASSAY_HASH_SIZE)
               : err;
}

static enum assay_err take_folder(struct bucket_session *session, bool is_first,
                                  bool is_same)
{
    struct store_ledger *ledger = session->ledger;
    bool is_new = false;
    enum assay_err err = claim(session, is_first, is_same, &is_new);

    if (err == ASSAY_OK) {
        err = bucket_owner_check(session);
    }
    if (err == ASSAY_OK) {
        err = bucket_session_check_safety(session);
    }
    if (err == ASSAY_OK && is_first) {
        err = store_marks_begin(ledger);
        err = err == ASSAY_OK && is_new
                  ? bucket_flag_set(ledger, STORE_PATH_BUCKET_IN_USE)
                  : err;
    } else if (err == ASSAY_OK && !is_same) {
        err = check_copied(session);
    }
    if (err == ASSAY_OK) {
        err = bucket_settings_save(ledger, &session->settings);
    }
    if (err == ASSAY_OK) {
        end_claim(session);
    } else if (is_new) {
        give_up_claim(session);
    }
    return err;
}

enum assay_err bucket_move_begin(struct bucket_session *session,
                                 const struct bucket_settings *wanted)
{
    struct bucket_settings *settings = &session->settings;
    uint8_t random[BUCKET_OWNER_SIZE / 2];
    enum assay_err err = bucket_session_lock(session);
    const bool is_first = err == ASSAY_E_NOT_FOUND;
    const bool is_same =
        strcmp(settings->address.url, wanted->address.url) == 0;

    if (err != ASSAY_OK && !is_first) {
        return unlock(session, err);
    }
    if (is_first) {
        randombytes_buf(random, sizeof(random));
        (void)sodium_bin2hex(settings->owner, BUCKET_OWNER_SIZE, random,
                             sizeof(random));
        err = bucket_owner_make_key(session->ledger, &settings->cipher);
    }
    settings->address = wanted->address;
    settings->cache_size = wanted->cache_size;
    settings->is_leaving = false;
    settings->is_in_backups = wanted->is_in_backups;
    if (err == ASSAY_OK) {
        err = take_folder(session, is_first, is_same);
    }
    if (err == ASSAY_OK && is_first) {
        err = bucket_session_lock(session);
    }
    return unlock(session, err == ASSAY_OK ? bucket_survey_mend(session) : err);
}

enum assay_err bucket_move_recover(struct bucket_session *session)
{
    enum assay_err err = bucket_session_lock(session);

    if (err != ASSAY_OK ||
        bucket_flag_is_set(session->ledger, BUCKET_SURVEYED)) {
        return unlock(session, err);
    }
    err = bucket_owner_check(session);
    return unlock(session, err == ASSAY_OK ? bucket_survey_mend(session) : err);
}

/* --- Deleting */

/* A page is set aside before it is doomed, so the doomed are listed first. */
enum assay_err bucket_move_list_doomed(struct store_ledger *ledger,
                                       bool is_leaving,
                                       struct assay_buffer *hashes)
{
    struct assay_buffer kept = {0};
    enum assay_err err =
        store_marks_list(ledger, STORE_PATH_BUCKET_DOOMED, hashes);

    if (err == ASSAY_OK && hashes->len > 0) {
        err = store_erase_aside_objects(ledger, &kept);
    }
    if (err == ASSAY_OK && hashes->len > 0 && !is_leaving) {
        err = store_marks_list(ledger, STORE_PATH_CAPTURES, &kept);
    }
    leave_out(hashes, &kept);
    assay_buffer_clear(&kept);
    return err;
}

static enum assay_err delete_object(struct bucket_client *client,
                                    struct store_ledger *ledger,
                                    const uint8_t *sha256)
{
    if (!store_marks_is_doomed(ledger, sha256)) {
        return ASSAY_OK;
    }
    const enum assay_err err = bucket_file_delete(client, sha256);

    if (err == ASSAY_OK) {
        store_marks_deleted(ledger, sha256);
    }
    return err;
}

/* With the lock. A bucket that has become public is the more reason to delete.
 */
static enum assay_err delete_all(struct bucket_session *session,
                                 const struct assay_buffer *hashes)
{
    const uint64_t done_count = session->done_count;
    enum assay_err err =
        hashes->len > 0 ? bucket_owner_prepare_change(session) : ASSAY_OK;

    if (err == ASSAY_OK && hashes->len > 0) {
        err = bucket_session_each(session, assay_buffer_bytes(hashes),
                                  delete_object);
        err = err == ASSAY_OK ? bucket_refuse_versions(session->clients) : err;
    }
    session->done_count = done_count;
    return err;
}

static enum assay_err delete_doomed(struct bucket_session *session)
{
    struct assay_buffer hashes = {0};
    enum assay_err err = bucket_move_list_doomed(
        session->ledger, session->settings.is_leaving, &hashes);

    if (err == ASSAY_OK) {
        err = delete_all(session, &hashes);
    }
    assay_buffer_clear(&hashes);
    return err;
}

enum assay_err bucket_move_delete(struct bucket_session *session)
{
    const enum assay_err err = bucket_session_lock(session);

    return unlock(session, err == ASSAY_OK ? delete_doomed(session) : err);
}

/* --- Up */

static enum assay_err upload_batch(struct bucket_session *session,
                                   struct assay_bytes hashes,
                                   bucket_file_fn upload)
{
    enum assay_err err = bucket_session_lock(session);

    if (err != ASSAY_OK || session->settings.is_leaving) {
        return unlock(session, err);
    }
    err = delete_doomed(session);
    if (err == ASSAY_OK) {
        err = bucket_owner_prepare_change(session);
    }
    if (err == ASSAY_OK) {
        err = bucket_session_check_safety(session);
    }
    if (err == ASSAY_OK) {
        err = bucket_session_each(session, hashes, upload);
    }
    return unlock(session, err);
}

/* One file that the store refuses must not hold up the others. */
static enum assay_err upload_all(struct bucket_session *session,
                                 struct assay_bytes all, bucket_file_fn upload)
{
    enum assay_err err = ASSAY_OK;
    enum assay_err last = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < all.len; at += BATCH_LEN) {
        const size_t len = all.len - at < BATCH_LEN ? all.len - at : BATCH_LEN;
        const uint64_t done_count = session->done_count;

        err = upload_batch(session, (struct assay_bytes){all.data + at, len},
                           upload);
        last = err == ASSAY_OK ? last : err;
        if (session->done_count > done_count) {
            (void)store_remote_trim(session->ledger,
                                    session->settings.cache_size);
            err = err == ASSAY_E_REMOTE ? ASSAY_OK : err;
        }
    }
    return last;
}

enum assay_err bucket_move_up(struct bucket_session *session)
{
    struct assay_buffer all = {0};
    enum assay_err err = bucket_move_recover(session);

    if (err == ASSAY_OK) {
        err = bucket_move_delete(session);
    }
    if (err == ASSAY_OK) {
        err = store_marks_list(session->ledger, STORE_PATH_CAPTURES, &all);
        leave_out(&all, &session->damaged);
    }
    if (err == ASSAY_OK) {
        err = upload_all(session, assay_buffer_bytes(&all), bucket_file_upload);
    }
    assay_buffer_clear(&all);
    return err;
}

/* --- Encrypting */

/* The key is on the disk before anything in the bucket depends on it. */
static enum assay_err begin_encrypting(struct bucket_session *session)
{
    struct bucket_cipher *cipher = &session->settings.cipher;
    enum assay_err err = bucket_session_lock(session);

    if (err == ASSAY_OK) {
        err = bucket_owner_prepare_change(session);
    }
    if (err != ASSAY_OK || cipher->is_on) {
        return unlock(session, err);
    }
    cipher->has_plain = true;
    err = bucket_owner_make_key(session->ledger, cipher);
    if (err == ASSAY_OK) {
        err = bucket_session_save_cipher(session);
    }
    return unlock(session, err == ASSAY_OK ? bucket_owner_write(session) : err);
}

/* Deletes what was erased during the last batch, and sees what is left. */
static enum assay_err end_encrypting(struct bucket_session *session)
{
    enum assay_err err = bucket_session_lock(session);

    if (err == ASSAY_OK) {
        err = session->settings.is_leaving ? ASSAY_E_BUSY
                                           : delete_doomed(session);
    }
    return unlock(session, err == ASSAY_OK ? bucket_survey_mend(session) : err);
}

/* It goes by the listing, which also has what a retraction keeps aside. */
enum assay_err bucket_move_encrypt(struct bucket_session *session)
{
    const uint64_t done_count = session->done_count;
    struct assay_buffer plain = {0};
    enum assay_err err = begin_encrypting(session);

    if (err == ASSAY_OK) {
        err = bucket_survey_list_plain(session, &plain);
    }
    if (err == ASSAY_OK) {
        err = upload_all(session, assay_buffer_bytes(&plain),
                         bucket_file_encrypt);
    }
    session->encrypted_count = session->done_count - done_count;
    session->done_count = done_count;
    assay_buffer_clear(&plain);
    return err == ASSAY_OK ? end_encrypting(session) : err;
}

/* --- Back */

static enum assay_err bring_back(struct bucket_client *client,
                                 struct store_ledger *ledger,
                                 const uint8_t *sha256)
{
    const struct store_mark_path path =
        store_mark_path(STORE_PATH_CAPTURES, sha256);

    if (store_capture_verify(store_ledger_dir_fd(ledger), path.text, sha256) ==
        ASSAY_OK) {
        return ASSAY_OK;
    }
    const enum assay_err err =
        bucket_file_download(client, ledger, sha256, false);

    if (err == ASSAY_OK) {
        (void)store_remote_uncache(ledger, sha256);
    }
    return err == ASSAY_E_BODY ? ASSAY_E_CORRUPT : err;
}

static enum assay_err check_nothing_aside(struct bucket_session *session)
{
    struct assay_buffer kept = {0};
    enum assay_err err = store_erase_aside_objects(session->ledger, &kept);

    if (err == ASSAY_OK && kept.len > 0) {
        err = bucket_fail(session->clients,
                          "the files are on the disk, but the bucket keeps "
                          "what a retraction erased for seven days. Run the "
                          "command again then. See: assay erasures list");
    }
    assay_buffer_clear(&kept);
    return err;
}

static enum assay_err empty_bucket(struct bucket_session *session,
                                   struct assay_buffer *hashes)
{
    struct store_ledger *ledger = session->ledger;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < hashes->len;
         at += ASSAY_HASH_SIZE) {
        err = store_marks_doom(ledger, hashes->data + at);
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    hashes->len = 0;
    if (err == ASSAY_OK) {
        err = store_marks_list(ledger, STORE_PATH_BUCKET_STORED, hashes);
    }
    if (err == ASSAY_OK && hashes->len > 0) {
        return ASSAY_E_BUSY; /* An erasure was lifted meanwhile. */
    }
    if (err == ASSAY_OK) {
        err = delete_doomed(session);
    }
    if (err == ASSAY_OK) {
        err = check_nothing_aside(session);
    }
    return err == ASSAY_OK ? bucket_delete(session->clients, BUCKET_OWNER_NAME)
                           : err;
}

static enum assay_err forget_bucket(struct store_ledger *ledger)
{
    const int top = store_ledger_dir_fd(ledger);
    const enum assay_err err =
        system_tree_remove(top, STORE_PATH_BUCKET_SETTINGS);

    return err == ASSAY_OK ? system_tree_remove(top, STORE_PATH_BUCKET) : err;
}

static enum assay_err leave(struct bucket_session *session,
                            struct assay_buffer *hashes)
{
    const enum assay_err err = bucket_owner_may_change(session->ledger)
                                   ? empty_bucket(session, hashes)
                                   : ASSAY_OK;

    return err == ASSAY_OK ? forget_bucket(session->ledger) : err;
}

enum assay_err bucket_move_back(struct bucket_session *session)
{
    struct assay_buffer hashes = {0};
    enum assay_err err = bucket_session_lock(session);

    if (err == ASSAY_OK && !session->settings.is_leaving &&
        bucket_owner_may_change(session->ledger)) {
        err = bucket_owner_check(session);
    } else if (err == ASSAY_OK) {
        err = bucket_owner_check_key(session);
    }
    if (err == ASSAY_OK) {
        session->settings.is_leaving = true;
        err = bucket_settings_save(session->ledger, &session->settings);
    }
    if (err == ASSAY_OK) {
        err = bucket_survey_mend(session);
    }
    if (err == ASSAY_OK) {
        err = store_marks_list(session->ledger, STORE_PATH_BUCKET_STORED,
                               &hashes);
    }
    /* Without the lock, so that erasures don't wait. */
    bucket_session_unlock(session);
    if (err == ASSAY_OK) {
        err = bucket_session_each(session, assay_buffer_bytes(&hashes),
                                  bring_back);
    }
    if (err == ASSAY_OK && session->damaged.len == 0) {
        err = bucket_session_lock(session);
        if (err == ASSAY_OK) {
            err = session->settings.is_leaving ? leave(session, &hashes)
                                               : ASSAY_E_BUSY;
        }
    }
    assay_buffer_clear(&hashes);
    return unlock(session, err);
}

enum assay_err bucket_move_abandon(struct bucket_session *session)
{
    struct store_ledger *ledger = session->ledger;
    struct assay_buffer hashes = {0};
    enum assay_err err = bucket_session_lock(session);

    if (err == ASSAY_OK) {
        err = bucket_owner_check(session);
    }
    if (err != ASSAY_E_REMOTE) {
        return unlock(session, err == ASSAY_OK ? ASSAY_E_EXISTS : err);
    }
    err = bucket_abandoned_keep_key(session);
    if (err == ASSAY_OK) {
        err = store_marks_list(ledger, STORE_PATH_BUCKET_STORED, &hashes);
    }
    for (size_t at = 0; err == ASSAY_OK && at < hashes.len;
         at += ASSAY_HASH_SIZE) {
        err = store_marks_lost(ledger, hashes.data + at);
        if (store_captures_has(ledger, hashes.data + at)) {
            session->done_count++;
        } else {
            session->lost_count++;
        }
    }
    assay_buffer_clear(&hashes);
    return unlock(session, err == ASSAY_OK ? forget_bucket(ledger) : err);
}
