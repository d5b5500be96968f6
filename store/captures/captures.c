/* SPDX-License-Identifier: Apache-2.0 */
#include "captures.h"

#include "cache.h"
#include "file.h"
#include "protocol/key.h"
#include "remote.h"
#include "remote_marks.h"
#include "upload.h"

#include <stdlib.h>

enum assay_err store_captures_put(struct store_ledger *ledger, int fd,
                                  uint64_t max_bytes,
                                  struct store_capture_info *info_out)
{
    struct store_capture_info info;
    struct store_capture_stage stage = STORE_CAPTURE_STAGE_NONE;
    enum assay_err err = store_capture_stage_begin(ledger, &stage);

    if (err == ASSAY_OK) {
        err = store_capture_stage_copy(&stage, fd, max_bytes);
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
static enum assay_err read_file(int fd, size_t size,
                                struct assay_bytes *bytes_out)
{
    uint8_t *data = malloc(size + 1); /* Never of no bytes. */
    size_t len = 0;

    if (data == NULL) {
        return ASSAY_E_NOMEM;
    }
    const enum assay_err err = system_files_read(fd, data, size, &len);
    if (err != ASSAY_OK) {
        free(data);
        return err == ASSAY_E_IO ? ASSAY_E_CORRUPT : err;
    }
    *bytes_out = (struct assay_bytes){data, len};
    return ASSAY_OK;
}

static enum assay_err get_once(struct store_ledger *ledger,
                               const uint8_t sha256[ASSAY_HASH_SIZE],
                               uint64_t size_max, struct assay_bytes *bytes_out)
{
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    uint8_t hash[ASSAY_HASH_SIZE];
    uint64_t size = 0;
    int fd = -1;
    enum assay_err err =
        store_captures_open_unchecked(ledger, sha256, &fd, &size);

    if (err == ASSAY_OK) {
        err = size > size_max ? ASSAY_E_LIMIT
                              : read_file(fd, (size_t)size, &bytes);
    }
    system_files_close(fd);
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

enum assay_err store_captures_read(struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE],
                                   struct assay_bytes *bytes_out)
{
    const uint64_t size_max = ASSAY_CAPTURE_MAX + ASSAY_CAPTURE_MAX / 4;
    uint64_t size = 0;

    if (store_marks_size(ledger, sha256, &size) == ASSAY_OK &&
        size > size_max) {
        return ASSAY_E_LIMIT;
    }
    const enum assay_err err = get_once(ledger, sha256, size_max, bytes_out);

    return err == ASSAY_E_CORRUPT && store_remote_uncache(ledger, sha256)
               ? get_once(ledger, sha256, size_max, bytes_out)
               : err;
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
    struct stat status;

    return store_captures_stat(ledger, sha256, &status);
}

enum assay_err store_captures_drop(struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE])
{
    store_uploads_drop(ledger, sha256);
    /* The cache goes first, so that a crash leaves no text without its capture,
     * and again last, since a reader may have filled it in between. */
    enum assay_err err = store_captures_has(ledger, sha256)
                             ? store_cache_drop(ledger)
                             : ASSAY_OK;

    if (err == ASSAY_OK) {
        err = store_marks_drop(ledger, sha256);
    }
    return err == ASSAY_OK ? store_cache_drop(ledger) : err;
}
