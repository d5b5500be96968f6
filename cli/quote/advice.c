/* SPDX-License-Identifier: Apache-2.0 */
#include "advice.h"

#include "../render/chain_words.h"
#include "../report.h"
#include "../terminal/term.h"
#include "formats/pdf/rows.h"
#include "formats/quote/cut.h"
#include "formats/quote/difference.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/markup.h"
#include "protocol/rules/nearest.h"
#include "store/captures/page.h"

#include <stdio.h>
#include <unictype.h>

/* Bytes that are shown on each side of a place, and of a long quote's ends. */
#define CONTEXT_LEN 24

/* Prefix, quote and suffix, with a separator between them. */
static struct assay_bytes join(const struct assay_place *typed,
                               const char *separator, struct assay_buffer *out)
{
    assay_buffer_add(out, typed->prefix);
    assay_buffer_add(out, assay_bytes_of(separator));
    assay_buffer_add(out, typed->exact);
    assay_buffer_add(out, assay_bytes_of(separator));
    assay_buffer_add(out, typed->suffix);
    return assay_buffer_bytes(out);
}

static struct fmt_range find_nearest(struct assay_bytes text,
                                     struct assay_bytes words)
{
    size_t offset = 0;
    size_t len =
        words.len == 0 ? 0 : assay_nearest_find(text, words, &offset).len;

    return (struct fmt_range){offset, offset + len};
}

static const char *searched(const struct cli_quoter *quoter)
{
    return quoter->is_in_source ? "the source of the saved copy"
                                : "the saved copy";
}

/* As cli_advice_if_near. page is NULL for a page's source. */
static enum store_quote_flaw report_nearest(const struct cli_quoter *quoter,
                                            const struct capture_quotable *page,
                                            struct assay_bytes words,
                                            struct assay_bytes text,
                                            struct fmt_range nearest)
{
    struct assay_buffer lines = {0};
    struct assay_bytes shown = ASSAY_BYTES_NONE;
    enum store_quote_flaw flaw = STORE_FLAW_NONE;

    if (nearest.end > nearest.begin) {
        nearest = fmt_range_widen(text, nearest, 4 * CONTEXT_LEN);
        shown = fmt_difference_write(
            words, assay_ascii_slice(text, nearest.begin, nearest.end),
            quoter->is_in_source, &lines);
    }
    if (lines.len > 0 && page != nullptr &&
        capture_quotable_covers(page, shown)) {
        flaw = STORE_FLAW_COVERED;
        (void)cli_advice_if_flawed(
            quoter, &(struct store_quote_difference){.flaw = flaw});
    } else if (lines.len > 0) {
        flaw = STORE_FLAW_DIFFERS;
        cli_report("%s: the quote is not in %s. Use the page's words; the "
                   "closest passage differs in the [marked] ones:\n%.*s",
                   quoter->where, searched(quoter), (int)lines.len,
                   (const char *)lines.data);
    }
    assay_buffer_clear(&lines);
    return flaw;
}

static void report_absent(const struct cli_quoter *quoter, bool is_pdf)
{
    cli_report("%s: the quote is not in %s, and nothing there is similar. "
               "Check that it is the right capture. %s",
               quoter->where, searched(quoter),
               is_pdf ? "A scanned page has no text to search."
                      : "If scripts fill in the page, save it with: assay "
                        "capture --browser URL");
}

static void add_piece(struct assay_buffer *line, struct assay_bytes text,
                      struct fmt_range span, const char *behind)
{
    for (size_t pos = span.begin; pos < span.end; pos++) {
        assay_buffer_add_byte(line,
                              text.data[pos] == '\n' ? ' ' : text.data[pos]);
    }
    assay_buffer_add(line, assay_bytes_of(behind));
}

/* text is the page's, or a part of it. */
static void show_place(const char *label, const struct capture_quotable *page,
                       struct assay_bytes text, const struct fmt_match *match)
{
    struct fmt_range exact = match->exact;
    struct fmt_range around = fmt_range_widen(text, match->whole, CONTEXT_LEN);
    size_t head_end =
        fmt_range_widen(text, (struct fmt_range){exact.begin, exact.begin},
                        CONTEXT_LEN)
            .end;
    struct assay_buffer line = {0};

    if (capture_quotable_covers(
            page, assay_ascii_slice(text, around.begin, around.end))) {
        around = exact;
    }
    add_piece(&line, text, (struct fmt_range){around.begin, exact.begin}, "[");
    if (head_end + CONTEXT_LEN < exact.end) {
        add_piece(&line, text, (struct fmt_range){exact.begin, head_end},
                  " ...]");
    } else {
        add_piece(&line, text, exact, "]");
    }
    add_piece(&line, text, (struct fmt_range){exact.end, around.end}, "");
    cli_note("%s %.*s", label, (int)line.len,
             (const char *)assay_buffer_bytes(&line).data);
    assay_buffer_clear(&line);
}

/* Any byte beyond ASCII counts as a part of a letter. */
static bool is_letter_at(struct assay_bytes text, size_t pos)
{
    return text.data[pos] >= 0x80 || uc_is_alpha(text.data[pos]);
}

/* Asks until the answer is a number up to count; 0 for no answer. */
static size_t ask(size_t count)
{
    char line[256];

    for (;;) {
        (void)fprintf(stderr,
                      "Which place do you mean (1-%zu, or Enter to stop)? ",
                      count);
        struct assay_bytes answer =
            assay_ascii_trim(assay_bytes_of(fgets(line, sizeof(line), stdin)));
        if (answer.len == 0) {
            return 0;
        }
        if (answer.len == 1 && answer.data[0] > '0' &&
            answer.data[0] <= '0' + count) {
            return (size_t)answer.data[0] - '0';
        }
    }
}

/* Whether the typed text lacks a hyphen of the page, with its neighbours. */
static bool is_split_at(struct assay_bytes text, size_t pos,
                        struct assay_bytes typed)
{
    if (pos == 0 || pos + 1 >= text.len || text.data[pos] != '-' ||
        !is_letter_at(text, pos - 1) || !is_letter_at(text, pos + 1)) {
        return false;
    }
    const char around[] = {(char)assay_ascii_lower(text.data[pos - 1]), '-',
                           (char)assay_ascii_lower(text.data[pos + 1]), '\0'};
    return !assay_ascii_contains(typed, around);
}

/* The passage around a span, with the words joined that line ends split, so
 * that they aren't marked as different. */
static struct assay_bytes mend_words(struct assay_bytes text,
                                     struct fmt_range span,
                                     struct assay_bytes typed,
                                     struct assay_buffer *out)
{
    span = fmt_range_widen(text, span, 4 * CONTEXT_LEN);
    for (size_t pos = span.begin; pos < span.end; pos++) {
        if (!is_split_at(text, pos, typed)) {
            assay_buffer_add_byte(out, text.data[pos]);
        }
    }
    return assay_buffer_bytes(out);
}

enum store_quote_flaw cli_advice_if_near(const struct cli_quoter *quoter,
                                         const struct capture_quotable *page,
                                         const struct fmt_folded *text,
                                         const struct assay_place *typed)
{
    struct assay_bytes passage = text->original;
    struct assay_buffer mended = {0};
    struct assay_buffer words = {0};
    struct fmt_folded folded = {.is_hyphenated = text->is_hyphenated,
                                .is_lenient = text->is_lenient};

    fmt_fold(&folded, join(typed, " ", &words));
    struct fmt_range nearest = find_nearest(assay_buffer_bytes(&text->text),
                                            assay_buffer_bytes(&folded.text));
    if (nearest.end > nearest.begin) {
        nearest = fmt_folded_origin(text, nearest);
        if (text->is_hyphenated) {
            passage = mend_words(passage, nearest, folded.original, &mended);
            nearest = (struct fmt_range){0, passage.len};
        }
    }
    const enum store_quote_flaw flaw =
        report_nearest(quoter, page, folded.original, passage, nearest);

    assay_buffer_clear(&mended);
    fmt_folded_clear(&folded);
    assay_buffer_clear(&words);
    return flaw;
}

enum store_quote_flaw cli_advice_not_in_text(
    const struct cli_quoter *quoter, const struct capture_quotable *page,
    const struct fmt_folded *text, const struct assay_place *typed)
{
    const enum store_quote_flaw flaw =
        cli_advice_if_near(quoter, page, text, typed);

    if (flaw == STORE_FLAW_NONE) {
        report_absent(quoter, capture_quotable_is_pdf(page));
    }
    return flaw;
}

enum cli_exit cli_advice_not_in_source(const struct cli_quoter *quoter,
                                       struct assay_bytes bytes,
                                       const struct assay_place *typed)
{
    struct assay_buffer joined = {0};
    struct assay_bytes words = join(typed, "", &joined);

    if (report_nearest(quoter, nullptr, words, bytes,
                       find_nearest(bytes, words)) == STORE_FLAW_NONE) {
        report_absent(quoter, false);
    }
    assay_buffer_clear(&joined);
    return CLI_REFUSED;
}

enum cli_exit
cli_advice_if_flawed(const struct cli_quoter *quoter,
                     const struct store_quote_difference *difference)
{
    const struct assay_bytes shown = assay_buffer_bytes(&difference->words);

    if (difference->flaw == STORE_FLAW_NONE) {
        return CLI_DONE;
    }
    cli_report("%s: %s. Quote only words that stand as they are written, and "
               "describe the rest in your own.",
               quoter->where, cli_flaw_words(difference->flaw));
    if (shown.len > 0) {
        cli_note("The page has: %.*s", (int)shown.len,
                 (const char *)shown.data);
    }
    return CLI_REFUSED;
}

void cli_advice_if_cut(const struct cli_quoter *quoter,
                       const struct capture_quotable *page,
                       struct fmt_range exact)
{
    const struct assay_bytes text = page->text->original;

    if (quoter->is_trial || !fmt_quote_is_cut(text, exact)) {
        return;
    }
    cli_note("%s: the quote cuts a word or number in two. Check that you meant "
             "this.",
             quoter->where);
    /* The rest of a PDF's word may be painted over, unnoticed. */
    if (!capture_quotable_is_pdf(page)) {
        show_place("The page has:", page, text,
                   &(struct fmt_match){exact, exact});
    }
}

void cli_advice_if_struck(const struct cli_quoter *quoter,
                          struct assay_bytes words)
{
    if (!quoter->is_trial && assay_markup_has_stroke(words)) {
        cli_note("%s: the page strikes out words of this quote, so readers see "
                 "them struck out.",
                 quoter->where);
    }
}

/* A line that goes on in the next page ends with a space. */
void cli_advice_if_across_rows(const struct cli_quoter *quoter,
                               struct assay_bytes words)
{
    if (quoter->is_trial || !fmt_pdf_figures_of(words).has_any) {
        return;
    }
    for (size_t pos = 1; pos < words.len; pos++) {
        if (words.data[pos] == '\n' && words.data[pos - 1] != ' ') {
            cli_note("%s: the quote runs from one row or paragraph of the PDF "
                     "into the next. Check on the page that its figures belong "
                     "to its words.",
                     quoter->where);
            return;
        }
    }
}

enum cli_exit cli_advice_mixed_rows(const struct cli_quoter *quoter,
                                    const struct capture_quotable *page,
                                    struct fmt_range exact)
{
    const struct assay_bytes text = page->text->original;

    cli_report("%s: the quote joins a figure to words of another row of the "
               "PDF. Quote within one row, or whole rows.",
               quoter->where);
    for (size_t begin = exact.begin; begin < exact.end;) {
        const size_t end = assay_ascii_until(text, begin, "\n");
        const size_t stop = end < exact.end ? end : exact.end;
        const struct assay_text_span line =
            store_page_lines(text, (struct assay_text_span){begin, stop});
        const struct fmt_range part = {begin - line.begin, stop - line.begin};

        show_place("Row:", page, assay_ascii_slice(text, line.begin, line.end),
                   &(struct fmt_match){part, part});
        begin = end + 1;
    }
    cli_note("If these are no rows of a table, add %s to sign the quote "
             "unchecked.",
             cli_advice_in_source(quoter));
    return CLI_REFUSED;
}

const char *cli_advice_in_source(const struct cli_quoter *quoter)
{
    return quoter->is_manifest ? "\"in_source\": true" : "--in-source";
}

enum cli_exit cli_advice_choose(const struct cli_quoter *quoter,
                                const struct capture_quotable *page,
                                const struct fmt_matches *matches,
                                size_t *index_out)
{
    size_t shown =
        matches->count < FMT_MATCHES_MAX ? matches->count : FMT_MATCHES_MAX;
    size_t number = 0;

    cli_report(
        "%s: the quote appears %zu times in the saved copy%s:", quoter->where,
        matches->count, shown < matches->count ? ", first here" : "");
    for (size_t i = 0; i < shown; i++) {
        const char label[] = {(char)('1' + i), '.', '\0'};

        show_place(label, page, page->text->original, &matches->list[i]);
    }
    if (!quoter->is_manifest && cli_is_terminal(stdin) &&
        cli_is_terminal(stderr)) {
        clearerr(stdin); /* The quote may have been typed there. */
        number = ask(shown);
    }
    if (number == 0) {
        const char *dashes = quoter->is_manifest ? "" : "--";

        cli_note("Choose one by the words before it (%sprefix) or after it "
                 "(%ssuffix).",
                 dashes, dashes);
        return CLI_REFUSED;
    }
    *index_out = number - 1;
    return CLI_DONE;
}
