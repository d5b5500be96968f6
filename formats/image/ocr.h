/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ocr.h - reads the words in a stranger's picture, with Tesseract in a confined
 * process.
 */
#ifndef ASSAY_FORMATS_IMAGE_OCR_H
#define ASSAY_FORMATS_IMAGE_OCR_H

#include "protocol/buffer.h"

/* The unit of a word's box: the picture has this width and height. */
#define FMT_OCR_SIDE 10000

struct fmt_ocr_word {
    struct assay_bytes text; /* UTF-8; borrowed from the words. */
    uint16_t box[4]; /* Left, top, right and bottom in the upright picture. */
    const char *gap; /* Before it: "", " " or "\n"; static. */
};

/* A number that changes with the installed languages; 0 without Tesseract. */
uint32_t fmt_ocr_languages(void);

/* Adds the words that were read with confidence, in a form for the functions
 * below. ASSAY_E_NOT_FOUND without Tesseract; the errors of fmt_picture_redraw.
 */
ASSAY_MUST_CHECK enum assay_err fmt_ocr_read(struct assay_bytes file,
                                             struct assay_buffer *words_out);

/* Takes the first word off words; false at the end. */
bool fmt_ocr_next(struct assay_bytes *words, struct fmt_ocr_word *word_out);

/* Adds the words as lines of text. */
void fmt_ocr_text(struct assay_bytes words, struct assay_buffer *text_out);

#endif
