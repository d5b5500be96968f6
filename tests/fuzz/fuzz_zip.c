/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_zip.c - ZIP files from anyone, member by member and as WACZ files.
 */
#include "archive.h"
#include "cli/archive/wacz.h"
#include "cli/archive/zip.h"
#include "protocol/check.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

static enum assay_err read_zip(struct cli_catalog *catalog,
                               struct cli_span file)
{
    struct cli_zip zip = {.count = 0};
    enum assay_err err = cli_zip_list(&catalog->intake, file, &zip);

    for (size_t i = 0; err == ASSAY_OK && i < zip.count; i++) {
        struct cli_span span;
        const char *why = NULL;

        if (cli_zip_read(&catalog->intake, &zip, &zip.members[i], &span,
                         &why) == ASSAY_OK) {
            ASSAY_CHECK(span.len == zip.members[i].len);
        } else {
            ASSAY_CHECK(why != NULL || catalog->intake.refusal != NULL);
        }
    }
    free(zip.members);
    return err == ASSAY_OK ? cli_wacz_read(catalog, file) : err;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    fuzz_archive((struct assay_bytes){data, data_len}, read_zip);
    return 0;
}
