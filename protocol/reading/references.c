/* SPDX-License-Identifier: Apache-2.0 */
#include "references.h"

#include "ascii.h"
#include "charset.h"

#include <stdlib.h>

#define NAME_LEN_MAX 32

/* The longest name that needs no semicolon. */
#define BARE_NAME_LEN_MAX 6

struct entity {
    char name[NAME_LEN_MAX + 1];
    uint32_t code_points[2];
};

static const struct entity entities[] = {
#include "tables/entities.inc"
};

static bool is_alphanumeric(int byte)
{
    return assay_ascii_is_letter(byte) || (byte >= '0' && byte <= '9');
}

static int compare(const void *name, const void *entity)
{
    return strcmp(name, ((const struct entity *)entity)->name);
}

/* The entity with the longest name that is at pos; NULL if there is none. */
static const struct entity *find_entity(struct assay_bytes text, size_t pos)
{
    char name[NAME_LEN_MAX + 1];
    const struct entity *entity = NULL;
    size_t len = 0;

    while (len + 1 < NAME_LEN_MAX &&
           is_alphanumeric(assay_ascii_at(text, pos + len))) {
        name[len] = (char)text.data[pos + len];
        len++;
    }
    if (assay_ascii_at(text, pos + len) == ';') {
        name[len++] = ';';
    }
    while (entity == NULL && len > 1) {
        name[len] = '\0';
        entity = bsearch(name, entities, sizeof(entities) / sizeof(entities[0]),
                         sizeof(entities[0]), compare);
        len = len > BARE_NAME_LEN_MAX ? BARE_NAME_LEN_MAX : len - 1;
    }
    return entity;
}

/* These two return the end of the reference, or 0 if there is none. */
static size_t read_named(struct assay_bytes text, size_t pos,
                         bool is_in_attribute, struct assay_buffer *out)
{
    const struct entity *entity = find_entity(text, pos);

    if (entity == NULL) {
        return 0;
    }
    size_t end = pos + strlen(entity->name);
    int next = assay_ascii_at(text, end);
    if (is_in_attribute && text.data[end - 1] != ';' &&
        (next == '=' || is_alphanumeric(next))) {
        return 0;
    }
    assay_buffer_add_char(out, entity->code_points[0]);
    if (entity->code_points[1] != 0) {
        assay_buffer_add_char(out, entity->code_points[1]);
    }
    return end;
}

static size_t read_numeric(struct assay_bytes text, size_t pos,
                           struct assay_buffer *out)
{
    int base = assay_ascii_has(text, pos, "x") ? 16 : 10;
    size_t begin = base == 16 ? pos + 1 : pos;
    int value = 0;

    for (pos = begin; pos < text.len; pos++) {
        int digit = assay_ascii_hex(text.data[pos]);

        if (digit < 0 || digit >= base) {
            break;
        }
        value = value > 0x10ffff ? value : value * base + digit;
    }
    if (pos == begin) {
        return 0;
    }
    if (value >= 0x80 && value <= 0x9f) {
        uint8_t byte = (uint8_t)value; /* Not UTF-8, so windows-1252. */

        (void)assay_charset_decode(NULL, (struct assay_bytes){&byte, 1}, out);
    } else if (value == 0 || value > 0x10ffff ||
               (value >= 0xd800 && value <= 0xdfff)) {
        assay_buffer_add_char(out, 0xfffd);
    } else {
        assay_buffer_add_char(out, (uint32_t)value);
    }
    return assay_ascii_at(text, pos) == ';' ? pos + 1 : pos;
}

size_t assay_reference_read(struct assay_bytes text, size_t pos,
                            bool is_in_attribute, struct assay_buffer *out)
{
    size_t end = assay_ascii_at(text, pos + 1) == '#'
                     ? read_numeric(text, pos + 2, out)
                     : read_named(text, pos + 1, is_in_attribute, out);

    if (end == 0) {
        assay_buffer_add_byte(out, '&');
        return pos + 1;
    }
    return end;
}
