/* SPDX-License-Identifier: Apache-2.0 */
#include "incoming.h"

#include "../contents.h"
#include "capture_stage.h"
#include "file.h"
#include "protocol/check.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdlib.h>
#include <unistd.h>

#define FILE_MODE 0600

/* Hashed so much at a time when a file is opened. */
#define CHUNK_SIZE ((size_t)64 * 1024)

struct store_incoming {
    struct store_ledger *ledger;
    uint8_t sha256[ASSAY_HASH_SIZE];
    int folder;
    int fd;
    char name[STORE_INCOMING_NAME_SIZE]; /* Empty once it is in its place. */
    struct assay_hasher hasher;
    uint64_t size;
};

enum assay_err store_incoming_folder(struct store_ledger *ledger, bool make,
                                     int *folder_out)
{
    return system_files_subfolder(store_ledger_dir(ledger), STORE_PATH_INCOMING,
                                  make, folder_out);
}

/* Hashes what is there, up to its end. */
static enum assay_err hash_held(struct store_incoming *incoming)
{
    size_t len = 0;
    enum assay_err err = ASSAY_OK;
    uint8_t *chunk = malloc(CHUNK_SIZE);

    if (chunk == NULL) {
        return ASSAY_E_NOMEM;
    }
    do {
        err = system_files_read(incoming->fd, chunk, CHUNK_SIZE, &len);
        if (err == ASSAY_OK && len > STORE_CAPTURE_SIZE_MAX - incoming->size) {
            err = ASSAY_E_LIMIT;
        }
        if (err == ASSAY_OK) {
            incoming->size += len;
            assay_hasher_add(&incoming->hasher,
                             (struct assay_bytes){chunk, len});
        }
    } while (err == ASSAY_OK && len == CHUNK_SIZE);
    free(chunk);
    return err;
}

static enum assay_err open_file(struct store_incoming *incoming)
{
    struct stat info;

    incoming->fd = openat(
        incoming->folder, incoming->name,
        O_RDWR | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, FILE_MODE);
    if (incoming->fd < 0 || fstat(incoming->fd, &info) != 0) {
        return system_files_err(errno);
    }
    return S_ISREG(info.st_mode) ? hash_held(incoming) : ASSAY_E_UNSAFE;
}

enum assay_err store_incoming_open(struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE],
                                   struct store_incoming **incoming_out,
                                   uint64_t *len_out)
{
    struct store_incoming *incoming = calloc(1, sizeof(*incoming));
    enum assay_err err = ASSAY_E_NOMEM;

    if (incoming == NULL) {
        return ASSAY_E_NOMEM;
    }
    incoming->ledger = ledger;
    incoming->folder = -1;
    incoming->fd = -1;
    memcpy(incoming->sha256, sha256, sizeof(incoming->sha256));
    (void)sodium_bin2hex(incoming->name, sizeof(incoming->name), sha256,
                         ASSAY_HASH_SIZE);
    assay_hasher_init(&incoming->hasher);
    err = store_incoming_folder(ledger, true, &incoming->folder);
    if (err == ASSAY_OK) {
        err = open_file(incoming);
    }
    if (err != ASSAY_OK) {
        store_incoming_close(incoming, true);
        return err;
    }
    *len_out = incoming->size;
    *incoming_out = incoming;
    return ASSAY_OK;
}

enum assay_err store_incoming_restart(struct store_incoming *incoming)
{
    if (ftruncate(incoming->fd, 0) != 0 ||
        lseek(incoming->fd, 0, SEEK_SET) != 0) {
        return system_files_err(errno);
    }
    incoming->size = 0;
    assay_hasher_init(&incoming->hasher);
    return ASSAY_OK;
}

enum assay_err store_incoming_add(struct store_incoming *incoming,
                                  struct assay_bytes bytes)
{
    if (bytes.len > STORE_CAPTURE_SIZE_MAX - incoming->size) {
        return ASSAY_E_LIMIT;
    }
    incoming->size += bytes.len;
    assay_hasher_add(&incoming->hasher, bytes);
    return system_files_write(incoming->fd, bytes);
}

/* Where captures/ is a volume of its own. */
static enum assay_err copy_over(struct store_incoming *incoming)
{
    struct store_capture_stage stage = STORE_CAPTURE_STAGE_NONE;
    struct store_capture_info info;
    uint8_t *chunk = malloc(CHUNK_SIZE);
    struct assay_bytes part = {chunk, CHUNK_SIZE};
    enum assay_err err =
        chunk == NULL || lseek(incoming->fd, 0, SEEK_SET) != 0
            ? ASSAY_E_IO
            : store_capture_stage_begin(incoming->ledger, &stage);

    while (err == ASSAY_OK && part.len == CHUNK_SIZE) {
        err = system_files_read(incoming->fd, chunk, CHUNK_SIZE, &part.len);
        if (err == ASSAY_OK) {
            err = store_capture_stage_add(&stage, part);
        }
    }
    if (err == ASSAY_OK) {
        store_capture_stage_finish(&stage, &info);
        err = memcmp(info.sha256, incoming->sha256, sizeof(info.sha256)) == 0
                  ? store_capture_stage_keep(&stage, &info)
                  : ASSAY_E_CORRUPT;
    }
    if (err == ASSAY_OK) {
        (void)unlinkat(incoming->folder, incoming->name, 0);
    }
    (void)lseek(incoming->fd, 0, SEEK_END);
    store_capture_stage_drop(&stage);
    free(chunk);
    return err;
}

/* Puts a file that is durable where captures are. */
static enum assay_err place(struct store_incoming *incoming)
{
    struct store_capture_name name = store_capture_name(incoming->sha256);
    int subfolder = -1;
    enum assay_err err =
        store_capture_folder(incoming->ledger, &name, true, &subfolder);

    if (err == ASSAY_OK &&
        renameat(incoming->folder, incoming->name, subfolder, name.file) != 0) {
        err = errno == EXDEV ? copy_over(incoming) : system_files_err(errno);
    }
    if (err == ASSAY_OK) {
        incoming->name[0] = '\0';
        err = system_files_sync(subfolder);
        store_captures_note_sound(incoming->ledger, incoming->sha256,
                                  incoming->size);
    }
    system_files_close(subfolder);
    return err;
}

enum assay_err store_incoming_finish(struct store_incoming *incoming)
{
    struct assay_hasher hasher = incoming->hasher;
    uint8_t hash[ASSAY_HASH_SIZE];

    ASSAY_CHECK(incoming->name[0] != '\0');
    assay_hasher_end(&hasher, hash);
    if (memcmp(hash, incoming->sha256, sizeof(hash)) != 0) {
        return ASSAY_E_CORRUPT;
    }
    return fsync(incoming->fd) == 0 ? place(incoming) : system_files_err(errno);
}

void store_incoming_close(struct store_incoming *incoming, bool keep)
{
    if (incoming == NULL) {
        return;
    }
    if (incoming->fd >= 0 && incoming->name[0] != '\0' &&
        (!keep || incoming->size == 0)) {
        (void)unlinkat(incoming->folder, incoming->name, 0);
    }
    system_files_close(incoming->fd);
    system_files_close(incoming->folder);
    free(incoming);
}
