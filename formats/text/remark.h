/* SPDX-License-Identifier: Apache-2.0 */
/*
 * remark.h - what a person is told about a value or a file: why it is refused,
 * or what was assumed to read it.
 */
#ifndef ASSAY_FORMATS_TEXT_REMARK_H
#define ASSAY_FORMATS_TEXT_REMARK_H

#include <stdbool.h>

#define FMT_REMARK_MAX 256

/* Sentences that lack their subject, which only the caller knows: "is empty.
 * Give a value." follows "--title". Zeros mean no remark. */
struct fmt_remark {
    char words[FMT_REMARK_MAX];
};

/* Returns false, so that a reader can refuse in one statement. */
__attribute__((format(printf, 2, 3))) bool
fmt_remark_set(struct fmt_remark *remark, const char *format, ...);

#endif
