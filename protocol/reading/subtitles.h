/* SPDX-License-Identifier: Apache-2.0 */
/*
 * subtitles.h - the spoken lines of WebVTT and SubRip files (RECORDS 11.5). Not
 * installed.
 */
#ifndef ASSAY_PROTOCOL_READING_SUBTITLES_H
#define ASSAY_PROTOCOL_READING_SUBTITLES_H

#include "lines.h"

/* Adds the text of a file in valid UTF-8. */
void assay_subtitles_read(struct assay_bytes file, bool is_webvtt,
                          struct assay_lines *lines);

#endif
