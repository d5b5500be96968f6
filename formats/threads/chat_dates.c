/* SPDX-License-Identifier: Apache-2.0 */
#include "chat_dates.h"

void fmt_chat_dates_note(struct fmt_chat_dates *dates,
                         const struct fmt_stamp *stamp)
{
    char time[FMT_STAMP_TIME_SIZE] = "";

    for (enum fmt_stamp_order order = 0; order < FMT_STAMP_ORDER_COUNT;
         order++) {
        if (!fmt_stamp_time(stamp, order, time)) {
            dates->faults[order] += 4; /* Worse than a step back. */
            continue;
        }
        dates->faults[order] +=
            strncmp(time, dates->last[order], strlen("2025-10-09")) < 0;
        memcpy(dates->last[order], time, sizeof(time));
    }
}

const char *fmt_chat_dates_time(struct fmt_collector *collector,
                                const struct fmt_chat_dates *dates,
                                const struct fmt_stamp *stamp)
{
    const size_t *faults = dates->faults;
    enum fmt_stamp_order best = FMT_STAMP_DAY_FIRST;
    char time[FMT_STAMP_TIME_SIZE];

    for (enum fmt_stamp_order order = 0; order < FMT_STAMP_ORDER_COUNT;
         order++) {
        best = faults[order] < faults[best] ? order : best;
    }
    if (!fmt_stamp_time(stamp, best, time)) {
        fmt_collector_problem(
            collector,
            "Some dates lack a year or don't exist, so they are left out.");
        return NULL;
    }
    /* No language has dots and the month first. */
    if (best == FMT_STAMP_DAY_FIRST &&
        faults[FMT_STAMP_MONTH_FIRST] == faults[best] &&
        stamp->separator != '.' && stamp->date[0] != stamp->date[1]) {
        fmt_collector_problem(
            collector,
            "The dates are unclear, since the day or the month may come first. "
            "So they are left out: type the date when you quote a message.");
        return NULL;
    }
    return fmt_collector_copy(collector, assay_bytes_of(time));
}
