/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chinese.h - simplified and traditional Chinese, by the tables of ICU.
 */
#ifndef ASSAY_SEARCH_WORDS_CHINESE_H
#define ASSAY_SEARCH_WORDS_CHINESE_H

#include "protocol/buffer.h"

enum search_chinese { SEARCH_SIMPLIFIED, SEARCH_TRADITIONAL, SEARCH_WRITINGS };

/* Adds a short text in one way of writing. It adds nothing if the text has no
 * Chinese letter, or if ICU can't be loaded. */
void search_chinese_write(struct assay_bytes text, enum search_chinese writing,
                          struct assay_buffer *out);

#endif
