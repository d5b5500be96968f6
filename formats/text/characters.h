/* SPDX-License-Identifier: Apache-2.0 */
/*
 * characters.h - removes what keyboards, clipboards and editors add to a value.
 * Texts are changed in place and never grow. Bytes that are not UTF-8 stay.
 */
#ifndef ASSAY_FORMATS_TEXT_CHARACTERS_H
#define ASSAY_FORMATS_TEXT_CHARACTERS_H

#include "protocol/bytes.h"

/* The text without white space of any script, zero-width spaces and byte-order
 * marks at its ends. Borrows. */
struct assay_bytes fmt_chars_trimmed(struct assay_bytes text);
void fmt_chars_trim(char *text);

/* Takes the last character off a text; 0 if it is empty. */
uint32_t fmt_chars_take_last(struct assay_bytes *text);

/* Turns the line ends of every system into LF. */
void fmt_chars_unify_lines(char *text);

/* For values that are not prose: turns digits of every script, fullwidth
 * characters, dashes and spaces into ASCII, drops what is invisible, and trims.
 */
void fmt_chars_narrow(char *text);

/* Lowers ASCII letters, whatever the locale is. */
void fmt_chars_lower(char *text);

/* Replaces each of the ASCII characters in from. */
void fmt_chars_replace(char *text, const char *from, char to);

/* As many as always fit into 64 bits. */
#define FMT_DIGITS_MAX 19

/* Reads a text of 1 to digits_max ASCII digits. */
bool fmt_chars_number(struct assay_bytes text, size_t digits_max,
                      uint64_t *number_out);

/* The code point that up to eight hexadecimal digits at pos give, as in an
 * escape. -1 if one of the count is no digit, or the number is too large. */
int32_t fmt_chars_hex(struct assay_bytes text, size_t pos, size_t count);

static inline bool fmt_chars_is_one_of(int byte, const char *set)
{
    return byte > 0 && strchr(set, byte) != NULL;
}

#endif
