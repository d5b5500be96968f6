/* SPDX-License-Identifier: Apache-2.0 */
/*
 * loose_text.h - a string of JSON as templates write it: with quotation marks
 * and line ends that nobody escaped, and with the character references of HTML.
 * Valid JSON has its strings end where every parser ends them.
 */
#ifndef ASSAY_CLI_TABLES_LOOSE_TEXT_H
#define ASSAY_CLI_TABLES_LOOSE_TEXT_H

#include "protocol/buffer.h"

enum cli_loose_role {
    CLI_LOOSE_KEY,
    CLI_LOOSE_VALUE,
    CLI_LOOSE_UNCLOSED /* A value without its closing quotation mark. */
};

/* Adds the string whose opening mark is at *pos, and moves behind it. */
enum cli_loose_role cli_loose_text(struct assay_bytes json, size_t *pos,
                                   bool is_in_list, struct assay_buffer *text);

#endif
