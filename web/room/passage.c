/* SPDX-License-Identifier: Apache-2.0 */
#include "passage.h"

#include "formats/quote/cut.h"
#include "formats/threads/thread.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/reading.h"
#include "protocol/rules/quote.h"
#include "store/captures/page.h"
#include "workflow/capture/difference.h"

/* With fewer bytes beside a quote, the neighbouring line is shown, too. */
#define SIDE_MIN 60

/* The cache keeps this, then the text of `kept`, then the path. Spans are of
 * the page's text. All zeros: there is no passage. */
struct layout {
    struct assay_text_span quote;
    struct assay_text_span shown;
    struct assay_text_span kept;
    size_t first_line;
    size_t line_count; /* 0 if the lines can't be proved. */
    size_t is_cut_before;
    size_t is_cut_after;
    size_t offset; /* Of the quote in the shown text. */
    size_t adds_markup;
};

static size_t count_breaks(struct assay_bytes text, size_t end)
{
    size_t count = 0;

    for (size_t at = 0; at < end; at++) {
        count += text.data[at] == '\n';
    }
    return count;
}

/* The lines of a quote, and short neighbours if the quote nearly fills them. */
static struct assay_text_span lines_around(struct assay_bytes text,
                                           struct assay_text_span quote)
{
    struct assay_text_span own = store_page_lines(text, quote);
    struct assay_text_span wider = store_page_lines(
        text, (struct assay_text_span){own.begin - (own.begin > 0),
                                       own.end + (own.end < text.len)});

    if (quote.begin - own.begin < SIDE_MIN &&
        quote.begin - wider.begin <= WEB_PASSAGE_SIDE_MAX) {
        own.begin = wider.begin;
    }
    if (own.end - quote.end < SIDE_MIN &&
        wider.end - quote.end <= WEB_PASSAGE_SIDE_MAX) {
        own.end = wider.end;
    }
    return own;
}

/* How good a cut before text[at] is: between sentences, between words, between
 * characters, or (0) within a character. */
static int worth_of_cut(struct assay_bytes text, size_t at)
{
    if (text.data[at] == ' ') {
        return strchr(".!?", text.data[at - 1]) != NULL ? 3 : 2;
    }
    return (text.data[at] & 0xc0U) != 0x80;
}

/* The best cut in the outer half of a side; of equal ones the outermost. */
static size_t best_cut(struct assay_bytes text, size_t outer, bool is_before)
{
    size_t best = outer;

    for (size_t step = 1; step < WEB_PASSAGE_SIDE_MAX / 2; step++) {
        size_t at = is_before ? outer + step : outer - step;

        if (worth_of_cut(text, at) > worth_of_cut(text, best)) {
            best = at;
        }
    }
    return best + (is_before && text.data[best] == ' ');
}

static void choose_shown(struct assay_bytes text, struct assay_text_span post,
                         struct layout *layout)
{
    const struct assay_text_span quote = layout->quote;
    struct assay_text_span shown = lines_around(text, quote);

    shown.begin = shown.begin < post.begin ? post.begin : shown.begin;
    shown.end = shown.end > post.end ? post.end : shown.end;
    if (quote.begin - shown.begin > WEB_PASSAGE_SIDE_MAX) {
        shown.begin = best_cut(text, quote.begin - WEB_PASSAGE_SIDE_MAX, true);
        layout->is_cut_before = true;
    }
    if (shown.end - quote.end > WEB_PASSAGE_SIDE_MAX) {
        shown.end = best_cut(text, quote.end + WEB_PASSAGE_SIDE_MAX, false);
        layout->is_cut_after = true;
    }
    layout->shown = shown;
    layout->kept = shown;
}

/* Keeps the lines of what is shown, and of the signed prefix and suffix. */
static void choose_proved(struct assay_bytes text, struct assay_text_span post,
                          const struct assay_text_quote *quote,
                          struct layout *layout)
{
    const struct assay_text_span shown = layout->shown;
    size_t begin = layout->quote.begin - quote->prefix.len;
    size_t end = layout->quote.end + quote->suffix.len;
    struct assay_text_span lines = store_page_lines(
        text,
        (struct assay_text_span){begin < shown.begin ? begin : shown.begin,
                                 end > shown.end ? end : shown.end});

    /* A chat's line also has the sender. */
    if (lines.begin >= post.begin && lines.end <= post.end &&
        lines.end - lines.begin <= end - begin + WEB_PASSAGE_EXTRA_MAX) {
        layout->kept = lines;
        layout->first_line = count_breaks(text, lines.begin);
        layout->line_count = count_breaks(text, text.len) + 1;
    }
}

/* Takes up to count lines from the start of *rest, and adds their root. */
static void add_subtree(struct assay_bytes *rest, size_t count,
                        struct assay_buffer *out)
{
    struct assay_bytes lines = *rest;
    uint8_t root[ASSAY_HASH_SIZE];

    for (; count > 0 && rest->len > 0; count--) {
        struct assay_bytes line = assay_ascii_line(rest);

        lines.len = (size_t)(line.data - lines.data) + line.len;
    }
    assay_reading_root(lines, root);
    assay_buffer_add(out, (struct assay_bytes){root, sizeof(root)});
}

/* RECORDS 10.5: "the hash of each largest subtree of the text's Merkle tree
 * that has none of these lines, from left to right" */
static void add_path(struct assay_bytes text, const struct layout *layout,
                     struct assay_buffer *out)
{
    struct assay_bytes rest = text;
    size_t line = count_breaks(text, layout->kept.end) + 1;

    for (size_t count = SIZE_MAX / 2 + 1; count > 0; count /= 2) {
        if ((layout->first_line & count) != 0) {
            add_subtree(&rest, count, out);
        }
    }
    rest = assay_ascii_slice(
        text, layout->kept.end + (line < layout->line_count), text.len);
    while (line < layout->line_count) {
        size_t lowest_bit = line & (~line + 1);

        add_subtree(&rest, lowest_bit, out);
        line += lowest_bit;
    }
}

/* Widens a quote as far as the page and the post agree around it. */
static struct assay_text_span widen_in_post(struct assay_bytes text,
                                            struct assay_text_span span,
                                            struct assay_bytes post,
                                            size_t offset)
{
    size_t end = offset + span.end - span.begin;

    while (span.begin > 0 && offset > 0 &&
           text.data[span.begin - 1] == post.data[offset - 1]) {
        span.begin--;
        offset--;
    }
    while (span.end < text.len && end < post.len &&
           text.data[span.end] == post.data[end]) {
        span.end++;
        end++;
    }
    while (span.begin < span.end && (text.data[span.begin] & 0xc0U) == 0x80) {
        span.begin++;
    }
    while (span.end > span.begin && span.end < text.len &&
           (text.data[span.end] & 0xc0U) == 0x80) {
        span.end--;
    }
    return span;
}

/* Older versions quoted a thread or chat as one page. Such a passage ends with
 * its post, or is only the quote if the post is for signed-in readers. Other
 * pages are one post. */
static enum assay_err find_post(const struct assay_page *page,
                                const struct layout *layout,
                                struct assay_text_span *post_out)
{
    const struct fmt_thread_file file = {.bytes = page->bytes,
                                         .media_type = page->media_type,
                                         .wants_only_posts = true};
    const struct assay_place quote = {
        .exact = assay_ascii_slice(page->text, layout->quote.begin,
                                   layout->quote.end)};
    struct fmt_thread thread;
    const enum assay_err err = fmt_thread_read(&file, &thread);
    const size_t post_count = thread.is_transcript ? 0 : thread.post_count;
    struct assay_text_span post =
        thread.service != NULL && !thread.is_transcript
            ? layout->quote
            : (struct assay_text_span){0, page->text.len};

    for (size_t i = 0; i < post_count; i++) {
        const struct assay_quote_result found =
            assay_quote_find(thread.posts[i].text, &quote, false);

        if (found.count > 0 && !thread.posts[i].is_for_signed_in) {
            post = widen_in_post(page->text, layout->quote,
                                 thread.posts[i].text, found.offset);
            break;
        }
    }
    fmt_thread_clear(&thread);
    *post_out = post;
    return err == ASSAY_E_NOMEM ? err : ASSAY_OK;
}

/* Whether people are shown a span of a rule's text as it is. */
static bool is_as_shown(const struct store_page *saved,
                        const struct assay_page *page,
                        struct assay_text_span span)
{
    const struct assay_text_span shown =
        store_page_shown_span(saved, page, span);

    return assay_bytes_equal(
        assay_ascii_slice(page->text, span.begin, span.end),
        assay_ascii_slice(saved->shown, shown.begin, shown.end));
}

/* A neighbouring line that a rule's text would misstate is left out. */
static struct assay_text_span without_markup(const struct store_page *saved,
                                             const struct assay_page *page,
                                             struct assay_text_span quote,
                                             struct assay_text_span post)
{
    const struct assay_text_span own = store_page_lines(page->text, quote);
    const struct assay_text_span wider = lines_around(page->text, quote);

    if (post.begin < own.begin &&
        !is_as_shown(saved, page,
                     (struct assay_text_span){wider.begin, own.begin})) {
        post.begin = own.begin;
    }
    if (post.end > own.end &&
        !is_as_shown(saved, page,
                     (struct assay_text_span){own.end, wider.end})) {
        post.end = own.end;
    }
    return post;
}

/* The passage is cut from the shown text if the quote's own lines differ there.
 * False without memory. */
static bool locate(const struct store_page *saved,
                   const struct assay_place *place, bool is_for_proof,
                   struct layout *layout)
{
    const struct assay_page *page = store_page_of_rule(saved, place);

    if (assay_sighting_locate(page, place, &layout->quote) != ASSAY_OK) {
        return false;
    }
    const struct assay_text_span shown =
        store_page_shown_span(saved, page, layout->quote);

    layout->offset = shown.begin;
    layout->adds_markup =
        !is_for_proof && shown.begin < shown.end &&
        !is_as_shown(saved, page, store_page_lines(page->text, layout->quote));
    layout->quote = layout->adds_markup ? shown : layout->quote;
    return true;
}

static void cut_out(const struct store_page *saved,
                    const struct assay_place *place, bool is_for_proof,
                    struct assay_buffer *out)
{
    const struct assay_text_quote *quote = &place->text_quote;
    struct layout layout = {.line_count = 0};
    struct assay_text_span post = {0, 0};
    const struct assay_page *of_rule = store_page_of_rule(saved, place);
    struct assay_page page = *of_rule;

    out->has_failed |= !locate(saved, place, is_for_proof, &layout);
    page.text = layout.adds_markup ? saved->shown : page.text;
    const struct assay_bytes text = page.text;
    const bool has_root =
        !layout.adds_markup && assay_reading_knows(quote->rule) &&
        memcmp(quote->root, page.root, sizeof(page.root)) == 0;

    if (layout.quote.end > 0) {
        out->has_failed |= find_post(&page, &layout, &post) != ASSAY_OK;
        post = layout.adds_markup
                   ? post
                   : without_markup(saved, of_rule, layout.quote, post);
        choose_shown(text, post, &layout);
    }
    if (layout.quote.end > 0 && has_root) {
        choose_proved(text, post, quote, &layout);
    }
    assay_buffer_add(
        out, (struct assay_bytes){(const uint8_t *)&layout, sizeof(layout)});
    assay_buffer_add(
        out, assay_ascii_slice(text, layout.kept.begin, layout.kept.end));
    if (layout.line_count > 0) {
        add_path(text, &layout, out);
    }
}

/* Reads the whole page only the first time. A copy that has lost markup is
 * short, and what it lacks depends on the view, so it is read each time. */
static enum assay_err load(struct present_visit *visit,
                           const struct assay_capture *capture,
                           const struct assay_place *place, bool is_for_proof,
                           struct assay_buffer *kept)
{
    struct store_ledger *ledger = visit->room->ledger;
    struct store_cache_slot slot = store_page_slot(
        ledger, is_for_proof ? "lines to prove" : "lines to show", capture,
        place);
    struct assay_buffer runs =
        capture_difference_runs(visit->view, &place->capture);
    struct store_page page = {.kept.len = 0};

    if (runs.len == 0 && store_cache_get(&slot, kept)) {
        return ASSAY_OK;
    }
    enum assay_err err = store_page_open(ledger, capture, &page);
    if (err == ASSAY_OK) {
        err = store_page_add_markup(&page, &runs);
    }
    if (err == ASSAY_OK) {
        cut_out(&page, place, is_for_proof, kept);
        err = assay_buffer_err(kept);
    }
    if (err == ASSAY_OK && runs.len == 0) {
        store_cache_put(&slot, assay_buffer_bytes(kept));
    }
    store_page_close(&page);
    assay_buffer_clear(&runs);
    return err;
}

static enum assay_err unpack(struct web_passage *passage)
{
    struct assay_bytes all = assay_buffer_bytes(&passage->kept);
    struct layout at = {.line_count = 0};

    memcpy(&at, all.data, all.len < sizeof(at) ? 0 : sizeof(at));
    if (at.quote.end == 0) {
        return ASSAY_E_NOT_FOUND;
    }
    struct assay_bytes rest = assay_ascii_slice(all, sizeof(at), all.len);
    size_t base = at.kept.begin;
    passage->before =
        assay_ascii_slice(rest, at.shown.begin - base, at.quote.begin - base);
    passage->quote =
        assay_ascii_slice(rest, at.quote.begin - base, at.quote.end - base);
    passage->after =
        assay_ascii_slice(rest, at.quote.end - base, at.shown.end - base);
    passage->splits_word = fmt_quote_is_cut(
        assay_ascii_slice(rest, 0, at.kept.end - base),
        (struct fmt_range){at.quote.begin - base, at.quote.end - base});
    passage->offset = at.offset;
    passage->adds_markup = at.adds_markup != 0;
    passage->is_cut_before = at.is_cut_before != 0;
    passage->is_cut_after = at.is_cut_after != 0;
    if (at.line_count > 0) {
        passage->lines = assay_ascii_slice(rest, 0, at.kept.end - base);
        passage->path = assay_ascii_slice(rest, at.kept.end - base, rest.len);
        passage->first_line = at.first_line;
        passage->line_count = at.line_count;
    }
    return ASSAY_OK;
}

/* The visit has a capture's body only if the room shows the capture. */
static enum assay_err read_capture(struct present_visit *visit,
                                   const struct assay_id *id,
                                   struct assay_capture *capture_out)
{
    struct store_row row;
    enum assay_err err = store_view_by_id(visit->view, id, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    bool has_text =
        row.record.payload.kind == ASSAY_KIND_CAPTURE &&
        row.record.body.data != NULL &&
        assay_capture_read(row.record.body, capture_out, NULL) == ASSAY_OK &&
        assay_reading_has_text(capture_out->media_type);
    return has_text ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

static enum assay_err open_passage(struct present_visit *visit,
                                   const struct assay_place *said,
                                   bool is_for_proof,
                                   struct web_passage *passage_out)
{
    struct web_passage passage = {.line_count = 0};
    struct assay_capture capture;
    enum assay_err err = ASSAY_E_NOT_FOUND;

    if (said->has_capture &&
        (said->exact.data != NULL || said->text_quote.rule != 0)) {
        err = read_capture(visit, &said->capture, &capture);
    }
    if (err == ASSAY_OK) {
        err = load(visit, &capture, said, is_for_proof, &passage.kept);
    }
    if (err == ASSAY_OK) {
        passage.page_len = capture.size;
        err = unpack(&passage);
    }
    if (err != ASSAY_OK) {
        web_passage_close(&passage);
        return err;
    }
    *passage_out = passage;
    return ASSAY_OK;
}

enum assay_err web_passage_open(struct present_visit *visit,
                                const struct store_place *place,
                                struct web_passage *passage_out)
{
    return open_passage(visit, &place->place, false, passage_out);
}

/* Mostly it is the one that is shown, which has been cached. */
enum assay_err web_passage_open_signed(struct present_visit *visit,
                                       const struct assay_place *place,
                                       struct web_passage *passage_out)
{
    const enum assay_err err = open_passage(visit, place, false, passage_out);

    if (err != ASSAY_OK || !passage_out->adds_markup) {
        return err;
    }
    web_passage_close(passage_out);
    return open_passage(visit, place, true, passage_out);
}

void web_passage_close(struct web_passage *passage)
{
    assay_buffer_clear(&passage->kept);
    *passage = (struct web_passage){.line_count = 0};
}
