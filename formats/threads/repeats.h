/* SPDX-License-Identifier: Apache-2.0 */
/*
 * repeats.h - words with which a reply quotes an earlier post, though the
 * service doesn't mark them as a quote.
 */
#ifndef ASSAY_FORMATS_THREADS_REPEATS_H
#define ASSAY_FORMATS_THREADS_REPEATS_H

#include "collector.h"

/* Moves a paragraph or line to its post's quoted words, if it stands in
 * quotation marks or italics and an earlier post has it. In a tree, that post
 * must be an ancestor. The collector's posts are in reading order. */
void fmt_repeats_move(struct fmt_collector *collector);

#endif
