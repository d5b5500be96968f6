/* SPDX-License-Identifier: Apache-2.0 */
#include "page_form.h"

#include "internal.h"

#include <errno.h>
#include <unistd.h>

#define MAGIC 0xBEEFC0DEU
#define DATA_VERSION 1U
#define PAGE_SIZE_MIN 256U

enum assay_err store_page_read(int fd, void *out, size_t len, size_t at)
{
    ssize_t got = pread(fd, out, len, (off_t)at);

    if (got < 0 && errno != EINVAL) {
        return store_err_from_errno(errno);
    }
    return got == (ssize_t)len ? ASSAY_OK : ASSAY_E_CORRUPT;
}

bool store_page_header_is_known(const struct store_page_header *header)
{
    return header->magic == MAGIC && header->version == DATA_VERSION &&
           header->free_pages.page_size >= PAGE_SIZE_MIN;
}

enum assay_err store_page_header_read(int fd,
                                      struct store_page_header *header_out)
{
    const size_t at = sizeof(struct store_page_head);
    struct store_page_header second;
    enum assay_err err =
        store_page_read(fd, header_out, sizeof(*header_out), at);

    if (err != ASSAY_OK || !store_page_header_is_known(header_out)) {
        return err;
    }
    err = store_page_read(fd, &second, sizeof(second),
                          header_out->free_pages.page_size + at);
    if (err == ASSAY_OK && second.commit > header_out->commit) {
        *header_out = second;
    }
    return err;
}
