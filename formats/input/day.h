/* SPDX-License-Identifier: Apache-2.0 */
/*
 * day.h - the year, month and day of a written date, in whatever order.
 */
#ifndef ASSAY_FORMATS_INPUT_DAY_H
#define ASSAY_FORMATS_INPUT_DAY_H

#include "../text/remark.h"

/* A day of the Gregorian calendar; 0 for a month or day that is not given. */
struct fmt_day {
    int year;
    int month;
    int day;
};

/* Reads a date in lower case that has no time of day. False if it is wrong or
 * ambiguous: remark has the reason. */
bool fmt_day_read(const char *text, struct fmt_day *day_out,
                  struct fmt_remark *remark);

#endif
