/* SPDX-License-Identifier: Apache-2.0 */
/*
 * zip.h - reads the members of a ZIP or ZIP64 file that are stored or deflated.
 * Their names are never used as paths.
 */
#ifndef ASSAY_FORMATS_WARC_ZIP_H
#define ASSAY_FORMATS_WARC_ZIP_H

#include "reader.h"

/* A WACZ file has a few members for each hour of a crawl. */
#define FMT_ZIP_MEMBERS_MAX 10000
#define FMT_ZIP_NAME_MAX 1024

struct fmt_zip_member {
    char name[FMT_ZIP_NAME_MAX + 1]; /* Cut off if it is longer. */
    uint64_t offset;                 /* Of its local header. */
    uint64_t packed_len;
    uint64_t len;
    uint32_t crc;
    unsigned method;
    bool is_encrypted;
};

struct fmt_zip {
    struct fmt_span file;
    struct fmt_zip_member *members; /* The caller frees them. */
    size_t count;
};

/* Reads the directory. ASSAY_E_MALFORMED; the errors of the reader and of
 * reading. */
ASSAY_MUST_CHECK
enum assay_err fmt_zip_list(struct fmt_reader *reader, struct fmt_span file,
                            struct fmt_zip *zip_out);

/* Unpacks a member and checks its CRC. ASSAY_E_MALFORMED with a static why_out
 * if it is damaged; the errors of the reader and of reading. */
ASSAY_MUST_CHECK
enum assay_err fmt_zip_read(struct fmt_reader *reader,
                            const struct fmt_zip *zip,
                            const struct fmt_zip_member *member,
                            struct fmt_span *span_out, const char **why_out);

#endif
