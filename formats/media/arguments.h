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

#define FMT_MEDIA_FILTERS_SIZE 768

extern const char fmt_media_demuxers[];

/* Filters that give square pixels, at most 1,920 on a side, and ordinary
 * colours: as JPEG wants them for a still, and else as BT.709. */
void fmt_media_filters(enum fmt_media_colours colours, bool is_still,
                       char filters_out[FMT_MEDIA_FILTERS_SIZE]);

#endif
