/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Saved files. The copy of a page is its plain text with bars. That of a PDF
 * has only the quoted words, since the PDF may cover others. Nobody can tell
 * whether all words in a picture were found, so a picture, like a video, gives
 * way to a sentence that says so, unless the member has covered a part of it.
 */
#include "parts.h"

#include "../capture/pdf_drawing.h"
#include "../capture/quotable.h"
#include "../capture/sender.h"
#include "formats/pdf/rows.h"
#include "formats/quote/matches.h"
#include "formats/quote/phrases.h"
#include "older_texts.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/document.h"
#include "protocol/reading/reading.h"
#include "search/words/image_words.h"
#include "store/captures/capture_stage.h"
#include "store/captures/page.h"
#include "system/array.h"

#include <stdlib.h>

#define PLAIN_TEXT "text/plain; charset=utf-8"

/* RECORDS 12.8: "The desk has removed this file when it blacked out words." */
#define NO_FILE "The desk has removed this file when it blacked out words."

/* Bytes around a quote that make it the only one in its text. */
#define CONTEXT_STEP 32
#define CONTEXT_MAX 1024

/* Between two quotes in the copy of a PDF. */
#define OMISSION "\n[\u2026]\n"

struct file {
    struct capture_quotable open;
    struct capture_pdf drawn; /* With unsorted cells. */
    struct assay_bytes text;  /* Empty if there is none to copy. */
};

/* Many checks may quote a file, so it is read and searched only once. */
struct blackout_file {
    struct file original;
    struct assay_buffer ranges; /* Of the words in its text. */
    struct assay_buffer copy;
    uint8_t root[ASSAY_HASH_SIZE]; /* Of the copy. */
};

static void open_file(struct blackout *blackout,
                      const struct assay_capture *capture, struct file *file)
{
    *file = (struct file){.drawn.is_as_drawn = true};
    if ((assay_reading_has_text(capture->media_type) ||
         capture_pdf_is(capture->media_type)) &&
        blackout_is_ok(blackout, capture_quotable_open(
                                     &file->open, blackout->ledger, capture))) {
        file->text = file->open.text->original;
    }
    if (capture_quotable_is_pdf(&file->open)) {
        (void)capture_pdf_read(&file->drawn, blackout->ledger, capture->sha256);
    }
}

static void close_file(struct file *file)
{
    capture_quotable_close(&file->open);
    capture_pdf_clear(&file->drawn);
}

static bool picture_has_words(struct blackout *blackout,
                              const struct assay_capture *capture)
{
    struct assay_buffer text = {0};
    const bool has = assay_ascii_has(capture->media_type, 0, "image/") &&
                     search_image_text(blackout->ledger, capture->sha256,
                                       &text) == ASSAY_OK &&
                     blackout_search(blackout, assay_buffer_bytes(&text));

    assay_buffer_clear(&text);
    return has;
}

/* An attachment counts as a picture, and a page's link to one doesn't. */
static bool may_have_picture(struct blackout *blackout,
                             const struct assay_capture *capture,
                             const struct file *file)
{
    const struct assay_bytes bytes = file->open.saved.page.bytes;

    if (capture_pdf_is(capture->media_type)) {
        return capture_pdf_may_have_picture(blackout->ledger, capture->sha256);
    }
    if (assay_format_of(capture->media_type) == ASSAY_FORMAT_MIME) {
        return assay_ascii_contains(bytes, "image/") ||
               assay_ascii_contains(bytes, "video/") ||
               assay_ascii_contains(bytes, "audio/") ||
               assay_ascii_contains(bytes, "application/");
    }
    /* The last two are those of RTF and of OpenDocument's flat files. */
    return assay_ascii_contains(bytes, "data:image/") ||
           assay_ascii_contains(bytes, "\\pict") ||
           assay_ascii_contains(bytes, "<office:binary-data");
}

/* The one row, or else the one pair of rows, that has a quote's words, whose
 * cells were signed in another order. */
static struct assay_text_span find_rows(struct assay_bytes text,
                                        struct assay_bytes words)
{
    for (size_t count = 1; count <= 2; count++) {
        struct fmt_range rows = {0, 0};

        if (fmt_pdf_rows_next(text, words, count, &rows)) {
            struct fmt_range next = rows;

            return fmt_pdf_rows_next(text, words, count, &next)
                       ? (struct assay_text_span){0, 0}
                       : (struct assay_text_span){rows.begin, rows.end};
        }
    }
    return (struct assay_text_span){0, 0};
}

/* A page that poppler can't draw costs its quotes, not the black-out. */
static bool is_drawn(struct blackout *blackout, enum assay_err err)
{
    return err != ASSAY_E_LIMIT && err != ASSAY_E_MALFORMED &&
           blackout_is_ok(blackout, err);
}

/* Where a place's quote is in the text of a PDF; empty if it is not found, or
 * is not seen to stand. A quote that mixes rows is widened to the whole rows,
 * because the copy is plain text, in which nothing would mark it. */
static struct assay_text_span locate_in_pdf(struct blackout *blackout,
                                            const struct file *file,
                                            struct assay_place place)
{
    enum store_quote_flaw flaw = STORE_FLAW_NONE;
    struct fmt_matches matches = {};
    const struct assay_bytes raised =
        capture_pdf_find_raised(&file->open.pdf, &place);
    bool draws = false;

    if (!is_drawn(blackout, capture_quotable_find(&file->open, &place, &matches,
                                                  &flaw))) {
        return (struct assay_text_span){};
    }
    struct assay_text_span span = {matches.list[0].exact.begin,
                                   matches.list[0].exact.end};

    if (matches.count > 0 && flaw == STORE_FLAW_NONE) {
        return span;
    }
    if (matches.count > 0) {
        span = store_page_lines(file->text, span);
    } else if (raised.len > 0) {
        span.begin = (size_t)(raised.data - file->text.data);
        span.end = span.begin + raised.len;
    } else {
        span = find_rows(file->text, place.exact);
    }
    if (span.end == 0 ||
        !is_drawn(blackout,
                  capture_pdf_shows(
                      &file->open.pdf, file->open.saved.page.bytes,
                      (struct fmt_range){span.begin, span.end}, &draws))) {
        return (struct assay_text_span){};
    }
    return draws ? span : (struct assay_text_span){};
}

/* The same for any file. The flat text of a formula is not quoted again. */
static struct fmt_range locate(struct blackout *blackout,
                               const struct file *file,
                               const struct assay_place *place)
{
    struct assay_text_span span = {0, 0};
    struct fmt_folded folded = {.is_hyphenated = true};
    struct fmt_matches matches = {.count = 0};

    if (capture_quotable_is_pdf(&file->open)) {
        span =
            place->exact.len > 0 ? locate_in_pdf(blackout, file, *place) : span;
        return (struct fmt_range){span.begin, span.end};
    }
    blackout_is_ok(blackout,
                   store_page_locate(&file->open.saved, place, &span));
    for (int i = 0;
         i < 2 && span.end + matches.count == 0 && place->exact.len > 0; i++) {
        folded.drops_heights = i > 0;
        fmt_fold(&folded, file->text);
        blackout_is_ok(blackout, fmt_matches_find(&folded, place, &matches));
        fmt_folded_clear(&folded);
    }
    if (matches.count > 0) {
        span = (struct assay_text_span){matches.list[0].exact.begin,
                                        matches.list[0].exact.end};
    }
    return store_page_misreads_formula(&file->open.saved, span)
               ? (struct fmt_range){}
               : (struct fmt_range){span.begin, span.end};
}

/* Adds the file's text with bars, and returns where a place's quote is there.
 */
static struct fmt_range bar_around(struct blackout *blackout,
                                   const struct blackout_file *file,
                                   const struct assay_place *place,
                                   struct assay_buffer *barred)
{
    struct fmt_range quote = locate(blackout, &file->original, place);

    fmt_phrases_bar(file->original.text, &file->ranges, &quote, barred);
    blackout_is_ok(blackout, assay_buffer_err(barred));
    return quote;
}

/* Adds a quote of a PDF as the copy has it: with bars, and as rule 1 reads it.
 */
static void add_barred_quote(struct blackout *blackout,
                             const struct blackout_file *file,
                             const struct assay_place *place,
                             struct assay_buffer *words)
{
    struct assay_buffer barred = {};
    const struct fmt_range quote = bar_around(blackout, file, place, &barred);

    blackout_is_ok(blackout, assay_reading_text(
                                 assay_bytes_of(PLAIN_TEXT),
                                 assay_ascii_slice(assay_buffer_bytes(&barred),
                                                   quote.begin, quote.end),
                                 words));
    assay_buffer_clear(&barred);
}

/* Empty if the copy lacks the words. */
static struct fmt_range find_in_copy(const struct blackout_file *file,
                                     const struct assay_buffer *words)
{
    const struct assay_quote_result found = assay_quote_find(
        assay_buffer_bytes(&file->copy),
        &(struct assay_place){.exact = assay_buffer_bytes(words)}, false);

    return found.count > 0
               ? (struct fmt_range){found.offset, found.offset + words->len}
               : (struct fmt_range){};
}

static void copy_quote(struct blackout *blackout, struct blackout_file *file,
                       const struct assay_place *place)
{
    struct assay_buffer words = {};

    add_barred_quote(blackout, file, place, &words);
    if (words.len > 0 && find_in_copy(file, &words).end == 0) {
        assay_buffer_add(&file->copy,
                         assay_bytes_of(file->copy.len > 0 ? OMISSION : ""));
        assay_buffer_add(&file->copy, assay_buffer_bytes(&words));
    }
    assay_buffer_clear(&words);
}

static void copy_quotes(struct blackout *blackout, struct store_view *view,
                        const struct blackout_part *capture)
{
    struct blackout_body body;
    struct store_row row;

    for (size_t at = 0; at < blackout->part_count; at++) {
        const struct assay_place *place = nullptr;

        if (!blackout->parts[at].is_copied ||
            store_view_by_id(view, &blackout->parts[at].id, &row) != ASSAY_OK ||
            !blackout_body_read(&row.record, &body)) {
            continue;
        }
        for (size_t i = 0; (place = blackout_body_place(&body, i)) != nullptr;
             i++) {
            if (place->has_capture &&
                assay_id_equal(&place->capture, &capture->id)) {
                copy_quote(blackout, capture->file, place);
            }
        }
    }
}

/* The words may have been copied from a quote that an older version signed. */
static void find_words(const struct blackout *blackout, const struct file *file,
                       struct assay_buffer *ranges)
{
    fmt_phrases_find(&blackout->phrases, file->text, ranges);
    blackout_find_without_markup(&blackout->phrases, &file->open.saved, ranges);
    blackout_find_as_drawn(&blackout->phrases,
                           assay_buffer_bytes(&file->drawn.text), file->text,
                           ranges);
    fmt_phrases_merge(ranges);
}

static void add_markup(struct blackout *blackout, struct assay_bytes lost,
                       struct file *file)
{
    struct assay_buffer runs = {0};

    assay_buffer_add(&runs, lost);
    blackout_is_ok(blackout, store_page_add_markup(&file->open.saved, &runs));
    blackout_is_ok(blackout, assay_buffer_err(&runs));
    file->text = file->open.saved.shown;
    assay_buffer_clear(&runs);
}

/* The open page outlives the capture's row, so it needs its own media type. */
static void make_copy(struct blackout *blackout, struct store_view *view,
                      const struct blackout_part *part,
                      struct assay_capture capture)
{
    struct blackout_file *file = part->file;
    struct assay_buffer media_type = {0};

    assay_buffer_add(&media_type, capture.media_type);
    capture.media_type = blackout_keep(blackout, &media_type);
    /* With bars, that sentence would pass for the copy of a text. */
    if (!blackout_is_placeholder(&capture)) {
        open_file(blackout, &capture, &file->original);
    }
    if (part->lost_markup.len > 0) {
        add_markup(blackout, part->lost_markup, &file->original);
    }
    const struct assay_bytes text = file->original.text;

    if (text.len > 0) {
        find_words(blackout, &file->original, &file->ranges);
    }
    if (capture_quotable_is_pdf(&file->original.open)) {
        copy_quotes(blackout, view, part);
    } else if (text.len > 0) {
        fmt_phrases_bar(text, &file->ranges, NULL, &file->copy);
    }
    if (file->copy.len == 0) {
        assay_buffer_add(&file->copy, assay_bytes_of(NO_FILE));
    }
    blackout_is_ok(blackout, assay_buffer_err(&file->copy));
    assay_reading_root(assay_buffer_bytes(&file->copy), file->root);
}

static struct assay_bytes slice_or_none(struct assay_bytes text, size_t begin,
                                        size_t end)
{
    return begin < end ? assay_ascii_slice(text, begin, end) : ASSAY_BYTES_NONE;
}

static void set_quote(const struct blackout_file *file, struct fmt_range quote,
                      struct assay_place *place)
{
    const struct assay_bytes text = assay_buffer_bytes(&file->copy);

    place->exact = slice_or_none(text, quote.begin, quote.end);
    for (size_t more = CONTEXT_STEP;
         more <= CONTEXT_MAX &&
         assay_quote_find(text, place, false).state == ASSAY_QUOTE_AMBIGUOUS;
         more *= 2) {
        const struct fmt_range whole = fmt_range_widen(text, quote, more);

        place->prefix = slice_or_none(text, whole.begin, quote.begin);
        place->suffix = slice_or_none(text, quote.end, whole.end);
    }
    place->text_quote = (struct assay_text_quote){.rule = ASSAY_READING_RULE,
                                                  .exact = place->exact,
                                                  .prefix = place->prefix,
                                                  .suffix = place->suffix};
    memcpy(place->text_quote.root, file->root, sizeof(file->root));
}

static void keep_file(struct blackout *blackout, struct assay_bytes bytes)
{
    if (blackout->keeps_files && blackout->err == ASSAY_OK && bytes.len > 0) {
        blackout_is_ok(blackout,
                       store_captures_put_bytes(blackout->ledger, bytes));
    }
}

bool blackout_is_placeholder(const struct assay_capture *capture)
{
    uint8_t sha256[ASSAY_HASH_SIZE];

    assay_hash(assay_bytes_of(NO_FILE), sha256);
    return memcmp(capture->sha256, sha256, sizeof(sha256)) == 0;
}

void blackout_read_file(struct blackout *blackout,
                        const struct assay_record *capture,
                        struct blackout_part *part)
{
    struct assay_capture body;
    struct file file;

    if (assay_capture_read(capture->body, &body, NULL) != ASSAY_OK) {
        return;
    }
    open_file(blackout, &body, &file);
    /* Partners get a page's source, too. */
    part->file_has_words =
        blackout_search(blackout, file.text) ||
        (file.open.saved.markup.changes.len > 0 &&
         blackout_search_exact(blackout, file.open.saved.page.text)) ||
        blackout_search_exact(blackout, assay_buffer_bytes(&file.drawn.text)) ||
        (!capture_pdf_is(body.media_type) &&
         blackout_search_source(blackout, file.open.saved.page.bytes)) ||
        picture_has_words(blackout, &body);
    capture_short_links_in_warc(blackout->ledger, &body,
                                &blackout->short_links);
    blackout_is_ok(blackout, assay_buffer_err(&blackout->short_links));
    if (part->lost_markup.len > 0) {
        add_markup(blackout, part->lost_markup, &file);
        part->can_mislead = store_page_can_mislead(&file.open.saved);
    }
    part->is_unread = file.text.len == 0;
    part->has_picture =
        !part->is_unread && may_have_picture(blackout, &body, &file);
    close_file(&file);
}

void blackout_copy_file(struct blackout *blackout, struct store_view *view,
                        struct blackout_part *part,
                        struct assay_capture *capture)
{
    if (blackout->cover.media_type.len > 0) {
        capture->media_type = blackout->cover.media_type;
        capture->derived = ASSAY_DERIVED_NONE;
        capture->size = blackout->cover.size;
        memcpy(capture->sha256, blackout->cover.sha256, ASSAY_HASH_SIZE);
        keep_file(blackout, blackout->cover_bytes);
        return;
    }
    part->file = calloc(1, sizeof(*part->file));
    if (part->file == NULL) {
        blackout_is_ok(blackout, ASSAY_E_NOMEM);
        return;
    }
    make_copy(blackout, view, part, *capture);
    const struct assay_bytes copy = assay_buffer_bytes(&part->file->copy);

    capture->media_type = assay_bytes_of(PLAIN_TEXT);
    capture->derived = ASSAY_DERIVED_NONE;
    capture->size = copy.len;
    assay_hash(copy, capture->sha256);
    keep_file(blackout, copy);
}

void blackout_quote(struct blackout *blackout, const struct blackout_file *file,
                    struct assay_place *place)
{
    struct fmt_range quote = {0, 0};
    struct assay_buffer barred = {0};

    if (capture_quotable_is_pdf(&file->original.open)) {
        add_barred_quote(blackout, file, place, &barred);
        quote = find_in_copy(file, &barred);
    } else if (file->original.text.len > 0) {
        quote = bar_around(blackout, file, place, &barred);
    }
    assay_buffer_clear(&barred);
    *place = (struct assay_place){.url = place->url,
                                  .has_capture = true,
                                  .page = place->page,
                                  .interview = place->interview};
    if (quote.begin < quote.end && blackout->err == ASSAY_OK) {
        set_quote(file, quote, place);
    }
}

void blackout_file_free(struct blackout_file *file)
{
    if (file != NULL) {
        close_file(&file->original);
        assay_buffer_clear(&file->ranges);
        assay_buffer_clear(&file->copy);
        free(file);
    }
}
