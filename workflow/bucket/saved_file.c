/* SPDX-License-Identifier: Apache-2.0 */
#include "saved_file.h"

#include "store/captures/file.h"
#include "store/captures/remote_marks.h"
#include "store/contents.h"
#include "store/handle.h"
#include "system/aside.h"

#include <errno.h>
#include <unistd.h>

/* Set the first three. */
struct reading {
    const uint8_t *sha256;
    uint64_t size_max;
    int fd; /* Gets a copy; or -1. */

    uint64_t size;
    struct assay_hasher hasher;
    struct bucket_chunks chunks;
};

static const struct bucket_cipher plain = {.is_on = false};

static enum assay_err take_plain(void *context, struct assay_bytes piece)
{
    struct reading *reading = context;

    if (piece.len > reading->size_max - reading->size) {
        return ASSAY_E_BODY;
    }
    reading->size += piece.len;
    assay_hasher_add(&reading->hasher, piece);
    return reading->fd < 0 ? ASSAY_OK : system_files_write(reading->fd, piece);
}

static enum assay_err take_encrypted(void *context, struct assay_bytes piece)
{
    struct reading *reading = context;

    return bucket_chunks_decrypt(&reading->chunks, piece, take_plain, reading);
}

static bool is_bad_object(enum assay_err err)
{
    return err == ASSAY_E_BODY || err == ASSAY_E_NOT_FOUND;
}

static enum assay_err read_object(struct bucket_client *client,
                                  const struct bucket_cipher *cipher,
                                  struct reading *reading)
{
    const struct bucket_name name = bucket_cipher_name(cipher, reading->sha256);
    struct bucket_request request = {.method = "GET",
                                     .name = name.text,
                                     .take = cipher->is_on ? take_encrypted
                                                           : take_plain,
                                     .context = reading};
    uint8_t hash[ASSAY_HASH_SIZE];

    if (reading->fd >= 0 && reading->size > 0 &&
        (ftruncate(reading->fd, 0) != 0 ||
         lseek(reading->fd, 0, SEEK_SET) != 0)) {
        return system_files_err(errno);
    }
    reading->size = 0;
    assay_hasher_init(&reading->hasher);
    bucket_chunks_init(&reading->chunks, cipher, reading->sha256);
    enum assay_err err = bucket_request(client, &request);

    if (err == ASSAY_OK && cipher->is_on) {
        err = bucket_chunks_finish(&reading->chunks, take_plain, reading);
    }
    bucket_chunks_clear(&reading->chunks);
    assay_hasher_end(&reading->hasher, hash);
    if (err == ASSAY_OK && memcmp(hash, reading->sha256, sizeof(hash)) != 0) {
        err = ASSAY_E_BODY;
    }
    if (is_bad_object(err)) {
        (void)bucket_fail(client, "the object %s %s", name.text,
                          err == ASSAY_E_BODY ? "does not match its hash"
                                              : "is missing");
    }
    return err;
}

static enum assay_err read_either_form(struct bucket_client *client,
                                       struct reading *reading)
{
    enum assay_err err = read_object(client, client->cipher, reading);

    if (!client->cipher->has_plain || !is_bad_object(err)) {
        return err;
    }
    err = read_object(client, &plain, reading);
    /* It may have been converted between the two requests. */
    return err == ASSAY_E_NOT_FOUND
               ? read_object(client, client->cipher, reading)
               : err;
}

/* Puts a file whose hash was checked, and reads it back. */
static enum assay_err write_object(struct bucket_client *client,
                                   const uint8_t *sha256, int fd)
{
    const struct bucket_cipher *cipher = client->cipher;
    struct reading reading = {.sha256 = sha256, .fd = -1};
    struct bucket_chunks chunks;
    struct bucket_content content = {.fd = fd,
                                     .chunks = cipher->is_on ? &chunks : NULL,
                                     .media_type = "application/octet-stream"};

    bucket_chunks_init(&chunks, cipher, sha256);
    enum assay_err err = bucket_content_hash(&content);

    if (err == ASSAY_OK) {
        err = bucket_put(client, bucket_cipher_name(cipher, sha256).text,
                         &content);
    }
    bucket_chunks_clear(&chunks);
    if (err == ASSAY_OK) {
        reading.size_max = content.size;
        err = read_object(client, cipher, &reading);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_E_BODY : err;
}

static enum assay_err find_object(struct bucket_client *client,
                                  struct bucket_name name)
{
    return bucket_request(
        client, &(struct bucket_request){.method = "HEAD", .name = name.text});
}

static enum assay_err encrypt_through(struct bucket_client *client,
                                      const uint8_t *sha256, int scratch_fd)
{
    struct reading reading = {
        .sha256 = sha256, .size_max = STORE_CAPTURE_SIZE_MAX, .fd = scratch_fd};
    enum assay_err err = read_object(client, &plain, &reading);

    if (err == ASSAY_OK) {
        err = write_object(client, sha256, scratch_fd);
    } else if (err == ASSAY_E_BODY) {
        /* The file may have been saved again since. */
        err = read_object(client, client->cipher, &reading);
        err = is_bad_object(err) ? ASSAY_E_CORRUPT : err;
    }
    return err == ASSAY_OK ? bucket_delete(client, bucket_name_of(sha256).text)
                           : assay_allow_not_found(err);
}

enum assay_err bucket_file_verify(struct bucket_client *client,
                                  const uint8_t sha256[ASSAY_HASH_SIZE],
                                  uint64_t size)
{
    struct reading reading = {.sha256 = sha256, .size_max = size, .fd = -1};
    const enum assay_err err = read_either_form(client, &reading);

    return err == ASSAY_OK && reading.size != size ? ASSAY_E_BODY : err;
}

enum assay_err bucket_file_upload(struct bucket_client *client,
                                  struct store_ledger *ledger,
                                  const uint8_t sha256[ASSAY_HASH_SIZE])
{
    const struct store_mark_path path =
        store_mark_path(STORE_PATH_CAPTURES, sha256);
    struct stat status;
    int fd = -1;
    enum assay_err err =
        system_files_open(store_ledger_dir_fd(ledger), path.text, &fd, &status);

    if (err == ASSAY_OK) {
        err = store_captures_check_file(fd, sha256);
    } else if (err == ASSAY_E_IO) {
        err = ASSAY_E_CORRUPT;
    }
    if (err == ASSAY_OK) {
        err = store_marks_uploading(ledger, sha256);
    }
    if (err == ASSAY_OK) {
        err = write_object(client, sha256, fd);
    }
    if (err == ASSAY_OK) {
        err = store_marks_uploaded(ledger, sha256, (uint64_t)status.st_size);
    }
    system_files_close(fd);
    return assay_allow_not_found(err);
}

enum assay_err bucket_file_download(struct bucket_client *client,
                                    struct store_ledger *ledger,
                                    const uint8_t sha256[ASSAY_HASH_SIZE],
                                    bool is_for_cache)
{
    struct system_aside file = {.fd = -1};
    uint64_t size = 0;
    int folder = -1;
    enum assay_err err = store_marks_size(ledger, sha256, &size);

    if (err == ASSAY_OK) {
        err = system_files_folder(store_ledger_dir_fd(ledger),
                                  is_for_cache ? STORE_PATH_BUCKET_CACHE
                                               : STORE_PATH_CAPTURES,
                                  true, &folder);
    }
    if (err == ASSAY_OK) {
        err = system_aside_begin(folder, &file);
    }
    if (err == ASSAY_OK) {
        err = read_either_form(client, &(struct reading){.sha256 = sha256,
                                                         .size_max = size,
                                                         .fd = file.fd});
    }
    if (err == ASSAY_OK) {
        err = store_marks_downloaded(ledger, sha256, &file, is_for_cache);
    }
    system_aside_drop(&file);
    system_files_close(folder);
    if (err == ASSAY_OK) {
        store_captures_note_sound(ledger, sha256, size);
    }
    return err == ASSAY_E_NOT_FOUND && !store_marks_have(ledger, sha256)
               ? ASSAY_OK
               : err;
}

/* The plain form comes first, since a conversion deletes it last. */
enum assay_err bucket_file_find(struct bucket_client *client,
                                const uint8_t sha256[ASSAY_HASH_SIZE])
{
    const enum assay_err err = client->cipher->has_plain
                                   ? find_object(client, bucket_name_of(sha256))
                                   : ASSAY_E_NOT_FOUND;

    return err == ASSAY_E_NOT_FOUND
               ? find_object(client, bucket_cipher_name(client->cipher, sha256))
               : err;
}

enum assay_err bucket_file_delete(struct bucket_client *client,
                                  const uint8_t sha256[ASSAY_HASH_SIZE])
{
    const enum assay_err err =
        client->cipher->has_plain
            ? bucket_delete(client, bucket_name_of(sha256).text)
            : ASSAY_OK;

    return err == ASSAY_OK
               ? bucket_delete(client,
                               bucket_cipher_name(client->cipher, sha256).text)
               : err;
}

enum assay_err bucket_file_encrypt(struct bucket_client *client,
                                   struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct system_aside scratch = {.fd = -1};
    int folder = -1;

    /* Both forms would have one name, and the only object would be deleted. */
    if (!client->cipher->is_on) {
        return bucket_fail(client,
                           "the bucket's settings were replaced meanwhile");
    }
    enum assay_err err = system_files_folder(
        store_ledger_dir_fd(ledger), STORE_PATH_BUCKET_CACHE, true, &folder);

    if (err == ASSAY_OK) {
        err = system_aside_begin(folder, &scratch);
    }
    if (err == ASSAY_OK) {
        /* A kill must not leave a copy that an erasure would miss. */
        (void)unlinkat(folder, scratch.name, 0);
        err = encrypt_through(client, sha256, scratch.fd);
    }
    system_aside_drop(&scratch);
    system_files_close(folder);
    return err;
}
