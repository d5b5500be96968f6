/* SPDX-License-Identifier: Apache-2.0 */
/*
 * package.h - the XML files inside a workbook, unpacked and parsed piece by
 * piece. Their names are never used as paths.
 *
 * After an error or a refusal, which err notes, nothing more is read.
 */
#ifndef ASSAY_FORMATS_WORKBOOK_PACKAGE_H
#define ASSAY_FORMATS_WORKBOOK_PACKAGE_H

#include "../text/remark.h"
#include "protocol/bytes.h"
#include "protocol/err.h"

/* Room for the 16 million cells of a table. */
#define FMT_PACKAGE_KEPT_MAX ((uint64_t)896 << 20)

#define FMT_PACKAGE_DAMAGED                                                    \
    "is a workbook or ZIP file that is cut off or damaged. Get the file "      \
    "again, or save the sheet as \"CSV UTF-8\"."
#define FMT_PACKAGE_ENCRYPTED                                                  \
    "is encrypted. Open it, and save a copy without a password."

struct fmt_package {
    enum assay_err err;
    struct fmt_remark *remark; /* The reason for ASSAY_E_MALFORMED. */
    uint64_t unpacked_left;    /* Bytes of XML that may still be read. */
    uint64_t kept_left;        /* Bytes that cells may still take. */
    struct assay_bytes bytes;
    struct fmt_unzip *zip;
};

/* Names have no prefix. Attributes are names and values in turn, then NULL. */
struct fmt_package_hooks {
    void (*start)(void *context, const char *name, const char **attributes);
    void (*end)(void *context, const char *name);          /* May be NULL. */
    void (*text)(void *context, struct assay_bytes piece); /* May be NULL. */
    void *context;
};

/* The bytes that the cells of such a file may take. */
uint64_t fmt_package_kept_max(size_t file_len);

/* Borrows the bytes. Don't move the package, and close it in any case. */
void fmt_package_open(struct fmt_package *package, struct assay_bytes bytes,
                      struct fmt_remark *remark);
void fmt_package_close(struct fmt_package *package);

/* Each notes the first error. */
void fmt_package_fail(struct fmt_package *package, enum assay_err err);
void fmt_package_refuse(struct fmt_package *package, const char *why);

/* Counts memory against kept_left; false after an error. */
bool fmt_package_spend(struct fmt_package *package, uint64_t len);

bool fmt_package_has(const struct fmt_package *package, const char *name);

/* A file that is missing is damage. */
void fmt_package_read(struct fmt_package *package, const char *name,
                      const struct fmt_package_hooks *hooks);

/* The value of an attribute, or "". A name without a prefix matches any. */
const char *fmt_package_attribute(const char **attributes, const char *name);

#endif
