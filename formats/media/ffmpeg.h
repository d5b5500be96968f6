/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ffmpeg.h - looks into video and sound with ffprobe and ffmpeg, confined
 * (system/sandbox.h). They read the one file, and only as a plain container:
 * never as a playlist. Versions from 5.1 on will do. Works on any thread; two
 * run at a time, and others wait.
 *
 * Errors: ASSAY_E_NOT_FOUND if the program is not installed, ASSAY_E_MALFORMED
 * if it can't read the file, and the others of system_sandbox_run.
 */
#ifndef ASSAY_FORMATS_MEDIA_FFMPEG_H
#define ASSAY_FORMATS_MEDIA_FFMPEG_H

#include "errors.h"
#include "protocol/buffer.h"

/* Debian's package with both programs. */
#define FMT_MEDIA_PACKAGE "ffmpeg"

enum fmt_media_colours {
    FMT_COLOURS_ORDINARY,
    FMT_COLOURS_UNTAGGED_HD, /* Players assume BT.709, but ffmpeg BT.601. */
    FMT_COLOURS_WIDE,
    FMT_COLOURS_HLG, /* The two kinds of HDR. */
    FMT_COLOURS_PQ
};

struct fmt_media_facts {
    uint64_t duration_s; /* Rounded up. 0: the file does not say. */
    /* The same of the video and sound that are played, without others or
     * guesses.
     */
    uint64_t played_s;
    bool has_video; /* A cover picture is none. */
    bool is_cut;
    bool plays; /* Current browsers know the container and its codecs. */
    enum fmt_media_colours colours;
    /* A bitstream filter for a colour tag that this ffmpeg refuses; or NULL. */
    const char *tag_filter;
    /* Of the video as it is shown, upright and with square pixels. 0:
     * not known. */
    double width;
    double height;
    size_t sound_index; /* The default track among those with sound. */
};

ASSAY_MUST_CHECK
enum assay_err fmt_media_probe(int fd, struct fmt_media_facts *facts_out);

/* The same, and adds what ffprobe has said of a failure. */
ASSAY_MUST_CHECK
enum assay_err fmt_media_probe_with_errors(int fd,
                                           struct fmt_media_facts *facts_out,
                                           struct fmt_media_errors *errors);

enum fmt_media_state {
    FMT_MEDIA_WHOLE, /* As far as can be told. */
    FMT_MEDIA_NO_FFMPEG,
    FMT_MEDIA_CUT,
    FMT_MEDIA_DAMAGED
};

/* Examines a file that begins like video or sound. Most cuts are found without
 * ffprobe. */
enum fmt_media_state fmt_media_examine(int fd);

/* The upright frame that a player shows at a moment, at most 1,920 pixels on a
 * side, in ordinary colours and without metadata. The caller clears it.
 * ASSAY_E_MALFORMED also if there is none: in sound, or behind the end.
 * errors_out is set on failure, too. */
ASSAY_MUST_CHECK
enum assay_err fmt_media_still(int fd, uint64_t moment_s,
                               struct assay_buffer *jpeg_out,
                               struct fmt_media_errors *errors_out);

#endif
