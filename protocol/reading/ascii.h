/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ascii.h - reading the ASCII syntax of markup and headers, whatever the locale
 * is. Results borrow from the arguments. Words are given in lower case and
 * match in any case. Not installed.
 *
 * Signed quotes depend on these functions. Other folders use them, too, but
 * must never change what they return.
 */
#ifndef ASSAY_PROTOCOL_READING_ASCII_H
#define ASSAY_PROTOCOL_READING_ASCII_H

#include "../bytes.h"

/* The byte at pos; -1 past the end. */
static inline int assay_ascii_at(struct assay_bytes text, size_t pos)
{
    return pos < text.len ? text.data[pos] : -1;
}

static inline int assay_ascii_lower(int byte)
{
    return byte >= 'A' && byte <= 'Z' ? byte - 'A' + 'a' : byte;
}

static inline bool assay_ascii_is_space(int byte)
{
    return byte == ' ' || byte == '\t' || byte == '\n' || byte == '\f' ||
           byte == '\r';
}

static inline bool assay_ascii_is_letter(int byte)
{
    return assay_ascii_lower(byte) >= 'a' && assay_ascii_lower(byte) <= 'z';
}

/* The value of a hexadecimal digit; -1 for other bytes. */
int assay_ascii_hex(int byte);

/* The bytes from begin up to end, as far as the text has them. */
struct assay_bytes assay_ascii_slice(struct assay_bytes text, size_t begin,
                                     size_t end);

bool assay_ascii_has(struct assay_bytes text, size_t pos, const char *word);
bool assay_ascii_is(struct assay_bytes text, const char *word);

/* The first position from pos on with the word, with one of the bytes of stops,
 * or without white space; text.len if there is none. */
size_t assay_ascii_find(struct assay_bytes text, size_t pos, const char *word);
size_t assay_ascii_until(struct assay_bytes text, size_t pos,
                         const char *stops);
size_t assay_ascii_skip_space(struct assay_bytes text, size_t pos);

static inline bool assay_ascii_contains(struct assay_bytes text,
                                        const char *word)
{
    return assay_ascii_find(text, 0, word) < text.len;
}

struct assay_bytes assay_ascii_trim(struct assay_bytes text);

/* Takes a line off rest, and returns it without its CR LF, LF or CR. */
struct assay_bytes assay_ascii_line(struct assay_bytes *rest);

#endif
