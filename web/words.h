/* SPDX-License-Identifier: Apache-2.0 */
/*
 * words.h - ids, times and numbers as words, the same wherever they are
 * printed.
 */
#ifndef ASSAY_WEB_WORDS_H
#define ASSAY_WEB_WORDS_H

#include "protocol/id.h"
#include "store/chain/chain.h"

/* Room for a time, and for a number with its separators. */
#define WEB_TIME_MAX 24
#define WEB_NUMBER_MAX 32
#define WEB_SIZE_MAX 40

/* Data characters of a short id where nothing else is asked. */
#define WEB_ID_CHARS 8

/* An id with the first chars of its data (0: WEB_ID_CHARS; 52 and more: the
 * whole with its checksum). out has room for ASSAY_ID_TEXT_MAX bytes. */
void web_id_short(enum assay_id_type type, const uint8_t *bytes, size_t chars,
                  char *out);

/* The same for a record, by the kind it has where it is held. */
void web_item_id(const struct store_item *item, size_t chars, char *out);

/* "2025-10-12T14:03:00Z" (RFC 3339), or false where the year has more than
 * four digits. out has room for WEB_TIME_MAX bytes. */
bool web_time_rfc3339(uint64_t time_s, char *out);

/* "2025-10-12 14:03 UTC"; seconds since 1970 where the year is longer. */
void web_time_words(uint64_t time_s, char *out);

/* "812 bytes", "31 KB", "1.2 MB"; out has room for WEB_SIZE_MAX bytes. */
void web_size(uint64_t bytes, char *out);

/* "31,234"; out has room for WEB_NUMBER_MAX bytes. */
void web_number(uint64_t number, char *out);

#endif
