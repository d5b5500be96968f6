/* SPDX-License-Identifier: Apache-2.0 */
#include "headers.h"

#include "ascii.h"

struct assay_entity assay_entity_split(struct assay_bytes bytes)
{
    struct assay_entity entity = {.header = bytes, .body = bytes};

    do {
        entity.header.len = bytes.len - entity.body.len;
    } while (assay_ascii_line(&entity.body).len > 0);
    return entity;
}

struct assay_bytes assay_header_field(struct assay_bytes header,
                                      const char *name)
{
    size_t colon = strlen(name);

    while (!assay_ascii_has(header, 0, name) ||
           assay_ascii_at(header, colon) != ':') {
        if (assay_ascii_line(&header).len == 0) {
            return ASSAY_BYTES_NONE;
        }
    }
    struct assay_bytes rest = header;
    do {
        (void)assay_ascii_line(&rest);
    } while (assay_ascii_has(rest, 0, " ") || assay_ascii_has(rest, 0, "\t"));
    return assay_ascii_trim(
        assay_ascii_slice(header, colon + 1, header.len - rest.len));
}

struct assay_bytes assay_header_essence(struct assay_bytes value)
{
    value.len = assay_ascii_until(value, 0, ";");
    return assay_ascii_trim(value);
}

/* Reads a parameter's value, and moves *pos to the next semicolon. */
static struct assay_bytes read_value(struct assay_bytes text, size_t *pos)
{
    size_t begin = assay_ascii_skip_space(text, *pos);

    if (assay_ascii_at(text, begin) != '"') {
        *pos = assay_ascii_until(text, begin, ";");
        return assay_ascii_trim(assay_ascii_slice(text, begin, *pos));
    }
    size_t end = assay_ascii_until(text, begin + 1, "\"");
    *pos = assay_ascii_until(text, end, ";");
    return assay_ascii_slice(text, begin + 1, end);
}

struct assay_bytes assay_header_parameter(struct assay_bytes value,
                                          const char *name)
{
    for (size_t pos = assay_ascii_until(value, 0, ";"); pos < value.len;) {
        size_t begin = pos + 1;

        pos = assay_ascii_until(value, begin, ";=");
        if (assay_ascii_at(value, pos) != '=') {
            continue;
        }
        struct assay_bytes key = assay_ascii_slice(value, begin, pos++);
        struct assay_bytes found = read_value(value, &pos);
        if (assay_ascii_is(assay_ascii_trim(key), name)) {
            return found;
        }
    }
    return ASSAY_BYTES_NONE;
}
