/* SPDX-License-Identifier: Apache-2.0 */
#include "errors.h"

#include "protocol/reading/ascii.h"

#include <stdio.h>

/* Such as "out_time_us=120000". */
static bool is_progress(struct assay_bytes line)
{
    return assay_ascii_at(line, assay_ascii_until(line, 0, "= ")) == '=';
}

/* A line may begin with the parts that speak, as in "[h264 @ 0x55d0] ". */
static struct assay_bytes without_speakers(struct assay_bytes line)
{
    while (assay_ascii_at(line, 0) == '[') {
        line = assay_ascii_trim(assay_ascii_slice(
            line, assay_ascii_until(line, 0, "]") + 1, line.len));
    }
    return line;
}

void fmt_media_errors_add(struct fmt_media_errors *errors,
                          struct assay_bytes printed)
{
    while (printed.len > 0) {
        const struct assay_bytes line =
            assay_ascii_trim(assay_ascii_line(&printed));
        const struct assay_bytes words = without_speakers(line);
        const bool is_first = errors->first.text[0] == '\0';

        if (words.len > 0 && !is_progress(line)) {
            *(is_first ? &errors->first : &errors->last) =
                system_reason_of(words);
        }
    }
}

struct fmt_media_reason fmt_media_reason(const struct fmt_media_errors *errors)
{
    struct fmt_media_reason reason = {""};

    if (errors->first.text[0] != '\0') {
        (void)snprintf(reason.text, sizeof(reason.text),
                       " ffmpeg said: \"%s%s%s\"", errors->first.text,
                       errors->last.text[0] != '\0' ? " [...] " : "",
                       errors->last.text);
    }
    return reason;
}
