/* SPDX-License-Identifier: Apache-2.0 */
#include "quote.h"

#include "../report.h"

#include "formats/quote/signed_words.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"

/* Words around a quote, in bytes, that are added to tell two places apart. */
#define CONTEXT_LEN_MIN 16
#define CONTEXT_LEN_MAX 4096

static bool is_pdf(const struct cli_quotable *page)
{
    return page->pdf.text.len > 0;
}

/* An empty text is left out of a record. */
static struct assay_bytes piece(struct assay_bytes text, size_t begin,
                                size_t end)
{
    return begin < end ? assay_ascii_slice(text, begin, end) : ASSAY_BYTES_NONE;
}

static struct assay_text_quote quote_at(struct assay_bytes text,
                                        struct fmt_range whole,
                                        struct fmt_range exact)
{
    return (struct assay_text_quote){
        .rule = ASSAY_READING_RULE,
        .prefix = piece(text, whole.begin, exact.begin),
        .exact = piece(text, exact.begin, exact.end),
        .suffix = piece(text, exact.end, whole.end),
    };
}

/* Adds words around a match until the text has it once. */
static bool make_unique(struct assay_bytes text, struct fmt_match *match)
{
    for (size_t more = CONTEXT_LEN_MIN; more <= CONTEXT_LEN_MAX; more *= 2) {
        struct assay_text_quote quote =
            quote_at(text, match->whole, match->exact);

        if (assay_sighting_in_text(text, &quote).count == 1) {
            return true;
        }
        match->whole = fmt_range_widen(text, match->whole, more);
    }
    return false;
}

/* Whether rule 1 reads the lines of a match alike, and has the quote once. */
static bool suits_first_rule(const struct store_page *saved,
                             struct fmt_range match,
                             const struct assay_text_quote *quote)
{
    const struct assay_bytes text = saved->marked.text;
    const struct assay_text_span lines = store_page_lines(
        text, (struct assay_text_span){match.begin, match.end});
    const struct assay_text_quote whole = {
        .exact = piece(text, lines.begin, lines.end)};

    return assay_sighting_in_text(saved->page.text, &whole).count > 0 &&
           assay_sighting_in_text(saved->page.text, quote).count == 1;
}

/* Rule 3 is signed only where it is needed. */
static void set_text_quote(const struct store_page *saved,
                           struct fmt_range whole,
                           struct assay_text_quote quote,
                           struct assay_place *place)
{
    const bool is_marked = saved->markup.changes.len > 0 &&
                           !suits_first_rule(saved, whole, &quote);

    quote.rule = is_marked ? ASSAY_MARKUP_RULE : ASSAY_READING_RULE;
    memcpy(quote.root, is_marked ? saved->marked.root : saved->page.root,
           sizeof(quote.root));
    place->text_quote = quote;
}

/* Replaces the typed words of a place by the page's. */
static enum cli_exit take_match(const struct cli_quotable *page,
                                const struct cli_quoter *quoter,
                                struct fmt_match match,
                                struct assay_place *place,
                                struct assay_buffer *words)
{
    if (capture_pdf_mixes_rows(
            &page->pdf, &(struct fmt_matches){.list = {match}, .count = 1})) {
        return cli_advice_mixed_rows(quoter, page->text->original, match.exact);
    }
    if (!make_unique(page->text->original, &match)) {
        cli_report("%s: the page has this passage several times, with the same "
                   "text around it. Choose its first or last occurrence.",
                   quoter->where);
        return CLI_REFUSED;
    }
    size_t begin = match.whole.begin;
    assay_buffer_add(words,
                     piece(page->text->original, begin, match.whole.end));
    if (words->has_failed) {
        return cli_report_err(quoter->where, ASSAY_E_NOMEM, NULL);
    }
    struct assay_text_quote quote = quote_at(
        assay_buffer_bytes(words), (struct fmt_range){0, words->len},
        (struct fmt_range){match.exact.begin - begin, match.exact.end - begin});
    if (quote.exact.len > ASSAY_TEXT_MAX || quote.prefix.len > ASSAY_TEXT_MAX ||
        quote.suffix.len > ASSAY_TEXT_MAX) {
        cli_report("%s: on the page, the quote is longer than 16384 bytes. "
                   "Quote fewer words.",
                   quoter->where);
        return CLI_REFUSED;
    }
    cli_advice_if_cut(quoter, page->text->original, match.exact);
    cli_advice_if_struck(quoter, quote.exact);
    /* No rule gives the text of a PDF, so its quote is a plain one. */
    place->exact = is_pdf(page) ? quote.exact : ASSAY_BYTES_NONE;
    place->prefix = is_pdf(page) ? quote.prefix : ASSAY_BYTES_NONE;
    place->suffix = is_pdf(page) ? quote.suffix : ASSAY_BYTES_NONE;
    if (!is_pdf(page)) {
        set_text_quote(&page->saved, match.whole, quote, place);
    } else if (place->page == 0) {
        place->page = capture_pdf_page_at(&page->pdf, match.exact.begin);
    }
    return CLI_DONE;
}

static enum cli_exit refuse(const struct cli_quotable *page,
                            const struct cli_quoter *quoter,
                            const struct assay_place *typed)
{
    const char *option = cli_advice_in_source(quoter);

    if (is_pdf(page)) {
        (void)cli_advice_not_in_text(quoter, page->text, typed);
        cli_note("If %s misreads the PDF, add %s to sign the quote unchecked.",
                 page->pdf.reader, option);
        return CLI_REFUSED;
    }
    if (assay_quote_find(page->saved.page.bytes, typed, false).count == 0) {
        return cli_advice_not_in_text(quoter, page->text, typed);
    }
    cli_report(
        "%s: these words are only in the page's source, such as a comment, a "
        "script or an &amp;, where readers don't see them. Quote what the page "
        "shows, or "
        "add %s to sign them as a quote from the source code.",
        quoter->where, option);
    cli_note("If a script shows them, save the page with: assay capture "
             "--browser URL");
    return CLI_REFUSED;
}

/* Words that stand go before the same words that are struck out. */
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

/* Several matches are no doubt if one alone is spelled as it was typed. */
static bool find_as_typed(struct assay_bytes text,
                          const struct assay_place *typed,
                          struct fmt_match *match_out)
{
    const struct assay_text_quote quote = fmt_signed_words(typed);
    const struct assay_quote_result found =
        assay_sighting_in_text(text, &quote);
    const size_t end = found.offset + quote.exact.len;

    if (found.count == 1) {
        *match_out = (struct fmt_match){
            .whole = {found.offset - quote.prefix.len, end + quote.suffix.len},
            .exact = {found.offset, end}};
    }
    return found.count == 1;
}

static enum cli_exit settle_in_text(const struct cli_quotable *page,
                                    const struct cli_quoter *quoter,
                                    struct assay_place *place,
                                    struct assay_buffer *words)
{
    struct fmt_matches matches;
    size_t index = 0;
    enum assay_err err = find_matches(page->text, place, &matches);

    if (err != ASSAY_OK) {
        return cli_report_err(quoter->where, err, NULL);
    }
    if (matches.count == 0) {
        return refuse(page, quoter, place);
    }
    if (matches.count > 1 &&
        !find_as_typed(page->text->original, place, &matches.list[0]) &&
        cli_advice_choose(quoter, page->text->original, &matches, &index) !=
            CLI_DONE) {
        return CLI_REFUSED;
    }
    return take_match(page, quoter, matches.list[index], place, words);
}

static enum cli_exit settle_in_source(const struct assay_page *page,
                                      const struct cli_quoter *quoter,
                                      const struct assay_place *place)
{
    size_t count = assay_quote_find(page->bytes, place, false).count;

    if (count == 0) {
        return cli_advice_not_in_source(quoter, page->bytes, place);
    }
    if (count > 1) {
        cli_report(
            "%s: the quote appears more than once in the page's source. Add "
            "the characters before it (prefix) or after it (suffix).",
            quoter->where);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

static bool has_match(const struct fmt_folded *text,
                      const struct assay_place *place)
{
    struct fmt_matches matches;

    return fmt_matches_find(text, place, &matches) == ASSAY_OK &&
           matches.count > 0;
}

static bool has_sorted_rows(const struct cli_quotable *page)
{
    struct capture_pdf drawn = {.is_as_drawn = true};
    const bool has =
        capture_pdf_read(&drawn, page->ledger, page->sha256) == NULL &&
        !assay_bytes_equal(assay_buffer_bytes(&drawn.text),
                           page->text->original);

    capture_pdf_clear(&drawn);
    return has;
}

/* Words that released versions found in a PDF are still taken, unless its raw
 * text joins a raised digit to a number, or may put a name before the next
 * row's figure. */
static enum cli_exit settle_in_pdf(const struct cli_quotable *page,
                                   const struct cli_quoter *quoter,
                                   struct assay_place *place,
                                   struct assay_buffer *words)
{
    struct cli_quotable raw = {.text = &raw.pdf.folded};
    const bool is_raw =
        !has_match(page->text, place) &&
        capture_pdf_find_raised(&page->pdf, place).len == 0 &&
        capture_pdf_read_raw(&raw.pdf, page->ledger, page->sha256) == NULL &&
        has_match(raw.text, place) && !has_sorted_rows(page);
    const enum cli_exit code =
        settle_in_text(is_raw ? &raw : page, quoter, place, words);

    if (is_raw && code == CLI_DONE) {
        cli_note("The quote is only in the PDF's raw text, which can join a "
                 "footnote's mark to a number or reverse words. Compare it "
                 "with the page.");
    }
    if (!is_raw && code == CLI_DONE) {
        cli_advice_if_across_rows(quoter, place->exact);
    }
    capture_pdf_clear(&raw.pdf);
    return code;
}

enum cli_exit cli_quotable_open(struct cli_quotable *page,
                                struct store_ledger *ledger,
                                const struct assay_capture *capture)
{
    enum assay_err err = store_page_open(ledger, capture, &page->saved);

    page->is_open = true;
    page->text = &page->folded;
    page->ledger = ledger;
    memcpy(page->sha256, capture->sha256, sizeof(page->sha256));
    if (err == ASSAY_E_NOT_FOUND) {
        page->problem = "the saved copy is not here";
    } else if (err != ASSAY_OK) {
        return cli_report_err("reading the saved copy", err, NULL);
    } else if (capture_pdf_is(capture->media_type)) {
        page->problem = capture_pdf_read(&page->pdf, ledger, capture->sha256);
        page->text = &page->pdf.folded;
    } else if (assay_reading_has_text(capture->media_type)) {
        fmt_fold(&page->folded, page->saved.marked.text);
    } else {
        page->problem = "the capture is not text";
    }
    return CLI_DONE;
}

void cli_quotable_close(struct cli_quotable *page)
{
    store_page_close(&page->saved);
    capture_pdf_clear(&page->pdf);
    fmt_folded_clear(&page->folded);
}

enum cli_exit cli_quote_settle(const struct cli_quotable *page,
                               const struct cli_quoter *quoter,
                               struct assay_place *place,
                               struct assay_buffer *words)
{
    if (page->problem != NULL) {
        cli_note("%s: the quote was not checked, because %s.", quoter->where,
                 page->problem);
        return CLI_DONE;
    }
    if (quoter->is_in_source) {
        return is_pdf(page)
                   ? CLI_DONE
                   : settle_in_source(&page->saved.page, quoter, place);
    }
    if (is_pdf(page)) {
        return settle_in_pdf(page, quoter, place, words);
    }
    return settle_in_text(page, quoter, place, words);
}
