/* SPDX-License-Identifier: Apache-2.0 */
/*
 * json_dump.h - writes JSON as jansson does with JSON_ENSURE_ASCII, but several
 * times as fast, and fit for a script element.
 */
#ifndef ASSAY_FORMATS_TEXT_JSON_DUMP_H
#define ASSAY_FORMATS_TEXT_JSON_DUMP_H

#include "protocol/buffer.h"

#include <jansson.h>

enum fmt_json_style {
    FMT_JSON_COMPACT, /* Escapes <. */
    FMT_JSON_INDENTED /* By two spaces. Escapes <, > and &. */
};

/* Adds a value and a line break. A failure shows in the buffer. */
void fmt_json_dump(json_t *value, enum fmt_json_style style,
                   struct assay_buffer *out);

/* Adds the items of a list that stands at a depth, without the brackets, in the
 * indented style. A comma parts them from those that the buffer has. */
void fmt_json_dump_items(json_t *list, size_t depth, struct assay_buffer *out);

/* Adds one string in the compact style. Bytes that are not UTF-8 become
 * U+FFFD. */
void fmt_json_dump_text(struct assay_bytes text, struct assay_buffer *out);

/* Adds a value as jansson writes it with these flags, for text that goes into
 * no page. A failure shows in the buffer. */
void fmt_json_add(const json_t *value, size_t flags, struct assay_buffer *out);

#endif
