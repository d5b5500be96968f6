/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chat_dates.h - the days of a chat's messages. The file doesn't say whether
 * day or month comes first. So a first pass tries each order on all dates, and
 * the second takes the one in which most exist and follow each other. A tie is
 * not guessed.
 */
#ifndef ASSAY_FORMATS_THREADS_CHAT_DATES_H
#define ASSAY_FORMATS_THREADS_CHAT_DATES_H

#include "chat_stamp.h"
#include "collector.h"

/* Begin with zeros. */
struct fmt_chat_dates {
    size_t faults[FMT_STAMP_ORDER_COUNT];
    char last[FMT_STAMP_ORDER_COUNT][FMT_STAMP_TIME_SIZE];
};

void fmt_chat_dates_note(struct fmt_chat_dates *dates,
                         const struct fmt_stamp *stamp);

/* The time of a message; or NULL, and the thread's problem says why. */
const char *fmt_chat_dates_time(struct fmt_collector *collector,
                                const struct fmt_chat_dates *dates,
                                const struct fmt_stamp *stamp);

#endif
