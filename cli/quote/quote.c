/* SPDX-License-Identifier: Apache-2.0 */
#include "quote.h"

#include "../report.h"

#include "formats/quote/signed_words.h"
#include "protocol/reading/ascii.h"

/* Words around a quote, in bytes, that are added to tell two places apart. */
#define CONTEXT_LEN_MIN 16
#define CONTEXT_LEN_MAX 4096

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
    const bool is_marked = saved->marked.text.data != saved->page.text.data &&
                           !suits_first_rule(saved, whole, &quote);

    quote.rule = is_marked ? ASSAY_MARKUP_RULE : ASSAY_READING_RULE;
    memcpy(quote.root, is_marked ? saved->marked.root : saved->page.root,
           sizeof(quote.root));
    place->text_quote = quote;
}

/* Moves a match from the shown text to that of rule 3, in which it is signed.
 * That rule knows no styles. */
static enum cli_exit move_to_rule(const struct store_page *saved,
                                  const struct cli_quoter *quoter,
                                  struct fmt_match *match)
{
    const struct assay_text_span exact = store_page_marked_span(
        saved, (struct assay_text_span){match->exact.begin, match->exact.end});
    const struct assay_text_span whole = store_page_marked_span(
        saved, (struct assay_text_span){match->whole.begin, match->whole.end});
    struct store_quote_difference difference = {};

    store_page_judge(saved, &saved->marked, exact, &difference);
    const bool is_flawed = difference.flaw != STORE_FLAW_NONE;

    *match = (struct fmt_match){.exact = {exact.begin, exact.end},
                                .whole = {whole.begin, whole.end}};
    assay_buffer_clear(&difference.words);
    if (is_flawed) {
        cli_report(
            "%s: the page's styles strike out, raise or hide words within "
            "this passage, and a signed quote can't keep that. Quote only "
            "words that stand on one side of them.",
            quoter->where);
        return CLI_REFUSED;
    }
    if (!make_unique(saved->marked.text, match)) {
        cli_report("%s: the page has this passage several times, with the same "
                   "text around it. Choose its first or last occurrence.",
                   quoter->where);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

/* number is the PDF's page on which the words stand, or 0 if it is unknown. */
static enum cli_exit set_page(const struct cli_quoter *quoter, uint32_t number,
                              struct assay_place *place)
{
    if (place->page == 0) {
        place->page = number;
    } else if (number != 0 && number != place->page) {
        cli_report("%s: the quote begins on page %u, counted from the PDF's "
                   "first page. Give that page, or none.",
                   quoter->where, (unsigned)number);
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

/* Replaces the typed words of a place by the page's. No rule gives the text of
 * a PDF or of a copy that is still to be made, so such a quote is a plain one.
 * The words around it are not signed, since a PDF may cover them. */
static enum cli_exit take_match(const struct capture_quotable *page,
                                const struct cli_quoter *quoter,
                                struct fmt_match match,
                                struct assay_place *place,
                                struct assay_buffer *words)
{
    const bool is_plain = capture_quotable_is_pdf(page) || quoter->is_for_copy;
    const struct assay_bytes text =
        is_plain ? page->text->original : page->saved.marked.text;
    const struct fmt_range shown = match.exact;

    if (is_plain) {
        match.whole = match.exact;
    } else if (move_to_rule(&page->saved, quoter, &match) != CLI_DONE) {
        return CLI_REFUSED;
    }
    size_t begin = match.whole.begin;
    assay_buffer_add(words, piece(text, begin, match.whole.end));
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
    cli_advice_if_cut(quoter, page, shown);
    cli_advice_if_struck(quoter, quote.exact);
    place->exact = is_plain ? quote.exact : ASSAY_BYTES_NONE;
    place->prefix = ASSAY_BYTES_NONE;
    place->suffix = ASSAY_BYTES_NONE;
    if (!is_plain) {
        set_text_quote(&page->saved, match.whole, quote, place);
    } else if (capture_quotable_is_pdf(page)) {
        cli_advice_if_across_rows(quoter, quote.exact);
        return set_page(quoter, capture_pdf_page_at(&page->pdf, shown.begin),
                        place);
    }
    return CLI_DONE;
}

/* What the page shows goes before any advice about its source. */
static enum cli_exit refuse(const struct capture_quotable *page,
                            const struct cli_quoter *quoter,
                            const struct assay_place *typed)
{
    const char *option = cli_advice_in_source(quoter);
    struct store_quote_difference difference = {};
    const bool is_known =
        capture_quotable_compare(page, typed, &difference) == ASSAY_OK &&
        difference.flaw != STORE_FLAW_NONE;

    assay_buffer_clear(&difference.words);
    if (difference.flaw == STORE_FLAW_HIDDEN) {
        return cli_advice_if_flawed(quoter, &difference);
    }
    if (is_known || capture_quotable_is_pdf(page) ||
        assay_quote_find(page->saved.page.bytes, typed, false).count == 0) {
        if (cli_advice_not_in_text(quoter, page, page->text, typed) !=
                STORE_FLAW_COVERED &&
            !is_known && capture_quotable_is_pdf(page)) {
            cli_note(
                "If %s misreads the PDF, add %s to sign the quote unchecked.",
                page->pdf.reader, option);
        }
        return CLI_REFUSED;
    }
    (void)cli_advice_if_near(quoter, page, page->text, typed);
    cli_report(
        "%s: these words are only in the page's source, such as a comment, a "
        "script or an &amp;, where readers don't see them. Quote what the page "
        "shows, or add %s to sign them as a quote from the source code.",
        quoter->where, option);
    cli_note("If a script shows them, save the page with: assay capture "
             "--browser URL");
    return CLI_REFUSED;
}

static enum cli_exit report_unjudged(const struct capture_quotable *page,
                                     const struct cli_quoter *quoter,
                                     enum assay_err err)
{
    if (err == ASSAY_E_STOPPED || !capture_quotable_is_pdf(page)) {
        return cli_report_err(quoter->where, err, NULL);
    }
    cli_report(
        "%s: pdftoppm could not draw that page of the PDF (%s), so Assay "
        "can't tell whether the words stand. Compare them with the "
        "page, and add %s to sign the quote unchecked.",
        quoter->where, assay_err_phrase(err), cli_advice_in_source(quoter));
    return CLI_REFUSED;
}

/* Several matches are no doubt if one alone is spelled as it was typed. */
static bool find_as_typed(struct assay_bytes text,
                          const struct assay_place *typed,
                          const struct fmt_matches *matches, size_t *index_out)
{
    const struct assay_text_quote quote = fmt_signed_words(typed);
    const struct assay_quote_result found =
        assay_sighting_in_text(text, &quote);

    for (size_t i = 0; i < matches->count && i < FMT_MATCHES_MAX; i++) {
        if (found.count == 1 && matches->list[i].exact.begin == found.offset) {
            *index_out = i;
            return true;
        }
    }
    return false;
}

static enum cli_exit settle_in_text(const struct capture_quotable *page,
                                    const struct cli_quoter *quoter,
                                    struct assay_place *place,
                                    struct assay_buffer *words)
{
    struct fmt_matches matches;
    size_t index = 0;
    struct store_quote_difference difference = {};
    enum assay_err err =
        capture_quotable_find(page, place, &matches, &difference.flaw);

    if (err != ASSAY_OK) {
        return report_unjudged(page, quoter, err);
    }
    if (matches.count == 0) {
        return refuse(page, quoter, place);
    }
    if (difference.flaw == STORE_FLAW_ACROSS_ROWS) {
        return cli_advice_mixed_rows(quoter, page, matches.list[0].exact);
    }
    if (difference.flaw != STORE_FLAW_NONE) {
        return cli_advice_if_flawed(quoter, &difference);
    }
    if (matches.count > 1 &&
        !find_as_typed(page->text->original, place, &matches, &index) &&
        cli_advice_choose(quoter, page, &matches, &index) != CLI_DONE) {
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

/* Poppler may misread a PDF, or fail to draw it. But words that it has drawn
 * struck out or covered are not signed, even unchecked. */
static enum cli_exit settle_unchecked(const struct capture_quotable *page,
                                      const struct cli_quoter *quoter,
                                      const struct assay_place *place)
{
    struct store_quote_difference difference = {};
    struct fmt_matches matches;
    const enum assay_err err =
        capture_quotable_find(page, place, &matches, &difference.flaw);

    if (err == ASSAY_E_STOPPED) {
        return report_unjudged(page, quoter, err);
    }
    return difference.flaw == STORE_FLAW_COVERED
               ? cli_advice_if_flawed(quoter, &difference)
               : CLI_DONE;
}

enum cli_exit cli_quotable_open(struct capture_quotable *page,
                                struct store_ledger *ledger,
                                const struct assay_capture *capture)
{
    const enum assay_err err = capture_quotable_open(page, ledger, capture);

    return err == ASSAY_OK
               ? CLI_DONE
               : cli_report_err("reading the saved copy", err, NULL);
}

enum cli_exit cli_quote_settle(const struct capture_quotable *page,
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
        return capture_quotable_is_pdf(page)
                   ? settle_unchecked(page, quoter, place)
                   : settle_in_source(&page->saved.page, quoter, place);
    }
    return settle_in_text(page, quoter, place, words);
}

enum cli_exit cli_quote_compare(const struct capture_quotable *page,
                                const struct cli_quoter *quoter,
                                struct assay_bytes words)
{
    struct store_quote_difference difference = {};
    const enum assay_err err =
        page->problem == NULL
            ? capture_quotable_compare(
                  page, &(struct assay_place){.exact = words}, &difference)
            : ASSAY_OK;
    const enum cli_exit code = err == ASSAY_OK
                                   ? cli_advice_if_flawed(quoter, &difference)
                                   : report_unjudged(page, quoter, err);

    assay_buffer_clear(&difference.words);
    return code;
}
