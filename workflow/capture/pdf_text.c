/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A signed quote that is not in the reconstructed text is also looked for in
 * the output of pdftotext -raw, from which older versions took their quotes.
 * That output loses superscripts, and reverses right-to-left words.
 */
#include "pdf_text.h"

#include "formats/pdf/ligatures.h"
#include "formats/pdf/paragraphs.h"
#include "formats/pdf/rows.h"
#include "system/array.h"
#include "system/sandbox.h"

#include "protocol/reading/ascii.h"
#include "protocol/reading/headers.h"
#include "protocol/reading/reading.h"
#include "protocol/rules/quote.h"
#include "store/captures/cache.h"
#include "system/library.h"

#include <signal.h>
#include <stdio.h>

/* For one program. A chain begins no further file after that long. */
#define TIME_MAX_S 30

/* The last two are what earlier versions took their quotes from. */
enum reading { READING_WITH_GLYPHS, READING_WITHOUT_GLYPHS, READING_RAW };

/* Is cached in place of a text, which has no such character, so that one
 * such file doesn't delay every chain that names it. */
#define OVER_LIMIT "\a"

static const char *explain(enum assay_err err, struct assay_bytes errors)
{
    if (err == ASSAY_E_NOT_FOUND) {
        return "pdftotext is missing (install the package poppler-utils)";
    }
    if (err == ASSAY_E_UNSAFE) {
        return "this system cannot confine pdftotext, which takes Linux 5.13 "
               "or later with seccomp and Landlock";
    }
    if (err == ASSAY_E_LIMIT) {
        return "reading the PDF takes too much time or memory";
    }
    if (err == ASSAY_E_MALFORMED) {
        return assay_ascii_contains(errors, "password")
                   ? "the PDF needs a password"
                   : "the PDF is damaged";
    }
    return err == ASSAY_OK ? NULL : system_library_phrase(err);
}

static const char *finish(enum assay_err err, struct system_output *result)
{
    const char *problem =
        result->failure != SYSTEM_FAILURE_NONE
            ? system_failure_phrase(result->failure)
            : explain(err, assay_buffer_bytes(&result->errors));

    system_output_clear(result);
    return problem;
}

/* "pdftotext version 22.12.0" becomes "poppler 22.12". */
static const char *name_reader(struct capture_pdf *pdf)
{
    static const char *const argv[] = {"pdftotext", "-v", NULL};
    struct system_output result = {0};
    enum assay_err err =
        system_sandbox_run(argv, ASSAY_BYTES_NONE, TIME_MAX_S, &result);
    struct assay_bytes said = assay_buffer_bytes(&result.errors);
    size_t begin = assay_ascii_until(said, 0, "0123456789");
    size_t end =
        assay_ascii_until(said, assay_ascii_until(said, begin, ".") + 1, ".\n");

    if (err == ASSAY_OK) {
        (void)snprintf(pdf->reader, sizeof(pdf->reader), "poppler %.*s",
                       (int)(end - begin), (const char *)said.data + begin);
    }
    return finish(err == ASSAY_E_MALFORMED ? ASSAY_E_NOT_FOUND : err, &result);
}

/* The first and the last page to read, as poppler takes them. 0 is the end. */
struct pages {
    char first[sizeof("4294967295")];
    char last[sizeof("4294967295")];
};

static const struct pages all_pages = {"1", "0"};

/* A file that pdftohtml fails on is read without its glyphs. */
static enum assay_err list_glyphs(struct assay_bytes file,
                                  const struct pages *pages,
                                  struct system_output *result)
{
    /* Below zero, the threshold puts a space between any two glyphs. The last
     * argument is required, but names no file. */
    const char *const argv[] = {
        "pdftohtml", "-xml",   "-stdout",  "-i",         "-q",
        "-hidden",   "-nodrm", "-nomerge", "-enc",       "UTF-8",
        "-wbt",      "-1000",  "-f",       pages->first, "-l",
        pages->last, "-",      "unused",   NULL};
    const enum assay_err err =
        system_sandbox_run(argv, file, TIME_MAX_S, result);

    if (err == ASSAY_E_MALFORMED || err == ASSAY_E_LIMIT) {
        system_output_clear(result);
        return ASSAY_OK;
    }
    return err;
}

static enum assay_err make_text(struct capture_pdf *pdf,
                                struct assay_bytes file,
                                struct assay_bytes output, enum reading reading)
{
    struct system_output glyphs = {0};
    enum assay_err err = ASSAY_OK;

    if (reading == READING_RAW) {
        return assay_reading_text(assay_bytes_of("text/plain;charset=utf-8"),
                                  output, &pdf->text);
    }
    if (reading == READING_WITH_GLYPHS) {
        err = list_glyphs(file, &all_pages, &glyphs);
    }
    if (err == ASSAY_OK) {
        err = fmt_pdf_paragraphs(
            (struct fmt_pdf_listing){output, assay_buffer_bytes(&glyphs.output),
                                     pdf->is_as_drawn},
            &pdf->text, NULL);
    }
    system_output_clear(&glyphs);
    return err;
}

static const char *extract(struct capture_pdf *pdf, struct store_ledger *ledger,
                           const uint8_t sha256[ASSAY_HASH_SIZE],
                           enum reading reading)
{
    const bool is_raw = reading == READING_RAW;
    /* Without -raw, poppler drops hyphens at line ends, even in "10-20", and
     * may take the words of justified lines for columns. */
    const char *const argv[] = {
        "pdftotext", "-raw", "-enc", "UTF-8", "-", "-", is_raw ? NULL : "-bbox",
        NULL};
    const struct assay_bytes question[] = {
        assay_bytes_of(pdf->reader),
        assay_bytes_of(reading == READING_WITH_GLYPHS ? CAPTURE_PDF_READING
                           " with glyphs"
                                                      : CAPTURE_PDF_READING),
        assay_bytes_of(pdf->is_as_drawn ? "as drawn" : "")};
    struct store_cache_slot slot =
        store_cache_slot(ledger, sha256, question, is_raw ? 1 : 3);
    struct system_output result = {0};
    struct assay_bytes bytes = ASSAY_BYTES_NONE;

    if (store_cache_get(&slot, &pdf->text)) {
        return assay_ascii_is(assay_buffer_bytes(&pdf->text), OVER_LIMIT)
                   ? explain(ASSAY_E_LIMIT, ASSAY_BYTES_NONE)
                   : NULL;
    }
    if (store_captures_read(ledger, sha256, &bytes) != ASSAY_OK) {
        return "the saved copy cannot be read";
    }
    enum assay_err err = system_sandbox_run(argv, bytes, TIME_MAX_S, &result);
    if (!is_raw && result.exit_code == SYSTEM_EXIT_SIGNAL + SIGXFSZ) {
        err = ASSAY_OK; /* The raw text is twenty times shorter. */
    } else if (err == ASSAY_OK) {
        err =
            make_text(pdf, bytes, assay_buffer_bytes(&result.output), reading);
    }
    store_captures_release(bytes);
    pdf->failure = result.failure;
    if (err == ASSAY_OK) {
        store_cache_put(&slot, assay_buffer_bytes(&pdf->text));
    } else if (err == ASSAY_E_LIMIT &&
               result.failure != SYSTEM_FAILURE_KILLED) {
        store_cache_put(&slot, assay_bytes_of(OVER_LIMIT));
    }
    return finish(err, &result);
}

/* Takes the marks of pages and rows out of the text, and the end of its
 * last line. */
static void note_layout(struct capture_pdf *pdf)
{
    size_t len = 0;

    for (size_t pos = 0; pos < pdf->text.len; pos++) {
        const uint8_t byte = pdf->text.data[pos];
        const struct fmt_pdf_break end = {len, byte == FMT_PDF_OTHER_CELL};

        if (byte == '\f') {
            SYSTEM_ARRAY_ADD(&pdf->pages, len);
        } else if (byte == FMT_PDF_NEXT_ROW || end.leaves_column) {
            SYSTEM_ARRAY_ADD(&pdf->breaks, end);
            pdf->text.data[len++] = '\n';
        } else {
            pdf->text.data[len++] = byte;
        }
    }
    pdf->text.len = len > 0 ? len - 1 : 0;
}

static bool glyphs_help(const struct assay_buffer *text)
{
    char path[PATH_MAX];

    return fmt_pdf_has_arabic(assay_buffer_bytes(text)) &&
           system_program_find("pdftohtml", path);
}

static const char *read_as(struct capture_pdf *pdf, struct store_ledger *ledger,
                           const uint8_t sha256[ASSAY_HASH_SIZE],
                           enum reading reading)
{
    bool is_raw = reading == READING_RAW;
    const char *problem = pdf->reader[0] == '\0' ? name_reader(pdf) : NULL;

    capture_pdf_clear(pdf);
    if (problem == NULL) {
        problem = extract(pdf, ledger, sha256,
                          is_raw ? READING_RAW : READING_WITHOUT_GLYPHS);
    }
    if (problem == NULL && reading == READING_WITH_GLYPHS &&
        glyphs_help(&pdf->text)) {
        capture_pdf_clear(pdf);
        problem = extract(pdf, ledger, sha256, reading);
    }
    /* Even a scan has form feeds. */
    if (problem == NULL && !is_raw && pdf->text.len == 0) {
        is_raw = true;
        problem = extract(pdf, ledger, sha256, READING_RAW);
    }
    if (problem != NULL) {
        capture_pdf_clear(pdf);
        return problem;
    }
    if (!is_raw) {
        note_layout(pdf);
    }
    pdf->folded =
        (struct fmt_folded){.is_hyphenated = true, .is_lenient = !is_raw};
    fmt_fold(&pdf->folded, assay_buffer_bytes(&pdf->text));
    return pdf->text.len == 0 ? CAPTURE_PDF_NO_TEXT : NULL;
}

/* The signer's poppler may have set spaces and line ends otherwise, so the
 * quote is looked for like a typed one. */
static void look_for(const struct capture_pdf *pdf, struct store_place *place)
{
    struct fmt_matches matches;

    if (fmt_matches_find(&pdf->folded, &place->place, &matches) != ASSAY_OK) {
        place->pdf.problem = assay_err_phrase(ASSAY_E_NOMEM);
        return;
    }
    memcpy(place->pdf.reader, pdf->reader, sizeof(pdf->reader));
    /* Folding misses a quote that ends at a hyphen before its suffix. */
    place->pdf.is_found =
        matches.count > 0 ||
        assay_quote_find(pdf->folded.original, &place->place, false).count > 0;
}

static void check_place(struct capture_pdf *pdf, struct store_ledger *ledger,
                        time_t deadline_s, struct store_place *place)
{
    if (place->state != STORE_PLACE_NOT_TEXT ||
        place->place.exact.data == NULL ||
        !capture_pdf_is(place->about.media_type)) {
        return;
    }
    place->pdf.problem =
        time(NULL) > deadline_s
            ? "other PDFs took too long; run the command again"
            : capture_pdf_read(pdf, ledger, place->about.sha256);
    if (place->pdf.problem != NULL) {
        return;
    }
    look_for(pdf, place);
    pdf->is_as_drawn = true;
    if (!place->pdf.is_found &&
        capture_pdf_read(pdf, ledger, place->about.sha256) == NULL) {
        look_for(pdf, place);
    }
    if (!place->pdf.is_found && fmt_pdf_has_arabic(pdf->folded.original) &&
        read_as(pdf, ledger, place->about.sha256, READING_WITHOUT_GLYPHS) ==
            NULL) {
        look_for(pdf, place);
    }
    pdf->is_as_drawn = false;
    if (!place->pdf.is_found &&
        capture_pdf_read_raw(pdf, ledger, place->about.sha256) == NULL) {
        look_for(pdf, place);
    }
}

bool capture_pdf_is(struct assay_bytes media_type)
{
    return assay_ascii_is(assay_header_essence(media_type), "application/pdf");
}

const char *capture_pdf_read(struct capture_pdf *pdf,
                             struct store_ledger *ledger,
                             const uint8_t sha256[ASSAY_HASH_SIZE])
{
    return read_as(pdf, ledger, sha256, READING_WITH_GLYPHS);
}

const char *capture_pdf_read_raw(struct capture_pdf *pdf,
                                 struct store_ledger *ledger,
                                 const uint8_t sha256[ASSAY_HASH_SIZE])
{
    return read_as(pdf, ledger, sha256, READING_RAW);
}

void capture_pdf_read_unsaved(struct capture_pdf *pdf, struct assay_bytes file)
{
    static const char *const argv[] = {"pdftotext", "-raw", "-enc",  "UTF-8",
                                       "-",         "-",    "-bbox", NULL};
    struct system_output result = {0};

    if (system_sandbox_run(argv, file, TIME_MAX_S, &result) == ASSAY_OK &&
        make_text(pdf, file, assay_buffer_bytes(&result.output),
                  READING_WITHOUT_GLYPHS) == ASSAY_OK) {
        note_layout(pdf);
    }
    pdf->failure = result.failure;
    system_output_clear(&result);
}

enum assay_err capture_pdf_read_pages(struct capture_pdf *pdf,
                                      struct assay_bytes file,
                                      struct fmt_range pages,
                                      struct assay_buffer *words)
{
    struct pages named;
    const char *const argv[] = {
        "pdftotext", "-raw", "-enc",     "UTF-8", "-bbox", "-cropbox", "-f",
        named.first, "-l",   named.last, "-",     "-",     NULL};
    struct system_output listing = {0};
    struct system_output glyphs = {0};

    (void)snprintf(named.first, sizeof(named.first), "%u",
                   (unsigned)pages.begin);
    (void)snprintf(named.last, sizeof(named.last), "%u",
                   (unsigned)pages.end - 1);
    enum assay_err err = system_sandbox_run(argv, file, TIME_MAX_S, &listing);

    if (err == ASSAY_OK && glyphs_help(&listing.output)) {
        err = list_glyphs(file, &named, &glyphs);
    }
    if (err == ASSAY_OK) {
        err = fmt_pdf_paragraphs(
            (struct fmt_pdf_listing){
                .words = assay_buffer_bytes(&listing.output),
                .glyphs = assay_buffer_bytes(&glyphs.output)},
            &pdf->text, words);
    }
    pdf->folded =
        (struct fmt_folded){.is_hyphenated = true, .is_lenient = true};
    fmt_fold(&pdf->folded, assay_buffer_bytes(&pdf->text));
    system_output_clear(&listing);
    system_output_clear(&glyphs);
    return err == ASSAY_OK ? assay_buffer_err(words) : err;
}

bool capture_pdf_may_have_picture(struct store_ledger *ledger,
                                  const uint8_t sha256[ASSAY_HASH_SIZE])
{
    static const char *const argv[] = {"pdfimages", "-list", "-", NULL};
    struct system_output result = {0};
    struct assay_bytes file = ASSAY_BYTES_NONE;

    if (store_captures_read(ledger, sha256, &file) != ASSAY_OK) {
        return true;
    }
    const enum assay_err err =
        system_sandbox_run(argv, file, TIME_MAX_S, &result);
    struct assay_bytes rows = assay_buffer_bytes(&result.output);

    /* The table's heading has two lines. */
    (void)assay_ascii_line(&rows);
    (void)assay_ascii_line(&rows);
    system_output_clear(&result);
    store_captures_release(file);
    return err != ASSAY_OK || rows.len > 0;
}

uint32_t capture_pdf_page_at(const struct capture_pdf *pdf, size_t pos)
{
    const size_t *begins = system_array_items(&pdf->pages);
    uint32_t page = 0;

    while (page < pdf->pages.len / sizeof(*begins) && begins[page] <= pos) {
        page++;
    }
    return page <= ASSAY_POSITION_MAX ? page : 0;
}

struct assay_bytes capture_pdf_find_raised(const struct capture_pdf *pdf,
                                           const struct assay_place *place)
{
    struct fmt_folded level = {.is_hyphenated = pdf->folded.is_hyphenated,
                               .is_lenient = pdf->folded.is_lenient,
                               .drops_heights = true};
    struct fmt_matches matches = {.count = 0};

    fmt_fold(&level, pdf->folded.original);
    const bool is_found =
        fmt_matches_find(&level, place, &matches) == ASSAY_OK &&
        matches.count > 0;

    fmt_folded_clear(&level);
    return is_found ? assay_ascii_slice(pdf->folded.original,
                                        matches.list[0].exact.begin,
                                        matches.list[0].exact.end)
                    : ASSAY_BYTES_NONE;
}

void capture_pdf_clear(struct capture_pdf *pdf)
{
    assay_buffer_clear(&pdf->text);
    assay_buffer_clear(&pdf->pages);
    assay_buffer_clear(&pdf->breaks);
    fmt_folded_clear(&pdf->folded);
    pdf->folded.original = ASSAY_BYTES_NONE;
}

void capture_pdf_check_quotes(struct store_ledger *ledger,
                              struct store_check *check)
{
    struct capture_pdf pdf = {0};
    time_t deadline_s = time(NULL) + TIME_MAX_S;

    for (size_t at = 0; at < check->statement_count; at++) {
        const struct store_statement *one = &check->statements[at];

        for (size_t i = 0; i < one->place_count; i++) {
            check_place(&pdf, ledger, deadline_s, &one->places[i]);
        }
        for (size_t i = 0; i < one->source_count; i++) {
            check_place(&pdf, ledger, deadline_s, &one->sources[i].place);
        }
    }
    capture_pdf_clear(&pdf);
}

void capture_pdf_check_place(struct capture_pdf *pdf,
                             struct store_ledger *ledger,
                             struct store_place *place)
{
    check_place(pdf, ledger, time(NULL) + TIME_MAX_S, place);
}
