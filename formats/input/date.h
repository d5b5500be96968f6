/* SPDX-License-Identifier: Apache-2.0 */
/*
 * date.h - dates as pages and people write them. Texts have been through
 * fmt_chars_narrow.
 */
#ifndef ASSAY_FORMATS_INPUT_DATE_H
#define ASSAY_FORMATS_INPUT_DATE_H

#include "../text/remark.h"

#include <stdint.h>

#define FMT_DATE_MAX sizeof("2025-10-09T08:00:00Z")

#define FMT_DATE_NO_ZONE "has no time zone, so it is read as UTC."

/* Writes the date as assay_text_is_date wants it, as precise as it was given.
 * False: remark has the reason. A time without a zone is UTC, with a remark. */
bool fmt_date_read(const char *text, char date_out[FMT_DATE_MAX],
                   struct fmt_remark *remark);

/* Whether text is Unix seconds: 5 to 12 digits, but no day such as 20251009. */
bool fmt_date_is_seconds(const char *text);

/* The Unix time of such seconds, or of the first second of a date that
 * fmt_date_read wrote; 0 before 1970. */
uint64_t fmt_date_seconds(const char *text);

#endif
