/* SPDX-License-Identifier: Apache-2.0 */
/*
 * convert.h - makes the copy of a recording that leaves the desk: an MP4 file
 * with its first video track as H.264 and its default sound track as AAC. The
 * copy is upright, has ordinary colours, and has no metadata, chapters or other
 * tracks. The same ffmpeg makes the same bytes of the same file.
 */
#ifndef ASSAY_FORMATS_MEDIA_CONVERT_H
#define ASSAY_FORMATS_MEDIA_CONVERT_H

#include "errors.h"
#include "protocol/kinds/capture.h"

struct fmt_conversion {
    int input;
    int output; /* An empty regular file, open for reading. */
    uint64_t size_max;
    /* Called ten times a second, with seconds of the recording. A total of 0 is
     * not known. False stops the work. */
    bool (*goes_on)(void *context, uint64_t done_s, uint64_t total_s);
    void *context;
};

/* Sets the media type, size, hash and derived of copy. It may take hours, and
 * doesn't hold up stills. The errors of ffmpeg.h; ASSAY_E_LIMIT also if the
 * copy is too large, and ASSAY_E_MALFORMED also if the copy would lack the
 * end. It adds to errors what ffmpeg has said. */
ASSAY_MUST_CHECK
enum assay_err fmt_media_convert(const struct fmt_conversion *conversion,
                                 struct assay_capture *copy,
                                 struct fmt_media_errors *errors);

#endif
