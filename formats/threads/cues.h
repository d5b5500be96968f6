/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cues.h - the spoken lines of captions: WebVTT, SubRip and SubViewer.
 */
#ifndef ASSAY_FORMATS_THREADS_CUES_H
#define ASSAY_FORMATS_THREADS_CUES_H

#include "protocol/buffer.h"

/* Whether a text begins as captions do, whatever its media type. */
bool fmt_cues_are_in(struct assay_bytes text);

/* Adds a line "MOMENT<tab>VOICE<tab>WORDS" for each spoken line. The moment is
 * that of its cue, and only the first line of a cue has it. The voice is the
 * name in WebVTT's <v>, or empty. Lines that roll up are added once. */
void fmt_cues_read(struct assay_bytes text, struct assay_buffer *out);

#endif
