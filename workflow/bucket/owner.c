/* SPDX-License-Identifier: Apache-2.0 */
#include "owner.h"

#include "store/contents.h"
#include "store/handle.h"
#include "store/keys/node_key.h"
#include "store/url/split.h"

#include <sodium.h>
#include <stdio.h>

/* More than a key file has. */
#define KEY_FILE_MAX 4096

static void copy_word(struct assay_bytes word, char *zeros, size_t size)
{
    if (word.len > 0 && word.len < size) {
        memcpy(zeros, word.data, word.len);
    }
}

static enum assay_err find_key(struct bucket_session *session,
                               const struct bucket_owner *owner)
{
    struct bucket_cipher made = {.has_plain = true};

    if (owner->key_id.text[0] == '\0' ||
        bucket_owner_has_key(owner, &session->settings.cipher)) {
        return ASSAY_OK;
    }
    const enum assay_err err = bucket_owner_make_key(session->ledger, &made);

    if (err != ASSAY_OK) {
        return err;
    }
    if (session->settings.cipher.is_on || !bucket_owner_has_key(owner, &made)) {
        return bucket_fail(
            session->clients,
            "the files are encrypted with a key that this ledger lacks. Copy "
            "the file " STORE_PATH_BUCKET_SETTINGS
            " from the newest backup into the ledger");
    }
    session->settings.cipher = made;
    return session->lock >= 0 ? bucket_session_save_cipher(session) : ASSAY_OK;
}

static enum assay_err check(struct bucket_session *session,
                            struct bucket_owner *owner)
{
    const enum assay_err err = bucket_owner_read(session, owner);

    if (err == ASSAY_E_NOT_FOUND) {
        return bucket_fail(
            session->clients,
            "the object " BUCKET_OWNER_NAME " is gone. If the "
            "folder is still this ledger's, run: assay files move");
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (strcmp(owner->name, session->settings.owner) == 0) {
        return find_key(session, owner);
    }
    return bucket_fail(
        session->clients,
        "this folder has the files of another ledger. Name another folder. If "
        "that ledger is gone for good, %s",
        owner->key_id.text[0] == '\0'
            ? "delete the object " BUCKET_OWNER_NAME " there"
            : "restore its backup, which has the key to the files");
}

enum assay_err bucket_owner_make_key(struct store_ledger *ledger,
                                     struct bucket_cipher *cipher)
{
    uint8_t file[KEY_FILE_MAX];
    struct stat status;
    size_t len = 0;
    int fd = -1;
    enum assay_err err = system_files_open(store_ledger_dir_fd(ledger),
                                           STORE_PATH_NODE_KEY, &fd, &status);

    if (err == ASSAY_OK) {
        err = system_files_read(fd, file, sizeof(file), &len);
    }
    err = assay_allow_not_found(err);
    if (err == ASSAY_OK) {
        /* A file that was cut short may have no secret left. */
        struct store_key_info info;
        const bool is_key = store_node_key_find(ledger, &info) == ASSAY_OK;

        bucket_cipher_init(cipher,
                           (struct assay_bytes){file, is_key ? len : 0});
    }
    system_files_close(fd);
    sodium_memzero(file, sizeof(file));
    return err;
}

enum assay_err bucket_owner_read(struct bucket_session *session,
                                 struct bucket_owner *owner_out)
{
    struct assay_buffer text = {0};
    const enum assay_err err =
        bucket_load(session->clients,
                    (struct bucket_request){.name = BUCKET_OWNER_NAME}, &text);
    struct assay_bytes rest = assay_buffer_bytes(&text);

    *owner_out = (struct bucket_owner){.name = ""};
    if (err == ASSAY_OK && rest.len > 0) {
        copy_word(store_url_cut(&rest, " "), owner_out->name,
                  BUCKET_OWNER_SIZE);
        copy_word(rest, owner_out->key_id.text, sizeof(owner_out->key_id.text));
    }
    assay_buffer_clear(&text);
    return err;
}

enum assay_err bucket_owner_write(struct bucket_session *session)
{
    const struct bucket_settings *settings = &session->settings;
    char both[sizeof(struct bucket_owner)];

    (void)snprintf(both, sizeof(both), "%s %s", settings->owner,
                   bucket_cipher_id(&settings->cipher).text);
    struct bucket_content content = {
        .fd = -1,
        .bytes =
            assay_bytes_of(settings->cipher.is_on ? both : settings->owner)};
    const enum assay_err err = bucket_content_hash(&content);

    return err == ASSAY_OK
               ? bucket_put(session->clients, BUCKET_OWNER_NAME, &content)
               : err;
}

bool bucket_owner_has_key(const struct bucket_owner *owner,
                          const struct bucket_cipher *cipher)
{
    return cipher->is_on &&
           strcmp(owner->key_id.text, bucket_cipher_id(cipher).text) == 0;
}

bool bucket_owner_may_change(struct store_ledger *ledger)
{
    return bucket_flag_is_set(ledger, STORE_PATH_BUCKET_IN_USE);
}

enum assay_err bucket_owner_check(struct bucket_session *session)
{
    struct bucket_owner owner;

    return check(session, &owner);
}

enum assay_err bucket_owner_check_key(struct bucket_session *session)
{
    struct bucket_owner owner;
    const enum assay_err err = bucket_owner_read(session, &owner);

    return err == ASSAY_OK && strcmp(owner.name, session->settings.owner) == 0
               ? find_key(session, &owner)
               : assay_allow_not_found(err);
}

enum assay_err bucket_owner_prepare_change(struct bucket_session *session)
{
    struct bucket_owner owner;

    if (!bucket_owner_may_change(session->ledger)) {
        return bucket_fail(session->clients,
                           "this ledger was restored, and only reads the "
                           "bucket. If it replaces the old ledger, run: "
                           "assay files move --take-over");
    }
    const enum assay_err err = check(session, &owner);

    return err == ASSAY_OK && session->settings.cipher.is_on &&
                   owner.key_id.text[0] == '\0'
               ? bucket_owner_write(session)
               : err;
}
