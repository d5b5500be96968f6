/* SPDX-License-Identifier: Apache-2.0 */
#include "page.h"

#include "file.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/document.h"
#include "protocol/reading/reading.h"
#include "protocol/text.h"
#include "protocol/utf8.h"
#include "remote_marks.h"
#include "system/array.h"

static const struct assay_markup *markup_of_rule(const struct store_page *page)
{
    return page->styles.adds_marks ? &page->unstyled : &page->markup;
}

static enum assay_err read_unstyled(struct store_page *open)
{
    struct assay_buffer runs = {0};
    struct assay_lines lines = {.runs = &runs};
    const enum assay_err err =
        assay_reading_add(open->page.media_type, open->page.bytes, &lines);

    assay_markup_make(&lines, &open->unstyled);
    assay_buffer_clear(&runs);
    assay_buffer_clear_for(&lines.text, &open->kept);
    return err;
}

/* Most pages have no markup that counts. Only their text is cached. */
static enum assay_err make_text(const struct store_cache_slot *slot,
                                struct store_page *open)
{
    uint8_t root[ASSAY_HASH_SIZE];
    struct assay_buffer runs = {0};
    struct assay_lines lines = {.runs = &runs};
    enum assay_err err = store_styles_read(
        open->page.media_type, open->page.bytes, &lines, &open->styles);

    assay_markup_make(&lines, &open->markup);
    assay_buffer_clear(&runs);
    open->kept = lines.text;
    if (err == ASSAY_OK && open->styles.adds_marks) {
        err = read_unstyled(open);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    assay_reading_root(assay_buffer_bytes(&open->kept), root);
    assay_buffer_add(&open->kept, (struct assay_bytes){root, sizeof(root)});
    if (slot != NULL && !open->kept.has_failed &&
        open->markup.changes.len + open->styles.formulas.len == 0) {
        store_cache_put(slot, assay_buffer_bytes(&open->kept));
    }
    return assay_buffer_err(&open->kept);
}

static void set_texts(struct store_page *open)
{
    if (open->kept.len >= ASSAY_HASH_SIZE) {
        size_t len = open->kept.len - ASSAY_HASH_SIZE;

        open->page.text = (struct assay_bytes){open->kept.data, len};
        memcpy(open->page.root, open->kept.data + len, ASSAY_HASH_SIZE);
    }
    open->marked = open->page;
    open->shown = open->markup.changes.len > 0
                      ? assay_buffer_bytes(&open->markup.text)
                      : open->page.text;
    if (markup_of_rule(open)->changes.len > 0) {
        open->marked.text = assay_buffer_bytes(&markup_of_rule(open)->text);
        assay_reading_root(open->marked.text, open->marked.root);
    }
}

static enum assay_err read_bytes(struct store_ledger *ledger,
                                 const struct assay_capture *capture,
                                 struct assay_bytes *bytes_out)
{
    uint64_t size = 0;
    int fd = -1;
    const bool is_stream = assay_capture_is_media(capture->media_type) &&
                           !assay_reading_has_text(capture->media_type);

    /* Nobody should wait for a video that is not read. */
    if (is_stream && store_marks_have(ledger, capture->sha256)) {
        return ASSAY_OK;
    }
    const enum assay_err err =
        is_stream ? store_captures_open(ledger, capture->sha256, &fd, &size)
                  : store_captures_read(ledger, capture->sha256, bytes_out);

    system_files_close(fd);
    return err == ASSAY_E_LIMIT ? ASSAY_E_NOT_FOUND : err;
}

enum assay_err store_page_open(struct store_ledger *ledger,
                               const struct assay_capture *capture,
                               struct store_page *page_out)
{
    const struct assay_bytes question[] = {
        assay_bytes_of("text without markup or styles"), capture->media_type};
    struct store_cache_slot slot =
        store_cache_slot(ledger, capture->sha256, question, 2);
    struct store_page open = {.page = {.media_type = capture->media_type}};
    enum assay_err err = read_bytes(ledger, capture, &open.page.bytes);

    if (err == ASSAY_OK && assay_reading_has_text(capture->media_type) &&
        !store_cache_get(&slot, &open.kept)) {
        err = make_text(&slot, &open);
    }
    if (err != ASSAY_OK) {
        store_page_close(&open);
        return err;
    }
    set_texts(&open);
    *page_out = open;
    return ASSAY_OK;
}

enum assay_err store_page_of_bytes(struct assay_bytes media_type,
                                   struct assay_bytes bytes,
                                   struct store_page *page_out)
{
    struct store_page open = {
        .page = {.media_type = media_type, .bytes = bytes},
        .borrows_bytes = true};
    const enum assay_err err =
        assay_reading_has_text(media_type) ? make_text(NULL, &open) : ASSAY_OK;

    if (err != ASSAY_OK) {
        store_page_close(&open);
        return err;
    }
    set_texts(&open);
    *page_out = open;
    return ASSAY_OK;
}

void store_page_close(struct store_page *page)
{
    if (!page->borrows_bytes) {
        store_captures_release(page->page.bytes);
    }
    assay_buffer_clear(&page->kept);
    assay_markup_clear(&page->markup);
    assay_markup_clear(&page->unstyled);
    assay_buffer_clear(&page->styles.formulas);
    memset(page, 0, sizeof(*page));
}

enum assay_err store_page_add_markup(struct store_page *page,
                                     struct assay_buffer *runs)
{
    struct assay_lines lines = {.runs = runs};

    if (runs->len == 0) {
        return ASSAY_OK;
    }
    assay_buffer_add(&lines.text, page->page.text);
    assay_markup_clear(&page->markup);
    assay_markup_make(&lines, &page->markup);
    const enum assay_err err = assay_buffer_err(&lines.text);

    assay_buffer_clear(&lines.text);
    set_texts(page);
    return err;
}

const struct assay_page *store_page_of_rule(const struct store_page *page,
                                            const struct assay_place *place)
{
    return place->text_quote.rule == ASSAY_MARKUP_RULE ? &page->marked
                                                       : &page->page;
}

/* Where a span of the text of rule 1 is once it has some markup. */
static struct assay_text_span with_markup(const struct store_page *page,
                                          const struct assay_markup *markup,
                                          struct assay_text_span span)
{
    return (struct assay_text_span){
        assay_markup_position(markup, page->page.text, span.begin),
        assay_markup_position(markup, page->page.text, span.end)};
}

/* The first position of the text of rule 1 that markup moves at least so far.
 */
static size_t find_origin(const struct store_page *page,
                          const struct assay_markup *markup, size_t pos)
{
    size_t first = 0;

    for (size_t end = page->page.text.len + 1; first < end;) {
        const size_t middle = first + (end - first) / 2;

        if (assay_markup_position(markup, page->page.text, middle) < pos) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    return first;
}

/* The reverse of with_markup. What is hidden at either end stays outside. */
static struct assay_text_span without_markup(const struct store_page *page,
                                             const struct assay_markup *markup,
                                             struct assay_text_span span)
{
    span.begin = find_origin(page, markup, span.begin + 1) - 1;
    span.end = find_origin(page, markup, span.end);
    while (assay_utf8_is_inside(page->page.text, span.end)) {
        span.end++;
    }
    return span;
}

enum assay_err store_page_locate(const struct store_page *page,
                                 const struct assay_place *place,
                                 struct assay_text_span *span_out)
{
    const struct assay_page *signed_in = store_page_of_rule(page, place);
    const enum assay_err err =
        assay_sighting_locate(signed_in, place, span_out);

    if (err == ASSAY_OK && span_out->end > 0) {
        *span_out = store_page_shown_span(page, signed_in, *span_out);
    }
    return err;
}

struct assay_text_span store_page_shown_span(const struct store_page *page,
                                             const struct assay_page *from,
                                             struct assay_text_span span)
{
    if (from == &page->page) {
        return with_markup(page, &page->markup, span);
    }
    return page->styles.adds_marks
               ? with_markup(page, &page->markup,
                             without_markup(page, &page->unstyled, span))
               : span;
}

struct assay_text_span store_page_marked_span(const struct store_page *page,
                                              struct assay_text_span shown)
{
    return page->styles.adds_marks
               ? with_markup(page, &page->unstyled,
                             without_markup(page, &page->markup, shown))
               : shown;
}

struct assay_text_span store_page_lines(struct assay_bytes text,
                                        struct assay_text_span span)
{
    while (span.begin > 0 && text.data[span.begin - 1] != '\n') {
        span.begin--;
    }
    while (span.end < text.len && text.data[span.end] != '\n') {
        span.end++;
    }
    return span;
}

/* Whether a side begins with a digit, or with one of some signs and a digit. */
static bool has_number(const uint32_t side[ASSAY_EDGE_CHARS],
                       const uint_least32_t *signs)
{
    return assay_markup_is_digit(side[0]) ||
           (assay_text_is_in(side[0], signs) && assay_markup_is_digit(side[1]));
}

/* Nobody misreads "CO2" or "m2", but "106" and "2019.3" are other numbers. */
static bool joins_number(struct assay_bytes text, struct assay_run run)
{
    const struct assay_edge first = assay_sighting_edge(text, run.begin);
    const struct assay_edge last = assay_sighting_edge(text, run.end);

    return has_number(first.before, U" .,)") || has_number(last.after, U".,");
}

static bool misleads(struct assay_bytes text, struct assay_run run,
                     struct assay_text_span quote)
{
    const unsigned always =
        ASSAY_MARK_STRUCK | ASSAY_MARK_AID | ASSAY_MARK_BAR | ASSAY_MARK_ROOT;

    return run.begin < quote.end && run.end > quote.begin &&
           ((run.marks & always) != 0 || joins_number(text, run));
}

static bool has_misleading_run(const struct store_page *page,
                               struct assay_text_span span)
{
    const struct assay_markup_change *changes =
        system_array_items(&page->markup.changes);

    for (size_t i = 0; i < page->markup.changes.len / sizeof(*changes); i++) {
        if (misleads(page->page.text, changes[i].run, span)) {
            return true;
        }
    }
    return false;
}

static bool has_misleading_formula(const struct store_page *page,
                                   struct assay_text_span span)
{
    const struct assay_text_span *pieces =
        system_array_items(&page->styles.formulas);

    for (size_t i = 0; i < page->styles.formulas.len / sizeof(*pieces); i++) {
        if (pieces[i].begin < span.end && pieces[i].end > span.begin) {
            return true;
        }
    }
    return false;
}

void store_page_judge(const struct store_page *page,
                      const struct assay_page *from,
                      struct assay_text_span span,
                      struct store_quote_difference *difference)
{
    const struct assay_text_span plain =
        from == &page->page ? span
                            : without_markup(page, markup_of_rule(page), span);
    const struct assay_text_span shown =
        store_page_shown_span(page, from, span);
    const struct assay_bytes words =
        assay_ascii_slice(page->shown, shown.begin, shown.end);

    if (has_misleading_formula(page, plain)) {
        difference->flaw = STORE_FLAW_FORMULA;
    } else if (words.len == 0 && page->styles.adds_marks) {
        difference->flaw = STORE_FLAW_HIDDEN;
    } else if (words.len > 0 && has_misleading_run(page, plain) &&
               !assay_bytes_equal(
                   words,
                   assay_ascii_slice(from->text, span.begin, span.end))) {
        difference->flaw = STORE_FLAW_DIFFERS;
        assay_buffer_add(&difference->words, words);
    }
}

enum assay_err
store_page_find_difference(const struct store_page *page,
                           const struct assay_place *place,
                           struct store_quote_difference *difference)
{
    const struct assay_page *signed_in = store_page_of_rule(page, place);
    struct assay_text_span span = {0, 0};
    enum assay_err err = ASSAY_OK;

    if (page->markup.changes.len + page->styles.formulas.len > 0) {
        err = assay_sighting_locate(signed_in, place, &span);
    }
    if (err == ASSAY_OK && span.end > 0) {
        store_page_judge(page, signed_in, span, difference);
    }
    return err == ASSAY_OK ? assay_buffer_err(&difference->words) : err;
}

bool store_page_misreads_formula(const struct store_page *page,
                                 struct assay_text_span shown)
{
    return page->styles.formulas.len > 0 &&
           has_misleading_formula(page,
                                  without_markup(page, &page->markup, shown));
}

bool store_page_can_mislead(const struct store_page *page)
{
    return has_misleading_run(page,
                              (struct assay_text_span){0, page->page.text.len});
}

bool store_page_may_differ(const struct assay_capture *capture)
{
    const enum assay_format format = assay_format_of(capture->media_type);

    return format == ASSAY_FORMAT_HTML || format == ASSAY_FORMAT_XHTML ||
           format == ASSAY_FORMAT_MIME;
}

enum assay_err store_page_add_difference(
    const struct assay_capture *capture, struct assay_bytes bytes,
    const struct assay_place *place, struct store_quote_difference *difference)
{
    struct store_page open = {};
    enum assay_err err = store_page_of_bytes(capture->media_type, bytes, &open);

    if (err == ASSAY_OK) {
        err = store_page_find_difference(&open, place, difference);
    }
    store_page_close(&open);
    return err;
}

struct store_cache_slot store_page_slot(struct store_ledger *ledger,
                                        const char *what,
                                        const struct assay_capture *capture,
                                        const struct assay_place *place)
{
    const struct assay_text_quote *quote = &place->text_quote;
    const struct assay_bytes question[] = {
        assay_bytes_of(what),
        capture->media_type,
        place->prefix,
        place->exact,
        place->suffix,
        {(const uint8_t *)&quote->rule, sizeof(quote->rule)},
        {quote->root, sizeof(quote->root)},
        quote->prefix,
        quote->exact,
        quote->suffix,
    };

    return store_cache_slot(ledger, capture->sha256, question,
                            sizeof(question) / sizeof(question[0]));
}
