/* SPDX-License-Identifier: Apache-2.0 */
/*
 * phrases.h - finds words that must not go out, and puts a bar in their place.
 *
 * A phrase matches whole words, whatever capitals and marks are between them:
 * "Ann Lee" is also in "ann-lee" and "**Ann** Lee's", and "0123 456" in
 * "(01) 23456". It is kept as a hash, so a desk can remember it without the
 * words. Failures are those of the buffers. tests/vectors/private.json has the
 * examples, also for the desk app's core/phrases.js.
 */
#ifndef ASSAY_FORMATS_QUOTE_PHRASES_H
#define ASSAY_FORMATS_QUOTE_PHRASES_H

#include "alike.h"

/* Always as long, so that it doesn't tell how long the words were. */
#define FMT_BAR "█████"

/* Bytes of a phrase: a long sentence. */
#define FMT_PHRASE_MAX 1024

struct fmt_phrase {
    size_t len;
    uint8_t hash[ASSAY_HASH_SIZE];
    struct fmt_alike_key alike; /* Only to warn of its other forms. */
};

/* Adds to an array of phrases. False if the words have no letter or digit, or
 * are too long. */
bool fmt_phrases_add(struct assay_buffer *phrases, struct assay_bytes words);

/* Sorts such an array, and keeps each phrase once. */
void fmt_phrases_drop_repeats(struct assay_buffer *phrases);

/* Fills an empty array with the ranges of the text that have a phrase, in order
 * and without overlaps. */
void fmt_phrases_find(const struct assay_buffer *phrases,
                      struct assay_bytes text, struct assay_buffer *ranges);

/* The same with the phrases' other forms, which are never to be removed
 * unasked. */
void fmt_phrases_find_alike(const struct assay_buffer *phrases,
                            struct assay_bytes text,
                            struct assay_buffer *ranges);

/* Brings an array into that form again, after ranges were added to it. */
void fmt_phrases_merge(struct assay_buffer *ranges);

/* Whether a text has any phrase; also true if memory ran out. */
bool fmt_phrases_are_in(const struct assay_buffer *phrases,
                        struct assay_bytes text);

/* Adds the text with a bar for each range. Unless NULL, a part of the text is
 * moved to where it is in the result; a bar that it cuts becomes part of it. */
void fmt_phrases_bar(struct assay_bytes text, const struct assay_buffer *ranges,
                     struct fmt_range *part, struct assay_buffer *out);

#endif
