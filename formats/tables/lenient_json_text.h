/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lenient_json_text.h - a string of JSON as templates write it: with quotation
 * marks and line ends that nobody escaped, and with the character references of
 * HTML. Valid JSON has its strings end where every parser ends them.
 */
#ifndef ASSAY_FORMATS_TABLES_LENIENT_JSON_TEXT_H
#define ASSAY_FORMATS_TABLES_LENIENT_JSON_TEXT_H

#include "protocol/buffer.h"

enum fmt_lenient_json_role {
    FMT_LENIENT_JSON_KEY,
    FMT_LENIENT_JSON_VALUE,
    FMT_LENIENT_JSON_UNCLOSED /* A value without its closing quotation mark. */
};

/* Adds the string whose opening mark is at *pos, and moves behind it. */
enum fmt_lenient_json_role fmt_lenient_json_text(struct assay_bytes json,
                                                 size_t *pos, bool is_in_list,
                                                 struct assay_buffer *text);

/* Returns the length of the escape at pos; 0 if it is unknown. Half of a
 * surrogate pair gives U+FFFD. */
size_t fmt_json_escape_read(struct assay_bytes raw, size_t pos,
                            uint32_t *character_out);

/* Adds what the escape at pos stands for, and returns where it ends. The
 * backslash of an unknown one stays. */
size_t fmt_lenient_json_escape(struct assay_bytes raw, size_t pos,
                               struct assay_buffer *text);

#endif
