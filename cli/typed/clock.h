/* SPDX-License-Identifier: Apache-2.0 */
/*
 * clock.h - the time of day inside a written date, with its time zone.
 */
#ifndef ASSAY_CLI_TYPED_CLOCK_H
#define ASSAY_CLI_TYPED_CLOCK_H

#include "remark.h"

struct cli_clock {
    bool is_given;
    bool has_zone;
    long utc_s; /* From the day's midnight in UTC; may be on another day. */
};

/* Finds the time in a date in lower case, and overwrites it with spaces. False
 * if there is one that is wrong or ambiguous: remark has the reason. */
bool cli_clock_take(char *text, struct cli_clock *clock_out,
                    struct cli_remark *remark);

#endif
