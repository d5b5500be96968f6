/* SPDX-License-Identifier: Apache-2.0 */
#include "sighting.h"

#include "../reading/document.h"
#include "../reading/markup.h"
#include "../reading/tokenizer.h"
#include "../text.h"

/* Looks for pieces of the source, one after another, in the text. Tags and
 * comments stay in them, since they are shown as part of the quote. */
static struct assay_quote_result
find_pieces(const struct assay_page *page, const struct assay_bytes *pieces,
            size_t count, struct assay_buffer *scratch, size_t *len_out)
{
    struct assay_lines words = {0};
    struct assay_lines text = {0};

    scratch->len = 0;
    for (size_t i = 0; i < count; i++) {
        assay_html_decode(pieces[i], ASSAY_HTML_DATA, scratch);
    }
    assay_lines_add(&words, assay_buffer_bytes(scratch));
    assay_lines_add(&text, page->text); /* As one line. */
    struct assay_text_quote quote = {.exact = assay_buffer_bytes(&words.text)};
    struct assay_quote_result result =
        assay_sighting_in_text(assay_buffer_bytes(&text.text), &quote);
    *len_out = quote.exact.len;
    assay_buffer_clear_for(&words.text, scratch);
    assay_buffer_clear_for(&text.text, scratch);
    return result;
}

static bool is_in_text(const struct assay_page *page,
                       const struct assay_bytes *pieces, size_t count,
                       struct assay_buffer *scratch)
{
    size_t len = 0;

    return find_pieces(page, pieces, count, scratch, &len).count > 0;
}

static bool is_of_page(const struct assay_text_quote *quote,
                       const struct assay_page *page)
{
    return assay_reading_knows(quote->rule) &&
           memcmp(quote->root, page->root, sizeof(page->root)) == 0;
}

static enum assay_sight sight_of_bytes(const struct assay_page *page,
                                       const struct assay_place *place,
                                       struct assay_buffer *scratch)
{
    const struct assay_bytes whole[] = {place->prefix, place->exact,
                                        place->suffix};

    if (assay_format_of(page->media_type) == ASSAY_FORMAT_PLAIN ||
        is_in_text(page, whole, 3, scratch)) {
        return ASSAY_SEEN;
    }
    return is_in_text(page, &place->exact, 1, scratch)
               ? ASSAY_SEEN_WITHOUT_CONTEXT
               : ASSAY_UNSEEN;
}

struct assay_quote_result
assay_sighting_in_text(struct assay_bytes text,
                       const struct assay_text_quote *quote)
{
    struct assay_place words = {.exact = quote->exact,
                                .prefix = quote->prefix,
                                .suffix = quote->suffix};

    return assay_quote_find(text, &words, false);
}

enum assay_err assay_sighting_check(const struct assay_page *page,
                                    const struct assay_place *place,
                                    struct assay_sighting *sighting_out)
{
    const struct assay_text_quote *quote = &place->text_quote;
    struct assay_quote_result result = {.state = ASSAY_QUOTE_ABSENT};
    struct assay_buffer scratch = {0};
    enum assay_sight sight = ASSAY_SEEN;

    if (place->exact.data != NULL) {
        result = assay_quote_find(page->bytes, place, false);
        if (result.count > 0) {
            sight = sight_of_bytes(page, place, &scratch);
        }
    } else if (is_of_page(quote, page)) {
        result = assay_sighting_in_text(page->text, quote);
    }
    enum assay_err err = assay_buffer_err(&scratch);
    if (err == ASSAY_OK) {
        *sighting_out =
            (struct assay_sighting){result.state, sight, result.offset};
    }
    assay_buffer_clear(&scratch);
    return err;
}

enum assay_err assay_sighting_locate(const struct assay_page *page,
                                     const struct assay_place *place,
                                     struct assay_text_span *span_out)
{
    struct assay_quote_result result = {.state = ASSAY_QUOTE_ABSENT};
    struct assay_buffer scratch = {0};
    size_t len = place->text_quote.exact.len;

    if (is_of_page(&place->text_quote, page)) {
        result = assay_sighting_in_text(page->text, &place->text_quote);
    } else if (assay_quote_find(page->bytes, place, false).count > 0) {
        result = find_pieces(page, &place->exact, 1, &scratch, &len);
    }
    enum assay_err err = assay_buffer_err(&scratch);
    if (err == ASSAY_OK) {
        *span_out =
            result.state == ASSAY_QUOTE_FOUND
                ? (struct assay_text_span){result.offset, result.offset + len}
                : (struct assay_text_span){0, 0};
    }
    assay_buffer_clear(&scratch);
    return err;
}

/* Steps back to the start of a character, and returns it. */
static uint32_t step_back(struct assay_bytes text, size_t *pos)
{
    size_t at = *pos - 1;

    while (at > 0 && *pos - at < 4 && (text.data[at] & 0xc0U) == 0x80) {
        at--;
    }
    *pos = at;
    return assay_text_next(text, &at);
}

struct assay_edge assay_sighting_edge(struct assay_bytes text, size_t pos)
{
    struct assay_edge edge = {{0}, {0}};
    size_t back = pos;

    for (size_t i = 0; i < ASSAY_EDGE_CHARS; i++) {
        edge.before[i] = back > 0 ? step_back(text, &back) : 0;
        edge.after[i] = pos < text.len ? assay_text_next(text, &pos) : 0;
    }
    return edge;
}
