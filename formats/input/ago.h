/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ago.h - times that people count back from now, such as "yesterday" or "2h".
 */
#ifndef ASSAY_FORMATS_INPUT_AGO_H
#define ASSAY_FORMATS_INPUT_AGO_H

#include <stdbool.h>
#include <stdint.h>

/* Reads "today" or "yesterday", which begin at midnight UTC, or a number of
 * minutes, hours, days or weeks: "2h", "2 hours", "2 hours ago". Gives Unix
 * seconds, and 0 for a time before 1970. False for any other text. */
bool fmt_ago_read(const char *text, uint64_t now_s, uint64_t *time_s_out);

#endif
