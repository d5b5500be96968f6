/* SPDX-License-Identifier: Apache-2.0 */
/*
 * display.h - ids, times and numbers as words, the same wherever they are
 * printed.
 */
#ifndef ASSAY_FORMATS_TEXT_DISPLAY_H
#define ASSAY_FORMATS_TEXT_DISPLAY_H

#include "protocol/id.h"

/* Room for a time, and for a number with its separators. */
#define FMT_TIME_MAX 24
#define FMT_NUMBER_MAX 32
#define FMT_SIZE_MAX 40

/* Data characters of a short id where nothing else is asked. */
#define FMT_ID_CHARS 8

/* An id with the first chars of its data (0: FMT_ID_CHARS; 52 and more: the
 * whole with its checksum). out has room for ASSAY_ID_TEXT_MAX bytes. */
void fmt_id_short(enum assay_id_type type, const uint8_t *bytes, size_t chars,
                  char *out);

/* "2025-10-12T14:03:00Z" (RFC 3339), or false where the year has more than
 * four digits. out has room for FMT_TIME_MAX bytes. */
bool fmt_time_rfc3339(uint64_t time_s, char *out);

/* "2025-10-12 14:03 UTC"; seconds since 1970 where the year is longer. */
void fmt_time_words(uint64_t time_s, char *out);

/* "812 bytes", "31 KB", "1.2 MB"; out has room for FMT_SIZE_MAX bytes. */
void fmt_size(uint64_t bytes, char *out);

/* "31,234"; out has room for FMT_NUMBER_MAX bytes. */
void fmt_number(uint64_t number, char *out);

#endif
