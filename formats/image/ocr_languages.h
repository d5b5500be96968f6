/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ocr_languages.h - chooses among Tesseract's installed languages. Lists are
 * written as its option -l takes them: "deu+eng".
 */
#ifndef ASSAY_FORMATS_IMAGE_OCR_LANGUAGES_H
#define ASSAY_FORMATS_IMAGE_OCR_LANGUAGES_H

#include <stddef.h>

/* In one reading. Each adds to its time and memory. */
#define FMT_OCR_LANGUAGES_MAX 10

struct fmt_ocr_list {
    char names[1024]; /* Room for all that are known. */
    size_t count;
};

struct fmt_ocr_list fmt_ocr_installed(void);

/* Those for a script as Tesseract names it, English, and one for each other
 * script while there is room. */
struct fmt_ocr_list fmt_ocr_for_script(const char *script);

#endif
