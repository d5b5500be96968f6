/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tail.h - the emoji, hashtags and links that end a sentence of a post in place
 * of a full stop. One that plainly denies or mocks it, such as a cross or
 * "#hoax", stays a part of the sentence.
 */
#ifndef ASSAY_SEARCH_MARKS_TAIL_H
#define ASSAY_SEARCH_MARKS_TAIL_H

#include "protocol/bytes.h"

/* Where a text's tail begins, with the space before it; its length without a
 * tail. */
size_t search_tail_begin(struct assay_bytes text);

#endif
