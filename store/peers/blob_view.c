/* SPDX-License-Identifier: Apache-2.0 */
#include "blob_view.h"

#include "../captures/file.h"
#include "../captures/remote.h"

#include <errno.h>
#include <unistd.h>

/* Opens the file of a hash, without waiting; the caller closes it. */
static enum assay_err open_capture(struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE],
                                   int *fd_out, uint64_t *size_out)
{
    struct store_patience none = {.wait_ms = 0};
    struct store_patience *before = store_patience_use(&none);
    const enum assay_err err =
        store_captures_open_unchecked(ledger, sha256, fd_out, size_out);

    (void)store_patience_use(before);
    return none.is_coming ? ASSAY_E_BUSY : err;
}

static enum assay_err get_size(void *context,
                               const uint8_t sha256[ASSAY_HASH_SIZE],
                               uint64_t *size_out)
{
    int fd = -1;
    enum assay_err err = open_capture(context, sha256, &fd, size_out);

    system_files_close(fd);
    return err;
}

static enum assay_err read_part(void *context,
                                const uint8_t sha256[ASSAY_HASH_SIZE],
                                uint64_t offset, uint8_t *out, size_t len)
{
    uint64_t size = 0;
    size_t done = 0;
    int fd = -1;
    enum assay_err err = open_capture(context, sha256, &fd, &size);

    if (err == ASSAY_OK && (offset > size || len > size - offset)) {
        err = ASSAY_E_NOT_FOUND; /* It is another file than a moment ago. */
    }
    while (err == ASSAY_OK && done < len) {
        ssize_t count =
            pread(fd, out + done, len - done, (off_t)(offset + done));

        if (count > 0) {
            done += (size_t)count;
        } else if (count == 0 || errno != EINTR) {
            err = ASSAY_E_IO;
        }
    }
    system_files_close(fd);
    return err;
}

static enum assay_err get_shown_size(void *context,
                                     const uint8_t sha256[ASSAY_HASH_SIZE],
                                     uint64_t *size_out)
{
    const struct store_shown_pages *pages = context;

    return store_gate_shows_page(pages->ledger, &pages->audience, sha256)
               ? get_size(pages->ledger, sha256, size_out)
               : ASSAY_E_NOT_FOUND;
}

static enum assay_err read_shown_part(void *context,
                                      const uint8_t sha256[ASSAY_HASH_SIZE],
                                      uint64_t offset, uint8_t *out, size_t len)
{
    const struct store_shown_pages *pages = context;

    return store_gate_shows_page(pages->ledger, &pages->audience, sha256)
               ? read_part(pages->ledger, sha256, offset, out, len)
               : ASSAY_E_NOT_FOUND;
}

struct assay_blob_view store_blob_view_shown(struct store_shown_pages *pages)
{
    return (struct assay_blob_view){
        .context = pages, .size = get_shown_size, .read = read_shown_part};
}

struct assay_blob_view store_blob_view(struct store_ledger *ledger)
{
    return (struct assay_blob_view){
        .context = ledger, .size = get_size, .read = read_part};
}
