/* SPDX-License-Identifier: Apache-2.0 */
/*
 * errors.h - what ffmpeg and ffprobe have said about their failure.
 */
#ifndef ASSAY_FORMATS_MEDIA_ERRORS_H
#define ASSAY_FORMATS_MEDIA_ERRORS_H

#include "system/failure.h"
#include "system/reason.h"

/* Begin with zeros. The last line says how the work ended, and in newer
 * versions only the first says why. */
struct fmt_media_errors {
    struct system_reason first;
    struct system_reason last; /* Empty if there was one line. */
    enum system_failure failure;
};

struct fmt_media_reason {
    char text[2 * SYSTEM_REASON_SIZE + 32];
};

/* Takes more of what the program has printed, and skips its progress. */
void fmt_media_errors_add(struct fmt_media_errors *errors,
                          struct assay_bytes printed);

/* A space and a sentence that quotes the lines; or "". */
struct fmt_media_reason fmt_media_reason(const struct fmt_media_errors *errors);

#endif
