/* SPDX-License-Identifier: Apache-2.0 */
/*
 * time_labels.h - YouTube's panel copies each time of a transcript with a label
 * for screen readers, often without a space: "1:021 minute, 2 secondsI will". A
 * label must spell out its time, in the one language that most of the text's
 * labels have.
 */
#ifndef ASSAY_FORMATS_THREADS_TIME_LABELS_H
#define ASSAY_FORMATS_THREADS_TIME_LABELS_H

#include "protocol/buffer.h"

/* Writes the text with each time on a line of its own, and without its label.
 * False, and nothing is written, unless the text has several such labels. */
bool fmt_time_labels_remove(struct assay_bytes text, struct assay_buffer *out);

#endif
