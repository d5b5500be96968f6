/* SPDX-License-Identifier: Apache-2.0 */
/*
 * time_of_day.h - the time of day inside a written date, with its time zone.
 */
#ifndef ASSAY_FORMATS_INPUT_TIME_OF_DAY_H
#define ASSAY_FORMATS_INPUT_TIME_OF_DAY_H

#include "../text/remark.h"

struct fmt_clock {
    bool is_given;
    bool has_zone;
    long utc_s; /* From the day's midnight in UTC; may be on another day. */
};

/* Finds the time in a date in lower case, and overwrites it with spaces. False
 * if there is one that is wrong or ambiguous: remark has the reason. */
bool fmt_clock_take(char *text, struct fmt_clock *clock_out,
                    struct fmt_remark *remark);

#endif
