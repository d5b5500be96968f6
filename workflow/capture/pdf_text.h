/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pdf_text.h - the text of a PDF, as the poppler of this machine reads it.
 * Another version may read other words, so this text proves less than a page's.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_PDF_TEXT_H
#define ASSAY_WORKFLOW_CAPTURE_PDF_TEXT_H

#include "formats/quote/matches.h"
#include "store/presented/check.h"
#include "system/failure.h"

/* The one phrase for a PDF that was read to its end. */
#define CAPTURE_PDF_NO_TEXT "the PDF has no text; it may be a scan"

/* Is part of the cache's keys. Count it up whenever formats/pdf makes another
 * text, or judges rows otherwise. */
#define CAPTURE_PDF_READING "paragraphs 6"

/* Begin with zeros. */
struct capture_pdf {
    char reader[STORE_PDF_READER_SIZE]; /* "poppler 22.12" */
    struct assay_buffer text;
    struct fmt_folded folded;
    /* A size_t for each page: where it begins in text. May be empty. */
    struct assay_buffer pages;
    struct assay_buffer breaks; /* Of struct fmt_pdf_break. */
    bool is_as_drawn; /* Set it to read rows as versions up to 0.5.0 did. */
    enum system_failure failure; /* Of the last run of pdftotext. */
};

bool capture_pdf_is(struct assay_bytes media_type);

/* Reads a captured PDF in place of the last, as formats/pdf/paragraphs.h has it
 * but without the form feeds. Returns NULL, or a static phrase on why there is
 * no text. */
const char *capture_pdf_read(struct capture_pdf *pdf,
                             struct store_ledger *ledger,
                             const uint8_t sha256[ASSAY_HASH_SIZE]);

/* The same for the lines as poppler prints them, without pages. Released
 * versions took their quotes from this text. */
const char *capture_pdf_read_raw(struct capture_pdf *pdf,
                                 struct store_ledger *ledger,
                                 const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Only the text of a file that is in no ledger; empty if it can't be read. */
void capture_pdf_read_unsaved(struct capture_pdf *pdf, struct assay_bytes file);

/* Reads some pages of such a file, as far as a viewer shows them. words gets
 * each struct fmt_pdf_word, with its page counted from the first of these. */
ASSAY_MUST_CHECK
enum assay_err capture_pdf_read_pages(struct capture_pdf *pdf,
                                      struct assay_bytes file,
                                      struct fmt_range pages,
                                      struct assay_buffer *words);

/* False only if poppler has read the whole PDF, and has found no picture. */
bool capture_pdf_may_have_picture(struct store_ledger *ledger,
                                  const uint8_t sha256[ASSAY_HASH_SIZE]);

/* The page, from 1, that has a position of the text; 0 if it is not known. */
uint32_t capture_pdf_page_at(const struct capture_pdf *pdf, size_t pos);

/* The words of the text that are a quote if no digit is raised or lowered, such
 * as "10⁶ cells" for "106 cells"; or none. */
struct assay_bytes capture_pdf_find_raised(const struct capture_pdf *pdf,
                                           const struct assay_place *place);

void capture_pdf_clear(struct capture_pdf *pdf);

/* Fills in pdf for each place of a chain that quotes one. */
void capture_pdf_check_quotes(struct store_ledger *ledger,
                              struct store_check *check);

/* The same for one place. */
void capture_pdf_check_place(struct capture_pdf *pdf,
                             struct store_ledger *ledger,
                             struct store_place *place);

#endif
