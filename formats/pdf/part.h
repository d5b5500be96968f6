/* SPDX-License-Identifier: Apache-2.0 */
/*
 * part.h - some printed lines of a PDF, and their measures.
 */
#ifndef ASSAY_FORMATS_PDF_PART_H
#define ASSAY_FORMATS_PDF_PART_H

#include "lines.h"
#include "protocol/text.h"

/* In heights of a line. */
#define FMT_PDF_INDENT_MAX 3.0F

/* Some lines of the PDF, which follow each other. */
struct fmt_pdf_part {
    const struct fmt_pdf_line *list;
    size_t count;
    const uint8_t *text;
    struct fmt_pdf_word *words; /* Of all lines; or NULL. */
};

static inline struct assay_bytes
fmt_pdf_text_of(struct fmt_pdf_part lines, const struct fmt_pdf_line *line)
{
    return (struct assay_bytes){lines.text + line->begin, line->len};
}

static inline uint32_t fmt_pdf_first_char(struct assay_bytes text)
{
    return assay_text_next(text, &(size_t){0});
}

static inline float fmt_pdf_width_of(const struct fmt_pdf_line *line)
{
    return line->box.right - line->box.left;
}

/* From the line before to this one; 0 unless it lies right below. */
static inline float fmt_pdf_pitch_at(struct fmt_pdf_part lines, size_t index)
{
    if (index == 0 || index >= lines.count) {
        return 0;
    }
    const struct fmt_pdf_box above = lines.list[index - 1].box;
    const struct fmt_pdf_box box = lines.list[index].box;
    const float pitch = (box.top + box.bottom - above.top - above.bottom) / 2;
    return pitch > 0 && box.left < above.right && above.left < box.right ? pitch
                                                                         : 0;
}

#endif
