/* SPDX-License-Identifier: Apache-2.0 */
#include "reason.h"

#include "protocol/reading/ascii.h"
#include "protocol/text.h"

#define CUT "..."

static struct assay_bytes last_line(struct assay_bytes text)
{
    struct assay_bytes last = ASSAY_BYTES_NONE;

    while (text.len > 0) {
        const struct assay_bytes line =
            assay_ascii_trim(assay_ascii_line(&text));

        last = line.len > 0 ? line : last;
    }
    return last;
}

/* The character at *pos, or what stands in for it. Moves *pos behind it. */
static struct assay_bytes next_shown(struct assay_bytes line, size_t *pos)
{
    const size_t begin = *pos;
    const uint32_t code_point = assay_text_next(line, pos);
    const struct assay_bytes bytes = assay_ascii_slice(line, begin, *pos);

    if (code_point == '\t') {
        return assay_bytes_of(" ");
    }
    return assay_text_check(bytes, NULL) == ASSAY_OK &&
                   !assay_text_is_hidden(code_point)
               ? bytes
               : assay_bytes_of("?");
}

struct system_reason system_reason_of(struct assay_bytes printed)
{
    const struct assay_bytes line = last_line(printed);
    struct system_reason reason = {""};

    for (size_t pos = 0, len = 0; pos < line.len;) {
        const struct assay_bytes shown = next_shown(line, &pos);

        if (len + shown.len + sizeof(CUT) > sizeof(reason.text)) {
            memcpy(reason.text + len, CUT, sizeof(CUT));
            break;
        }
        memcpy(reason.text + len, shown.data, shown.len);
        len += shown.len;
    }
    return reason;
}
