/* SPDX-License-Identifier: Apache-2.0 */
#include "settings.h"

#include "store/contents.h"
#include "store/handle.h"
#include "system/aside.h"
#include "system/tree.h"

#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define FILE_MAX 8192
#define ENCRYPTION_FORM "{s:s, s:s, s:b}"

static bool copy(char *field, size_t size, const char *text)
{
    return (size_t)snprintf(field, size, "%s", text) < size;
}

static bool unpack_encryption(json_t *encryption, struct bucket_cipher *cipher,
                              const char **owner_out)
{
    const char *key = "";
    int has_plain = 0;
    const bool is_whole =
        json_unpack(encryption, ENCRYPTION_FORM, "key", &key, "owner",
                    owner_out, "has_plain", &has_plain) == 0;

    cipher->is_on = true;
    cipher->has_plain = has_plain != 0;
    return is_whole && strlen(key) == 2 * sizeof(cipher->key) &&
           sodium_hex2bin(cipher->key, sizeof(cipher->key), key, strlen(key),
                          NULL, NULL, NULL) == 0;
}

static bool unpack(json_t *document, struct bucket_settings *settings)
{
    struct bucket_address *address = &settings->address;
    const char *url = "";
    const char *region = "";
    const char *key = "";
    const char *secret = "";
    const char *owner = NULL;
    json_t *encryption = NULL;
    json_int_t cache_size = 0;
    int is_leaving = 0;
    int is_in_backups = 0;
    const bool is_whole =
        json_unpack(document, "{s:s, s:s, s:s, s:s, s?s, s:I, s:b, s?b, s?o}",
                    "url", &url, "region", &region, "key", &key, "secret",
                    &secret, "owner", &owner, "cache_size", &cache_size,
                    "is_leaving", &is_leaving, "is_in_backups", &is_in_backups,
                    "encryption", &encryption) == 0 &&
        (encryption == NULL ||
         unpack_encryption(encryption, &settings->cipher, &owner));

    settings->cache_size = (uint64_t)cache_size;
    settings->is_leaving = is_leaving != 0;
    settings->is_in_backups = is_in_backups != 0;
    return is_whole && owner != NULL && cache_size >= 0 &&
           bucket_address_set_url(address, url) &&
           copy(address->region, BUCKET_TEXT_SIZE, region) &&
           copy(address->key, BUCKET_TEXT_SIZE, key) &&
           copy(address->secret, BUCKET_TEXT_SIZE, secret) &&
           copy(settings->owner, BUCKET_OWNER_SIZE, owner);
}

/* Programs that know no encryption miss the owner, and so refuse the file. They
 * would drop the key, and take all files for lost. */
static json_t *pack(const struct bucket_settings *settings)
{
    const struct bucket_address *address = &settings->address;
    const struct bucket_cipher *cipher = &settings->cipher;
    char key[2 * sizeof(cipher->key) + 1];

    (void)sodium_bin2hex(key, sizeof(key), cipher->key, sizeof(cipher->key));
    json_t *last =
        cipher->is_on
            ? json_pack(ENCRYPTION_FORM, "key", key, "owner", settings->owner,
                        "has_plain", (int)cipher->has_plain)
            : json_string(settings->owner);

    return json_pack("{s:s, s:s, s:s, s:s, s:I, s:b, s:b, s:o}", "url",
                     address->url, "region", address->region, "key",
                     address->key, "secret", address->secret, "cache_size",
                     (json_int_t)settings->cache_size, "is_leaving",
                     (int)settings->is_leaving, "is_in_backups",
                     (int)settings->is_in_backups,
                     cipher->is_on ? "encryption" : "owner", last);
}

enum assay_err bucket_settings_load(struct store_ledger *ledger,
                                    struct bucket_settings *settings_out)
{
    struct bucket_settings settings = {.cache_size = 0};
    struct stat status;
    uint8_t text[FILE_MAX];
    size_t len = 0;
    int fd = -1;
    enum assay_err err = system_files_open(
        store_ledger_dir_fd(ledger), STORE_PATH_BUCKET_SETTINGS, &fd, &status);

    if (err == ASSAY_OK) {
        err = system_files_read(fd, text, sizeof(text), &len);
    }
    system_files_close(fd);
    if (err != ASSAY_OK) {
        return err;
    }
    json_t *document = json_loadb((const char *)text, len, 0, NULL);
    const bool is_whole = document != NULL && unpack(document, &settings);

    json_decref(document);
    if (is_whole) {
        *settings_out = settings;
    }
    return is_whole ? ASSAY_OK : ASSAY_E_CORRUPT;
}

enum assay_err bucket_settings_save(struct store_ledger *ledger,
                                    const struct bucket_settings *settings)
{
    json_t *document = pack(settings);
    char *text = json_dumps(document, JSON_INDENT(2));
    const char *name = NULL;
    int folder = -1;
    enum assay_err err = text == NULL
                             ? ASSAY_E_NOMEM
                             : system_tree_parent(store_ledger_dir_fd(ledger),
                                                  STORE_PATH_BUCKET_SETTINGS,
                                                  true, &folder, &name);

    if (err == ASSAY_OK) {
        system_aside_sweep(folder);
        err = system_aside_replace(folder, name, assay_bytes_of(text));
    }
    system_files_close(folder);
    free(text);
    json_decref(document);
    return err;
}

bool bucket_settings_is_encrypted(const struct bucket_settings *settings)
{
    return settings->cipher.is_on && !settings->cipher.has_plain;
}

bool bucket_flag_is_set(struct store_ledger *ledger, const char *path)
{
    return faccessat(store_ledger_dir_fd(ledger), path, F_OK, AT_EACCESS) == 0;
}

enum assay_err bucket_flag_set(struct store_ledger *ledger, const char *path)
{
    const int fd = openat(store_ledger_dir_fd(ledger), path,
                          O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    const enum assay_err err =
        fd < 0 ? system_files_err(errno) : system_files_sync(fd);

    system_files_close(fd);
    return err;
}
