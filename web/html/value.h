/* SPDX-License-Identifier: Apache-2.0 */
/*
 * value.h - writes one value that is not a message. Only for html.c.
 */
#ifndef ASSAY_WEB_HTML_VALUE_H
#define ASSAY_WEB_HTML_VALUE_H

#include "html.h"

/* Whether text shows this character by its number. */
bool web_char_is_spelled_out(uint32_t c);

void web_value_write(struct web_html *html, const struct web_value *value);

/* Cuts a pattern at its next {name}. Returns what stands before the name, and
 * moves the pattern past it. *name_out is none if there is no name. */
struct assay_bytes web_pattern_next(struct assay_bytes *pattern,
                                    struct assay_bytes *name_out);

#endif
