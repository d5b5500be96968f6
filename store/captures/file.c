/* SPDX-License-Identifier: Apache-2.0 */
#include "file.h"

#include "cache.h"
#include "capture_stage.h"

#include <errno.h>
#include <poll.h>
#include <sys/file.h>

/* Hashing so much takes a hundredth of a second. */
#define SMALL_MAX ((uint64_t)4 << 20)

/* The longest tick of file times in Linux. */
#define TICK_MS 10

#define SOUND "sound"
#define DAMAGED "damaged"

static struct store_cache_slot slot_of(struct store_ledger *ledger,
                                       const uint8_t sha256[ASSAY_HASH_SIZE])
{
    const struct assay_bytes question = assay_bytes_of("has its hash");

    return store_cache_slot(ledger, sha256, &question, 1);
}

static enum assay_err check_once(struct store_ledger *ledger,
                                 const uint8_t sha256[ASSAY_HASH_SIZE], int fd)
{
    const struct store_cache_slot slot = slot_of(ledger, sha256);
    struct assay_buffer known = {0};

    if (store_cache_get(&slot, &known)) {
        const bool is_sound = assay_bytes_equal(assay_buffer_bytes(&known),
                                                assay_bytes_of(SOUND));

        assay_buffer_clear(&known);
        return is_sound ? ASSAY_OK : ASSAY_E_CORRUPT;
    }
    /* The readers of one video would occupy every thread of the room. */
    if (flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
        return ASSAY_OK;
    }
    const enum assay_err err = store_captures_check_file(fd, sha256);

    if (err == ASSAY_OK || err == ASSAY_E_CORRUPT) {
        store_cache_put(&slot,
                        assay_bytes_of(err == ASSAY_OK ? SOUND : DAMAGED));
    }
    (void)flock(fd, LOCK_UN);
    return err;
}

enum assay_err store_captures_open(struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE],
                                   int *fd_out, uint64_t *size_out)
{
    uint64_t size = 0;
    int fd = -1;
    enum assay_err err =
        store_captures_open_unchecked(ledger, sha256, &fd, &size);

    if (err == ASSAY_OK) {
        err = size <= SMALL_MAX ? store_captures_check_file(fd, sha256)
                                : check_once(ledger, sha256, fd);
    }
    if (err != ASSAY_OK) {
        system_files_close(fd);
        return err;
    }
    *fd_out = fd;
    *size_out = size;
    return ASSAY_OK;
}

enum assay_err
store_captures_open_unchecked(struct store_ledger *ledger,
                              const uint8_t sha256[ASSAY_HASH_SIZE],
                              int *fd_out, uint64_t *size_out)
{
    const struct store_capture_name name = store_capture_name(sha256);
    struct stat status;
    int bucket = -1;
    enum assay_err err = store_capture_bucket(ledger, &name, false, &bucket);

    if (err == ASSAY_OK) {
        err = system_files_open(bucket, name.file, fd_out, &status);
    }
    system_files_close(bucket);
    if (err == ASSAY_OK) {
        *size_out = (uint64_t)status.st_size;
    }
    return err;
}

enum assay_err store_captures_check_file(int fd,
                                         const uint8_t sha256[ASSAY_HASH_SIZE])
{
    const enum assay_err err = store_capture_verify_file(fd, sha256);

    return err == ASSAY_E_IO ? ASSAY_E_CORRUPT : err;
}

void store_captures_note_sound(struct store_ledger *ledger,
                               const uint8_t sha256[ASSAY_HASH_SIZE],
                               uint64_t size)
{
    if (size > SMALL_MAX) {
        const struct store_cache_slot slot = slot_of(ledger, sha256);

        /* An entry of the same tick as the file would not count. */
        (void)poll(NULL, 0, TICK_MS);
        store_cache_put(&slot, assay_bytes_of(SOUND));
    }
}
