/* SPDX-License-Identifier: Apache-2.0 */
#include "captures.h"

#include "cache.h"
#include "capture_stage.h"
#include "protocol/key.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

/* Hashed and copied so much at a time. */
#define CHUNK_SIZE ((size_t)64 * 1024)

/* Adds what is left of fd, up to max_bytes, to a stage. */
static enum assay_err copy_in(int fd, uint64_t max_bytes,
                              const struct store_watch *watch,
                              struct store_capture_stage *stage)
{
    const int stop_fds[2] = {store_watch_stop_fd(watch), -1};
    size_t len = 0;
    enum assay_err err = ASSAY_OK;
    uint8_t *chunk = malloc(CHUNK_SIZE);

    if (chunk == NULL) {
        return ASSAY_E_NOMEM;
    }
    do {
        err = system_files_read_some(fd, stop_fds, chunk, CHUNK_SIZE, &len);
        if (err == ASSAY_OK && len > max_bytes - stage->size) {
            err = ASSAY_E_LIMIT;
        }
        if (err == ASSAY_OK) {
            err = store_capture_stage_add(stage,
                                          (struct assay_bytes){chunk, len});
        }
        if (err == ASSAY_OK) {
            err = store_watch_tell(watch, stage->size, 0);
        }
    } while (err == ASSAY_OK && len > 0);
    free(chunk);
    return err;
}

enum assay_err store_captures_put(struct store_ledger *ledger, int fd,
                                  uint64_t max_bytes,
                                  struct store_capture_info *info_out)
{
    struct store_capture_info info;
    struct store_capture_stage stage = STORE_CAPTURE_STAGE_NONE;
    enum assay_err err = store_capture_stage_begin(ledger, &stage);

    if (err == ASSAY_OK) {
        err = copy_in(fd, max_bytes, store_ledger_watcher(ledger), &stage);
    }
    if (err == ASSAY_OK) {
        store_capture_stage_finish(&stage, &info);
        err = store_capture_stage_keep(&stage, &info);
    }
    store_capture_stage_drop(&stage);
    if (err == ASSAY_OK) {
        *info_out = info;
    }
    return err;
}

/* Reads a whole file. It is not mapped: where the disk cannot read a part of
 * it, a mapping would end the process. */
static enum assay_err read_file(int fd, const struct stat *status,
                                struct assay_bytes *bytes_out)
{
    uint8_t *data = NULL;
    size_t len = 0;
    enum assay_err err = ASSAY_OK;

    if (status->st_size < 0 ||
        (uint64_t)status->st_size > STORE_CAPTURE_SIZE_MAX) {
        return ASSAY_E_CORRUPT;
    }
    if ((uint64_t)status->st_size > STORE_CAPTURE_READ_MAX) {
        return ASSAY_E_LIMIT;
    }
    data = malloc((size_t)status->st_size + 1); /* Never of no bytes. */
    if (data == NULL) {
        return ASSAY_E_NOMEM;
    }
    err = system_files_read(fd, data, (size_t)status->st_size, &len);
    if (err != ASSAY_OK) {
        free(data);
        return err == ASSAY_E_IO ? ASSAY_E_CORRUPT : err;
    }
    *bytes_out = (struct assay_bytes){data, len};
    return ASSAY_OK;
}

enum assay_err store_captures_get(struct store_ledger *ledger,
                                  const uint8_t sha256[ASSAY_HASH_SIZE],
                                  struct assay_bytes *bytes_out)
{
    struct store_capture_name name = store_capture_name(sha256);
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    uint8_t hash[ASSAY_HASH_SIZE];
    struct stat status;
    int bucket = -1;
    int fd = -1;
    enum assay_err err = store_capture_bucket(ledger, &name, false, &bucket);

    if (err == ASSAY_OK) {
        err = system_files_open(bucket, name.file, &fd, &status);
    }
    if (err == ASSAY_OK) {
        err = read_file(fd, &status, &bytes);
    }
    system_files_close(fd);
    system_files_close(bucket);
    if (err != ASSAY_OK) {
        return err;
    }
    assay_hash(bytes, hash);
    if (memcmp(hash, sha256, sizeof(hash)) != 0) {
        store_captures_release(bytes);
        return ASSAY_E_CORRUPT;
    }
    *bytes_out = bytes;
    return ASSAY_OK;
}

void store_captures_release(struct assay_bytes bytes)
{
    void *data = NULL;

    memcpy(&data, &bytes.data, sizeof(data)); /* free takes no const. */
    free(data);
}

bool store_captures_has(struct store_ledger *ledger,
                        const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct store_capture_name name = store_capture_name(sha256);
    struct stat status;
    int bucket = -1;

    if (store_capture_bucket(ledger, &name, false, &bucket) != ASSAY_OK) {
        return false;
    }
    bool is_there =
        fstatat(bucket, name.file, &status, AT_SYMLINK_NOFOLLOW) == 0 &&
        S_ISREG(status.st_mode);
    system_files_close(bucket);
    return is_there;
}

enum assay_err store_captures_drop(struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct store_capture_name name = store_capture_name(sha256);
    int bucket = -1;
    enum assay_err err = store_capture_bucket(ledger, &name, false, &bucket);

    /* The cache goes first, so that a crash leaves no text without its capture,
     * and again last, since a reader may have filled it in between. */
    if (err == ASSAY_OK) {
        err = store_cache_drop(ledger);
    }
    if (err == ASSAY_OK) {
        err = unlinkat(bucket, name.file, 0) == 0 ? system_files_sync(bucket)
                                                  : system_files_err(errno);
    }
    system_files_close(bucket);
    return err == ASSAY_OK ? store_cache_drop(ledger) : err;
}
