/* SPDX-License-Identifier: Apache-2.0 */
#include "ascii.h"

int assay_ascii_hex(int byte)
{
    int lower = assay_ascii_lower(byte);

    if (lower >= '0' && lower <= '9') {
        return lower - '0';
    }
    return lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : -1;
}

struct assay_bytes assay_ascii_slice(struct assay_bytes text, size_t begin,
                                     size_t end)
{
    end = end < text.len ? end : text.len;
    if (begin >= end) {
        return assay_bytes_of("");
    }
    return (struct assay_bytes){text.data + begin, end - begin};
}

bool assay_ascii_has(struct assay_bytes text, size_t pos, const char *word)
{
    for (size_t i = 0; word[i] != '\0'; i++) {
        if (assay_ascii_lower(assay_ascii_at(text, pos + i)) !=
            (uint8_t)word[i]) {
            return false;
        }
    }
    return true;
}

bool assay_ascii_is(struct assay_bytes text, const char *word)
{
    return text.len == strlen(word) && assay_ascii_has(text, 0, word);
}

size_t assay_ascii_find(struct assay_bytes text, size_t pos, const char *word)
{
    for (; pos < text.len; pos++) {
        if (assay_ascii_has(text, pos, word)) {
            return pos;
        }
    }
    return text.len;
}

size_t assay_ascii_until(struct assay_bytes text, size_t pos, const char *stops)
{
    for (; pos < text.len; pos++) {
        for (const char *stop = stops; *stop != '\0'; stop++) {
            if (text.data[pos] == (uint8_t)*stop) {
                return pos;
            }
        }
    }
    return text.len;
}

size_t assay_ascii_skip_space(struct assay_bytes text, size_t pos)
{
    while (assay_ascii_is_space(assay_ascii_at(text, pos))) {
        pos++;
    }
    return pos < text.len ? pos : text.len;
}

struct assay_bytes assay_ascii_trim(struct assay_bytes text)
{
    while (text.len > 0 && assay_ascii_is_space(text.data[text.len - 1])) {
        text.len--;
    }
    return assay_ascii_slice(text, assay_ascii_skip_space(text, 0), text.len);
}

struct assay_bytes assay_ascii_line(struct assay_bytes *rest)
{
    struct assay_bytes text = *rest;
    size_t end = assay_ascii_until(text, 0, "\r\n");
    size_t next = end + (assay_ascii_has(text, end, "\r\n") ? 2 : 1);

    *rest = assay_ascii_slice(text, next, text.len);
    return assay_ascii_slice(text, 0, end);
}
