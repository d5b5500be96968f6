/* SPDX-License-Identifier: Apache-2.0 */
/*
 * quotable.h - a saved file that is open for quoting, and the one judge of
 * whether its readers see some words, standing. A new quote with a flaw is
 * refused, and a signed one gets a mark through difference.h.
 *
 * A page is judged by its markup and its own styles (store/captures/page.h). A
 * PDF is judged by its rows and by what it draws (pdf_drawing.h).
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_QUOTABLE_H
#define ASSAY_WORKFLOW_CAPTURE_QUOTABLE_H

#include "pdf_text.h"
#include "store/captures/page.h"

/* Begin with zeros. */
struct capture_quotable {
    struct store_page saved;
    struct capture_pdf pdf;
    struct fmt_folded folded;      /* Unless it is a PDF. */
    const struct fmt_folded *text; /* As it is shown. */
    struct store_ledger *ledger;
    uint8_t sha256[ASSAY_HASH_SIZE];
    const char *problem; /* Why no quote can be checked; else NULL. */
};

/* Close it, whatever happened. capture's media type is borrowed until then.
 * The errors are those of store_page_open, but a missing file is a problem. */
ASSAY_MUST_CHECK
enum assay_err capture_quotable_open(struct capture_quotable *file,
                                     struct store_ledger *ledger,
                                     const struct assay_capture *capture);

/* The same for bytes that are in no ledger, and that it borrows. Such a file is
 * only for capture_quotable_find. */
ASSAY_MUST_CHECK
enum assay_err capture_quotable_read(struct capture_quotable *file,
                                     struct assay_bytes media_type,
                                     struct assay_bytes bytes);
void capture_quotable_close(struct capture_quotable *file);

static inline bool capture_quotable_is_pdf(const struct capture_quotable *file)
{
    return file->pdf.text.len > 0;
}

/* Finds typed words in the shown text, and leaves out the places with a flaw.
 * If all have one, they stay, and the flaw is that of the first. Words that a
 * page strikes out count only if none stand, and then have their strokes. If
 * a PDF has them on the typed page, its other pages don't count. */
ASSAY_MUST_CHECK
enum assay_err capture_quotable_find(const struct capture_quotable *file,
                                     const struct assay_place *typed,
                                     struct fmt_matches *matches_out,
                                     enum store_quote_flaw *flaw_out);

/* Whether the file is a PDF in which some of its own words are nowhere seen to
 * stand. Ask before printing words that nobody has typed. */
bool capture_quotable_covers(const struct capture_quotable *file,
                             struct assay_bytes words);

/* Notes a flaw if the file has some words, but nowhere as they are written. */
ASSAY_MUST_CHECK
enum assay_err
capture_quotable_compare(const struct capture_quotable *file,
                         const struct assay_place *words,
                         struct store_quote_difference *difference);

#endif
