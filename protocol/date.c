/* SPDX-License-Identifier: Apache-2.0 */
#include "date.h"

#define DAY_S 86400

/* The number in len digits at an offset, unless the date ends before. */
static int64_t field(struct assay_bytes date, size_t at, size_t len, int absent)
{
    int64_t number = 0;

    if (date.len < at + len) {
        return absent;
    }
    for (size_t i = at; i < at + len; i++) {
        number = number * 10 + (date.data[i] - '0');
    }
    return number;
}

int64_t assay_date_days(int64_t year, int64_t month, int64_t day)
{
    /* Years begin in March, so that a leap day is a year's last. */
    int64_t y = month > 2 ? year : year - 1;
    int64_t m = month > 2 ? month - 3 : month + 9;
    int64_t era = y / 400;
    int64_t of_era = y - era * 400;
    int64_t of_year = (153 * m + 2) / 5 + day - 1;

    return era * 146097 + of_era * 365 + of_era / 4 - of_era / 100 + of_year -
           719468;
}

uint64_t assay_date_seconds(struct assay_bytes date)
{
    int64_t days = assay_date_days(field(date, 0, 4, 0), field(date, 5, 2, 1),
                                   field(date, 8, 2, 1));
    int64_t seconds = days * DAY_S + field(date, 11, 2, 0) * 3600 +
                      field(date, 14, 2, 0) * 60 + field(date, 17, 2, 0);

    return seconds < 0 ? 0 : (uint64_t)seconds;
}
