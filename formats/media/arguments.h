/* SPDX-License-Identifier: Apache-2.0 */
/*
 * arguments.h - the arguments of ffmpeg that stills and copies share.
 */
#ifndef ASSAY_FORMATS_MEDIA_ARGUMENTS_H
#define ASSAY_FORMATS_MEDIA_ARGUMENTS_H

#include "ffmpeg.h"

/* Reads the sandbox's input as a plain container, never as a playlist. */
#define FMT_MEDIA_INPUT                                                        \
    "-protocol_whitelist", "file", "-format_whitelist", fmt_media_demuxers,    \
        "-i", "/dev/stdin"

/* Two arguments before the input; without a filter, two that change nothing. */
#define FMT_MEDIA_TAG_FILTER(facts)                                            \
    (facts)->tag_filter != NULL ? "-bsf:v" : "-v",                             \
        (facts)->tag_filter != NULL ? (facts)->tag_filter : "error"

#define FMT_MEDIA_FILTERS_SIZE 1024

extern const char fmt_media_demuxers[];

/* Filters that give square pixels, at most 1,920 on a side, and ordinary
 * colours: as JPEG wants them for a still, and else as BT.709. A copy keeps one
 * size, with black bars around a part of another shape. */
void fmt_media_filters(const struct fmt_media_facts *facts, bool is_still,
                       char filters_out[FMT_MEDIA_FILTERS_SIZE]);

#endif
