/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chat_stamp.h - the date and time with which WhatsApp begins a message. Their
 * form is that of the phone's language.
 */
#ifndef ASSAY_FORMATS_THREADS_CHAT_STAMP_H
#define ASSAY_FORMATS_THREADS_CHAT_STAMP_H

#include "protocol/bytes.h"

enum fmt_stamp_order {
    FMT_STAMP_DAY_FIRST,
    FMT_STAMP_MONTH_FIRST,
    FMT_STAMP_YEAR_FIRST,
    FMT_STAMP_ORDER_COUNT
};

struct fmt_stamp {
    unsigned date[3]; /* As they are written. */
    unsigned hour;
    unsigned minute;
    unsigned second;
    bool has_year;
    bool has_brackets;
    char separator;          /* Within the date. */
    struct assay_bytes rest; /* Of the line. */
};

#define FMT_STAMP_TIME_SIZE 72

/* Where a separator first stands in a text; text.len if nowhere. Its spaces
 * also match no-break spaces, which a text gets by being copied from a page. */
size_t fmt_stamp_find(struct assay_bytes text, const char *separator,
                      size_t *end_out);

/* False if the line doesn't begin with one. */
bool fmt_stamp_read(struct assay_bytes line, struct fmt_stamp *stamp_out);

/* Writes "2025-10-09T08:00:00". False if that order gives no day since WhatsApp
 * exists. */
bool fmt_stamp_time(const struct fmt_stamp *stamp, enum fmt_stamp_order order,
                    char time_out[FMT_STAMP_TIME_SIZE]);

#endif
