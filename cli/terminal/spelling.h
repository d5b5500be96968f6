/* SPDX-License-Identifier: Apache-2.0 */
/*
 * spelling.h - the places where a script needs a character that is escaped
 * everywhere else.
 */
#ifndef ASSAY_CLI_TERMINAL_SPELLING_H
#define ASSAY_CLI_TERMINAL_SPELLING_H

#include "protocol/bytes.h"

/*
 * Whether the character at pos is part of the spelling of a word or an emoji:
 * a joiner (U+200C, U+200D) that changes how its neighbours look, a tag of a
 * flag, or a middle dot between letters. Takes constant time.
 */
bool cli_spelling_needs(struct assay_bytes text, size_t pos);

#endif
