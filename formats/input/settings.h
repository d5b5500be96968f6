/* SPDX-License-Identifier: Apache-2.0 */
/*
 * settings.h - the lines of assayd.conf, as people type them. The node and the
 * commands both read the file through this, and the node says what keys mean.
 */
#ifndef ASSAY_FORMATS_INPUT_SETTINGS_H
#define ASSAY_FORMATS_INPUT_SETTINGS_H

#include "protocol/buffer.h"

/* A larger file is not a configuration. */
constexpr size_t FMT_SETTINGS_SIZE_MAX = (size_t)1024 * 1024;

/* Longer names are cut. */
constexpr size_t FMT_SETTING_NAME_MAX = 64;

/* A line that gives a key a value, or one more. */
struct fmt_setting {
    unsigned line;
    const char *fault; /* Why the line can't be read; else nullptr. */
    char section[FMT_SETTING_NAME_MAX]; /* In lower case, like the key. */
    char key[FMT_SETTING_NAME_MAX];
    struct assay_bytes value; /* Without its quotation marks and comment. */
    bool may_be_cut;          /* A sign may begin a comment, or not. */
};

/* The setting is valid during the call. Returns false to stop. */
typedef bool (*fmt_setting_fn)(void *context,
                               const struct fmt_setting *setting);

/* The file is UTF-8, or has a byte-order mark. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err fmt_settings_read(struct assay_bytes file, fmt_setting_fn take,
                                 void *context);

#endif
