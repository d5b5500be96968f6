/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tail.h - the emoji, hashtags and links that end a sentence of a post in place
 * of a full stop. One that plainly denies or mocks it, such as a cross or
 * "#hoax", stays a part of the sentence.
 */
#ifndef ASSAY_SEARCH_MARKS_TAIL_H
#define ASSAY_SEARCH_MARKS_TAIL_H

#include "protocol/bytes.h"

/* Whether a hashtag or a heading calls something untrue, as "#ClimateHoax" and
 * "Common Myths" do. Some names pass for that, and then only cost a rating. */
bool search_tail_denies(struct assay_bytes words);

/* Where a text's tail begins, with the space before it; its length without a
 * tail. */
size_t search_tail_begin(struct assay_bytes text);

#endif
