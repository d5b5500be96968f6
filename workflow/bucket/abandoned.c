/* SPDX-License-Identifier: Apache-2.0 */
#include "abandoned.h"

#include "listing.h"
#include "store/contents.h"
#include "store/handle.h"
#include "system/aside.h"
#include "system/tree.h"

#include <sodium.h>
#include <stdio.h>

#define SUFFIX ".bucket"

struct search {
    struct bucket_session *session;
    const struct bucket_owner *owner;
    struct bucket_cipher kept;
    bool fits;
};

static enum assay_err try_object(void *context,
                                 const struct bucket_object *object)
{
    struct search *search = context;
    uint8_t hash[ASSAY_HASH_SIZE];

    search->fits |= bucket_cipher_read_name(&search->kept, object->name, hash);
    return ASSAY_OK;
}

static enum assay_err try_key(void *context,
                              const struct system_tree_entry *entry)
{
    struct search *search = context;
    const char *suffix = strrchr(entry->name, '.');
    struct stat status;
    size_t len = 0;
    int fd = -1;

    if (search->fits || suffix == NULL || strcmp(suffix, SUFFIX) != 0) {
        return ASSAY_OK;
    }
    enum assay_err err =
        system_files_open(entry->folder, entry->name, &fd, &status);

    if (err == ASSAY_OK) {
        err = system_files_read(fd, search->kept.key, BUCKET_CIPHER_KEY_SIZE,
                                &len);
    }
    system_files_close(fd);
    if (err != ASSAY_OK || len != BUCKET_CIPHER_KEY_SIZE) {
        return assay_allow_not_found(err);
    }
    search->fits = bucket_owner_has_key(search->owner, &search->kept);
    return search->owner->key_id.text[0] == '\0'
               ? bucket_list(search->session->clients, try_object, search)
               : ASSAY_OK;
}

enum assay_err bucket_abandoned_keep_key(const struct bucket_session *session)
{
    const struct bucket_cipher *cipher = &session->settings.cipher;
    char name[BUCKET_NAME_LEN + sizeof(SUFFIX)];
    int folder = -1;

    if (!cipher->is_on) {
        return ASSAY_OK;
    }
    (void)snprintf(name, sizeof(name), "%s" SUFFIX,
                   bucket_cipher_id(cipher).text);
    enum assay_err err = system_files_folder(
        store_ledger_dir_fd(session->ledger), STORE_PATH_KEYS, true, &folder);

    if (err == ASSAY_OK) {
        err = system_aside_replace(
            folder, name,
            (struct assay_bytes){cipher->key, sizeof(cipher->key)});
    }
    system_files_close(folder);
    return err;
}

enum assay_err bucket_abandoned_find_key(struct bucket_session *session,
                                         const struct bucket_owner *owner)
{
    struct search search = {session, owner, {.is_on = true}, false};
    const enum assay_err err =
        system_tree_walk(store_ledger_dir_fd(session->ledger), STORE_PATH_KEYS,
                         try_key, &search);

    if (search.fits) {
        session->settings.cipher = search.kept;
    }
    sodium_memzero(search.kept.key, sizeof(search.kept.key));
    return err;
}
