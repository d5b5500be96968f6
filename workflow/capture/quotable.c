/* SPDX-License-Identifier: Apache-2.0 */
#include "quotable.h"

#include "formats/pdf/rows.h"
#include "pdf_drawing.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"

static enum assay_err judge(const struct capture_quotable *file,
                            struct fmt_range part,
                            enum store_quote_flaw *flaw_out)
{
    bool draws = true;

    if (!capture_quotable_is_pdf(file)) {
        *flaw_out =
            store_page_misreads_formula(
                &file->saved, (struct assay_text_span){part.begin, part.end})
                ? STORE_FLAW_FORMULA
                : STORE_FLAW_NONE;
        return ASSAY_OK;
    }
    const enum assay_err err =
        capture_pdf_shows(&file->pdf, file->saved.page.bytes, part, &draws);

    *flaw_out =
        fmt_pdf_rows_are_mixed(file->text->original, &file->pdf.breaks, part)
            ? STORE_FLAW_ACROSS_ROWS
            : STORE_FLAW_NONE;
    *flaw_out = draws ? *flaw_out : STORE_FLAW_COVERED;
    return err;
}

static enum assay_err find_matches(const struct fmt_folded *text,
                                   const struct assay_place *typed,
                                   struct fmt_matches *matches_out)
{
    struct fmt_folded standing = {.skips_struck = true};
    enum assay_err err = ASSAY_OK;

    matches_out->count = 0;
    if (assay_markup_has_stroke(text->original) &&
        !assay_markup_has_stroke(typed->exact)) {
        fmt_fold(&standing, text->original);
        err = fmt_matches_find(&standing, typed, matches_out);
        fmt_folded_clear(&standing);
    }
    return err == ASSAY_OK && (matches_out->count == 0 || matches_out->are_cut)
               ? fmt_matches_find(text, typed, matches_out)
               : err;
}

static void keep_page(const struct capture_pdf *pdf, uint64_t page,
                      struct fmt_matches *matches)
{
    size_t kept = 0;

    for (size_t i = 0; i < matches->count && i < FMT_MATCHES_MAX; i++) {
        if (capture_pdf_page_at(pdf, matches->list[i].exact.begin) == page) {
            matches->list[kept++] = matches->list[i];
        }
    }
    matches->count = kept > 0 ? kept : matches->count;
}

/* For words that today's text of a PDF lacks. If they are in no single row,
 * they may follow each other as the cells are drawn. */
static enum assay_err compare_in_pdf(const struct capture_quotable *file,
                                     const struct assay_place *words,
                                     struct store_quote_difference *difference)
{
    struct capture_pdf drawn = {.is_as_drawn = true};
    struct fmt_matches matches = {};
    enum assay_err err = ASSAY_OK;

    assay_buffer_add(&difference->words,
                     capture_pdf_find_raised(&file->pdf, words));
    if (difference->words.len > 0) {
        difference->flaw = STORE_FLAW_DIFFERS;
    } else if (!fmt_pdf_rows_next(file->text->original, words->exact, 1,
                                  &(struct fmt_range){})) {
        err = capture_pdf_read(&drawn, file->ledger, file->sha256) == nullptr
                  ? fmt_matches_find(&drawn.folded, words, &matches)
                  : ASSAY_E_NOT_FOUND;
        difference->flaw =
            matches.count > 0 ? STORE_FLAW_ACROSS_ROWS : STORE_FLAW_NONE;
    }
    capture_pdf_clear(&drawn);
    return err;
}

/* For words that a page doesn't show. */
static enum assay_err compare_in_page(const struct store_page *page,
                                      const struct assay_place *words,
                                      struct store_quote_difference *difference)
{
    struct fmt_folded level = {.drops_heights = true};
    struct fmt_matches matches = {};

    fmt_fold(&level, page->page.text);
    const enum assay_err err = fmt_matches_find(&level, words, &matches);

    if (matches.count > 0) {
        const struct fmt_range part = matches.list[0].exact;

        store_page_judge(page, &page->page,
                         (struct assay_text_span){part.begin, part.end},
                         difference);
    }
    fmt_folded_clear(&level);
    return err;
}

enum assay_err capture_quotable_open(struct capture_quotable *file,
                                     struct store_ledger *ledger,
                                     const struct assay_capture *capture)
{
    const enum assay_err err = store_page_open(ledger, capture, &file->saved);

    file->text = &file->folded;
    file->ledger = ledger;
    memcpy(file->sha256, capture->sha256, sizeof(file->sha256));
    if (err != ASSAY_OK) {
        file->problem = "the saved copy is not here";
    } else if (capture_pdf_is(capture->media_type)) {
        file->problem = capture_pdf_read(&file->pdf, ledger, capture->sha256);
        file->text = &file->pdf.folded;
    } else if (assay_reading_has_text(capture->media_type)) {
        fmt_fold(&file->folded, file->saved.shown);
    } else {
        file->problem = "the capture is not text";
    }
    return assay_allow_not_found(err);
}

enum assay_err capture_quotable_read(struct capture_quotable *file,
                                     struct assay_bytes media_type,
                                     struct assay_bytes bytes)
{
    const enum assay_err err =
        store_page_of_bytes(media_type, bytes, &file->saved);

    file->text = &file->folded;
    if (err == ASSAY_OK && capture_pdf_is(media_type)) {
        capture_pdf_read_unsaved(&file->pdf, bytes);
        file->pdf.folded =
            (struct fmt_folded){.is_hyphenated = true, .is_lenient = true};
        fmt_fold(&file->pdf.folded, assay_buffer_bytes(&file->pdf.text));
        file->text = &file->pdf.folded;
        file->problem =
            capture_quotable_is_pdf(file) ? nullptr : CAPTURE_PDF_NO_TEXT;
    } else if (err == ASSAY_OK && assay_reading_has_text(media_type)) {
        fmt_fold(&file->folded, file->saved.shown);
    } else {
        file->problem = "the capture is not text";
    }
    return err;
}

void capture_quotable_close(struct capture_quotable *file)
{
    store_page_close(&file->saved);
    capture_pdf_clear(&file->pdf);
    fmt_folded_clear(&file->folded);
}

enum assay_err capture_quotable_find(const struct capture_quotable *file,
                                     const struct assay_place *typed,
                                     struct fmt_matches *matches_out,
                                     enum store_quote_flaw *flaw_out)
{
    enum assay_err err = find_matches(file->text, typed, matches_out);
    size_t listed = 0;
    size_t kept = 0;

    if (err == ASSAY_OK && typed->page != 0) {
        keep_page(&file->pdf, typed->page, matches_out);
    }
    *flaw_out = STORE_FLAW_NONE;
    for (; err == ASSAY_OK && listed < matches_out->count &&
           listed < FMT_MATCHES_MAX;
         listed++) {
        enum store_quote_flaw flaw = STORE_FLAW_NONE;

        err = judge(file, matches_out->list[listed].exact, &flaw);
        *flaw_out = listed == 0 ? flaw : *flaw_out;
        if (flaw == STORE_FLAW_NONE) {
            matches_out->list[kept++] = matches_out->list[listed];
        }
    }
    if (kept > 0 && kept < listed) {
        matches_out->count = kept;
        *flaw_out = STORE_FLAW_NONE;
    }
    return err;
}

bool capture_quotable_covers(const struct capture_quotable *file,
                             struct assay_bytes words)
{
    enum store_quote_flaw flaw = STORE_FLAW_NONE;
    struct fmt_matches matches;

    return capture_quotable_is_pdf(file) &&
           (capture_quotable_find(file, &(struct assay_place){.exact = words},
                                  &matches, &flaw) != ASSAY_OK ||
            matches.count == 0 || flaw == STORE_FLAW_COVERED);
}

enum assay_err
capture_quotable_compare(const struct capture_quotable *file,
                         const struct assay_place *words,
                         struct store_quote_difference *difference)
{
    struct fmt_matches matches = {};
    enum assay_err err =
        capture_quotable_find(file, words, &matches, &difference->flaw);
    const struct assay_bytes shown =
        assay_ascii_slice(file->text->original, matches.list[0].exact.begin,
                          matches.list[0].exact.end);

    if (err == ASSAY_OK && matches.count == 0) {
        err = capture_quotable_is_pdf(file)
                  ? compare_in_pdf(file, words, difference)
                  : compare_in_page(&file->saved, words, difference);
    } else if (err == ASSAY_OK && difference->flaw == STORE_FLAW_NONE &&
               assay_markup_has_stroke(shown) &&
               !assay_markup_has_stroke(words->exact)) {
        difference->flaw = STORE_FLAW_DIFFERS;
        assay_buffer_add(&difference->words, shown);
    }
    return err == ASSAY_OK ? assay_buffer_err(&difference->words) : err;
}
