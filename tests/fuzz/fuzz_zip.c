/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_zip.c - ZIP files from anyone, member by member and as WACZ files.
 */
#include "archive.h"
#include "formats/warc/wacz.h"
#include "formats/warc/zip.h"
#include "protocol/check.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

static enum assay_err read_zip(struct fmt_catalog *catalog,
                               struct fmt_span file)
{
    struct fmt_zip *zip = NULL;
    enum assay_err err = fmt_zip_open(&catalog->reader, file, &zip);

    for (size_t i = 0; err == ASSAY_OK && fmt_zip_name(zip, i) != NULL; i++) {
        struct fmt_span span;
        const char *why = NULL;

        if (fmt_zip_read(zip, i, &span, &why) == ASSAY_OK) {
            ASSAY_CHECK(span.fd == file.fd
                            ? span.offset + span.len <= file.offset + file.len
                            : span.offset + span.len ==
                                  catalog->reader.spool.len);
        } else {
            ASSAY_CHECK(why != NULL || catalog->reader.refusal[0] != '\0');
        }
    }
    fmt_zip_close(zip);
    return err == ASSAY_OK ? fmt_wacz_read(catalog, file) : err;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    fuzz_archive((struct assay_bytes){data, data_len}, read_zip);
    return 0;
}
