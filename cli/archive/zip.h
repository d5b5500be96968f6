/* SPDX-License-Identifier: Apache-2.0 */
/*
 * zip.h - reads the members of a ZIP or ZIP64 file that are stored or deflated.
 * Their names are never used as paths.
 */
#ifndef ASSAY_CLI_ARCHIVE_ZIP_H
#define ASSAY_CLI_ARCHIVE_ZIP_H

#include "intake.h"

/* A WACZ file has a few members for each hour of a crawl. */
#define CLI_ZIP_MEMBERS_MAX 10000
#define CLI_ZIP_NAME_MAX 1024

struct cli_zip_member {
    char name[CLI_ZIP_NAME_MAX + 1]; /* Cut off if it is longer. */
    uint64_t offset;                 /* Of its local header. */
    uint64_t packed_len;
    uint64_t len;
    uint32_t crc;
    unsigned method;
    bool is_encrypted;
};

struct cli_zip {
    struct cli_span file;
    struct cli_zip_member *members; /* The caller frees them. */
    size_t count;
};

/* Reads the directory. ASSAY_E_MALFORMED; the errors of the intake and of
 * reading. */
ASSAY_MUST_CHECK
enum assay_err cli_zip_list(struct cli_intake *intake, struct cli_span file,
                            struct cli_zip *zip_out);

/* Unpacks a member and checks its CRC. ASSAY_E_MALFORMED with a static why_out
 * if it is damaged; the errors of the intake and of reading. */
ASSAY_MUST_CHECK
enum assay_err cli_zip_read(struct cli_intake *intake,
                            const struct cli_zip *zip,
                            const struct cli_zip_member *member,
                            struct cli_span *span_out, const char **why_out);

#endif
