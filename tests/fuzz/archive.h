/* SPDX-License-Identifier: Apache-2.0 */
/*
 * archive.h - what the fuzzers of web archives share.
 */
#ifndef ASSAY_TESTS_FUZZ_ARCHIVE_H
#define ASSAY_TESTS_FUZZ_ARCHIVE_H

#include "formats/warc/catalog.h"

typedef enum assay_err (*fuzz_archive_fn)(struct fmt_catalog *catalog,
                                          struct fmt_span file);

/* Lets reader read the bytes as a file, then loads and unpacks all it found. */
void fuzz_archive(struct assay_bytes bytes, fuzz_archive_fn reader);

#endif
