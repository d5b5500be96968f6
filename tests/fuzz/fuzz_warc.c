/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_warc.c - WARC files from anyone, plain and packed.
 */
#include "archive.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    fuzz_archive((struct assay_bytes){data, data_len}, fmt_catalog_add);
    return 0;
}
