/* SPDX-License-Identifier: Apache-2.0 */
/*
 * alike.h - finds the forms in which people and addresses write a name: without
 * accents or spaces, with dots, in another case or order, with escapes, or with
 * another ending. It guesses, so its results are only ever shown; phrases.h
 * finds what is removed.
 *
 * Both sides become bare letters that know where their words begin. The shorter
 * a name is, the closer it must lie to the edges of a word.
 * tests/vectors/private.json has the examples, also for the desk app's
 * core/alike.js.
 */
#ifndef ASSAY_FORMATS_QUOTE_ALIKE_H
#define ASSAY_FORMATS_QUOTE_ALIKE_H

#include "fold.h"

/* Adds the ranges of the whole words that have a form of a name to an array, in
 * order. The name as it is typed counts, too. Failures are the array's. */
void fmt_alike_find(struct assay_bytes text, struct assay_bytes name,
                    struct assay_buffer *ranges);

#endif
