/* SPDX-License-Identifier: Apache-2.0 */
#include "subtitles.h"

#include "ascii.h"
#include "references.h"

static bool is_tag(struct assay_bytes line, size_t pos, bool is_webvtt)
{
    int next = assay_ascii_at(line, pos + 1);

    return line.data[pos] == '<' &&
           (is_webvtt || next == '/' || assay_ascii_is_letter(next));
}

static void remove_markup(struct assay_bytes line, bool is_webvtt,
                          struct assay_buffer *out)
{
    for (size_t pos = 0; pos < line.len;) {
        if (is_tag(line, pos, is_webvtt)) {
            pos = assay_ascii_until(line, pos, ">") + 1;
        } else if (!is_webvtt && assay_ascii_has(line, pos, "{\\")) {
            pos = assay_ascii_until(line, pos, "}") + 1;
        } else if (is_webvtt && line.data[pos] == '&') {
            pos = assay_reference_read(line, pos, false, out);
        } else {
            assay_buffer_add_byte(out, line.data[pos++]);
        }
    }
}

void assay_subtitles_read(struct assay_bytes file, bool is_webvtt,
                          struct assay_lines *lines)
{
    struct assay_buffer words = {0};
    bool is_in_cue = false;

    while (file.len > 0) {
        struct assay_bytes line = assay_ascii_line(&file);

        if ((is_webvtt ? line : assay_ascii_trim(line)).len == 0) {
            is_in_cue = false;
        } else if (assay_ascii_find(line, 0, "-->") < line.len) {
            is_in_cue = true;
        } else if (is_in_cue) {
            words.len = 0;
            remove_markup(line, is_webvtt, &words);
            assay_lines_add(lines, assay_buffer_bytes(&words));
            assay_lines_break(lines);
        }
    }
    assay_buffer_clear_for(&words, &lines->text);
}
