/* SPDX-License-Identifier: Apache-2.0 */
#include "values.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/html.h"
#include "protocol/reading/markup.h"
#include "protocol/reading/tokenizer.h"
#include "protocol/rules/quote.h"
#include "store/url/compare.h"
#include "store/url/split.h"

#include <stdlib.h>

#define DIGITS_MAX 8

const char *fmt_value_json(struct fmt_collector *collector,
                           const struct fmt_tree *node, const char *path)
{
    struct assay_buffer text = {0};

    if (collector->err == ASSAY_OK) {
        fmt_tree_decode(fmt_tree_get(node, path), &text);
    }
    return fmt_collector_take(collector, &text);
}

size_t fmt_value_count(const struct fmt_tree *node, const char *path)
{
    node = fmt_tree_get(node, path);
    return node != NULL ? fmt_value_number(node->content) : 0;
}

size_t fmt_value_length(const struct fmt_tree *node, const char *path)
{
    size_t count = 0;

    node = fmt_tree_get(node, path);
    for (const struct fmt_tree *at = NULL;
         (at = fmt_tree_next(node, at)) != NULL;) {
        count++;
    }
    return count;
}

size_t fmt_value_number(struct assay_bytes text)
{
    uint64_t number = 0;
    size_t len = 0;

    while (len <= DIGITS_MAX &&
           fmt_chars_is_one_of(assay_ascii_at(text, len), "0123456789")) {
        len++;
    }
    return fmt_chars_number((struct assay_bytes){text.data, len}, DIGITS_MAX,
                            &number)
               ? (size_t)number
               : 0;
}

const char *fmt_value_attribute(struct fmt_collector *collector,
                                const struct fmt_tree *node, const char *name)
{
    /* Many posts can ask for one parent's tag, so its length is counted. */
    if (node == NULL || !fmt_collector_spend(collector, node->name.len)) {
        return "";
    }
    return fmt_value_unescaped(collector, fmt_tree_attribute(node, name));
}

const char *fmt_value_text(struct fmt_collector *collector,
                           const struct fmt_tree *node)
{
    struct assay_lines lines = {0};

    if (node != NULL && collector->err == ASSAY_OK) {
        assay_html_read(node->content, false, &lines);
    }
    return fmt_collector_take(collector, &lines.text);
}

const char *fmt_value_unescaped(struct fmt_collector *collector,
                                struct assay_bytes text)
{
    struct assay_buffer decoded = {0};

    assay_html_decode(text, ASSAY_HTML_VALUE, &decoded);
    return fmt_collector_take(collector, &decoded);
}

const char *fmt_value_after(struct fmt_collector *collector, const char *text,
                            const char *mark)
{
    const char *at = strstr(text, mark);
    struct assay_bytes rest =
        assay_bytes_of(at != NULL ? at + strlen(mark) : "");

    return fmt_collector_copy(collector, store_url_cut(&rest, "/?&#"));
}

const char *fmt_value_origin(struct fmt_collector *collector, const char *usual)
{
    if (collector->err != ASSAY_OK) {
        return usual;
    }
    const struct assay_bytes whole = assay_bytes_of(collector->url);
    const struct store_url url = store_url_split(whole);
    struct assay_bytes archived = ASSAY_BYTES_NONE;
    const struct assay_bytes site = store_url_original(whole, &archived).host;

    if (!fmt_collector_spend(collector, whole.len) || url.scheme.len == 0) {
        return usual;
    }
    /* In the Wayback Machine, a site's paths begin behind its own host. */
    if (archived.len > 0 && site.len > 0) {
        /* NOLINTNEXTLINE(clang-analyzer-core.NullPointerArithm): a part. */
        const size_t start = (size_t)(site.data - whole.data);

        return fmt_collector_copy(
            collector, assay_ascii_slice(whole, 0, start + site.len));
    }
    return fmt_collector_format(collector, "%.*s%.*s", (int)url.scheme.len,
                                url.scheme.data, (int)url.host.len,
                                url.host.data);
}

bool fmt_value_is_from(const struct fmt_collector *collector,
                       const char *domain)
{
    const struct assay_bytes host = collector->served_by;
    const size_t len = strlen(domain);

    return host.len >= len && assay_ascii_has(host, host.len - len, domain) &&
           (host.len == len || host.data[host.len - len - 1] == '.');
}

bool fmt_value_is_elsewhere(const struct fmt_collector *collector,
                            const char *url)
{
    return collector->served_by.len > 0 &&
           !assay_ascii_is(store_url_host(assay_bytes_of(url)),
                           (const char *)collector->served_by.data);
}

bool fmt_value_asks_translation(struct fmt_collector *collector)
{
    const char *url = collector->url;

    return fmt_collector_spend(collector, strlen(url)) &&
           (strstr(url, "?tl=") != NULL || strstr(url, "&tl=") != NULL);
}

bool fmt_value_loses_link(struct fmt_collector *collector, const char *text,
                          const char *url)
{
    struct assay_bytes rest = assay_bytes_of(url);

    if (!store_url_skip(&rest, "https://") &&
        !store_url_skip(&rest, "http://")) {
        return false;
    }
    (void)store_url_skip(&rest, "www.");
    rest.len -= rest.len > 0 && rest.data[rest.len - 1] == '/';
    return fmt_collector_spend(collector, strlen(text)) &&
           assay_quote_find(assay_bytes_of(text),
                            &(struct assay_place){.exact = rest}, false)
                   .count == 0;
}

void fmt_words_plain(struct assay_lines *lines, const char *text)
{
    assay_lines_end_paragraph(lines);
    for (struct assay_bytes rest = assay_bytes_of(text); rest.len > 0;) {
        assay_lines_add(lines, assay_ascii_line(&rest));
        assay_lines_break(lines);
    }
}

/* Whether the byte at pos is white space or one of some signs, or is missing.
 */
static bool is_edge(struct assay_bytes text, size_t pos, const char *signs)
{
    return pos >= text.len || assay_ascii_is_space(text.data[pos]) ||
           (text.data[pos] != 0 && strchr(signs, text.data[pos]) != NULL);
}

/* Where the mark is that closes one at pos; else text.len. A tilde also means
 * "about" or "to", and begins the name of a contact, so marks count only around
 * whole words. */
static size_t find_closing(struct assay_bytes text, size_t pos,
                           const char *mark)
{
    const size_t begin = pos + strlen(mark);
    const size_t end = assay_ascii_until(text, begin, "~\n\f");

    if (end <= begin || !assay_ascii_has(text, pos, mark) ||
        !assay_ascii_has(text, end, mark) || is_edge(text, begin, "") ||
        is_edge(text, end - 1, "(") ||
        (pos > 0 && !is_edge(text, pos - 1, "(*_\"")) ||
        !is_edge(text, end + strlen(mark), ".,:;?!)*_\"")) {
        return text.len;
    }
    return end;
}

void fmt_words_strike(struct assay_lines *lines, const char *mark)
{
    const struct assay_bytes text = assay_buffer_bytes(&lines->text);
    struct assay_buffer out = {0};
    size_t done = 0;

    /* Nothing is struck out in code. */
    if (assay_ascii_until(text, 0, "`") < text.len) {
        return;
    }
    for (size_t pos = assay_ascii_until(text, 0, "~"); pos < text.len;
         pos = assay_ascii_until(text, pos + 1, "~")) {
        const struct assay_run run = {pos + strlen(mark),
                                      find_closing(text, pos, mark),
                                      ASSAY_MARK_STRUCK};

        if (run.end < text.len) {
            assay_buffer_add(&out, assay_ascii_slice(text, done, run.begin));
            assay_markup_write_run(text, run, run.end, &out);
            done = pos = run.end;
        }
    }
    if (done > 0) {
        assay_buffer_add(&out, assay_ascii_slice(text, done, text.len));
        lines->text.len = 0;
        assay_buffer_add(&lines->text, assay_buffer_bytes(&out));
    }
    assay_buffer_clear_for(&out, &lines->text);
}

static void add_html(struct assay_lines *lines, struct assay_bytes html)
{
    struct assay_buffer runs = {0};
    struct assay_lines read = {.marks_paragraphs = lines->marks_paragraphs,
                               .runs = &runs};

    assay_lines_end_paragraph(lines);
    assay_html_read(html, false, &read);
    assay_markup_move(&read, lines);
}

static void add_between(struct assay_buffer *html, const uint8_t *begin,
                        const uint8_t *end)
{
    assay_buffer_add(html, (struct assay_bytes){begin, (size_t)(end - begin)});
}

/* Hacker News' link to reply, and the size of a picture in Discourse. */
static bool is_furniture(const struct fmt_tree *node)
{
    return fmt_tree_is(node, ".reply") || fmt_tree_is(node, "href=reply?id=") ||
           fmt_tree_is(node, ".meta");
}

static bool is_emoji(const struct fmt_tree *node)
{
    return fmt_tree_is(node, "img") && (fmt_tree_is(node, "class=emoji") ||
                                        fmt_tree_is(node, "class=emote"));
}

static bool is_attachment(const struct fmt_tree *node)
{
    return (fmt_tree_is(node, "img") && !is_emoji(node)) ||
           fmt_tree_is(node, "video") || fmt_tree_is(node, "audio") ||
           fmt_tree_is(node, "iframe") || fmt_tree_is(node, ".attachment") ||
           fmt_tree_is(node, "data-video-src=");
}

/* Not a name, a tag or a picture, whose link is the service's own. */
static bool is_lost_link(struct fmt_collector *collector,
                         const struct fmt_tree *node)
{
    if (!fmt_tree_is(node, "a") || fmt_tree_find(node, "img") != NULL ||
        fmt_tree_find(node, "a") != NULL) {
        return false;
    }
    const char *text = fmt_value_text(collector, node);

    return strchr("@#", text[0]) == NULL &&
           fmt_value_loses_link(collector, text,
                                fmt_value_attribute(collector, node, "href"));
}

/* A picture without a name leaves the character that stands for an object. */
static void add_emoji(struct assay_buffer *html, const struct fmt_tree *picture)
{
    struct assay_bytes name = fmt_tree_attribute(picture, "alt");

    if (name.len == 0) {
        name = fmt_tree_attribute(picture, "title");
    }
    if (name.len == 0) {
        name = assay_bytes_of("\ufffc");
    }
    for (size_t i = 0; i < name.len; i++) {
        if (name.data[i] == '<') {
            assay_buffer_add(html, assay_bytes_of("&lt;"));
        } else {
            assay_buffer_add_byte(html, name.data[i]);
        }
    }
}

/* Only the outermost ones, so that no text is read twice. */
static void add_italics(struct fmt_collector *collector,
                        const struct fmt_tree *element)
{
    for (const struct fmt_tree *at = element + 1; at < element + element->size;
         at++) {
        if (fmt_tree_is(at, "i") || fmt_tree_is(at, "em")) {
            add_html(&collector->italics, at->content);
            at += at->size - 1;
        }
    }
}

static void add_element(struct fmt_collector *collector,
                        const struct fmt_tree *element)
{
    const uint8_t *done = element->content.data;
    struct assay_buffer own = {0};

    for (const struct fmt_tree *at = element + 1;
         at < element + element->size;) {
        const bool is_quote =
            fmt_tree_is(at, "blockquote") || fmt_tree_is(at, "aside");

        if (!is_quote && !is_furniture(at) && !is_emoji(at)) {
            collector->attachment_count +=
                is_attachment(at) || is_lost_link(collector, at);
            at++;
            continue;
        }
        add_between(&own, done, at->content.data);
        if (is_quote) {
            add_html(&collector->quoted, at->content);
        } else if (is_emoji(at)) {
            add_emoji(&own, at);
        }
        done = at->content.data + at->content.len;
        at += at->size;
    }
    add_between(&own, done, element->content.data + element->content.len);
    add_html(&collector->own, assay_buffer_bytes(&own));
    assay_buffer_clear_for(&own, &collector->own.text);
    add_italics(collector, element);
}

void fmt_words_element(struct fmt_collector *collector,
                       const struct fmt_tree *element)
{
    if (element != NULL && !element->is_cut) {
        add_element(collector, element);
    }
}

void fmt_words_html(struct fmt_collector *collector, const char *html)
{
    struct fmt_tree *root = NULL;

    fmt_collector_fail(collector,
                       fmt_tree_of_html(assay_bytes_of(html), &root));
    if (collector->err == ASSAY_OK) {
        add_element(collector, root);
    }
    free(root);
}

void fmt_words_card(struct fmt_collector *collector,
                    const struct fmt_tree *card, const char *url_key)
{
    fmt_words_plain(&collector->quoted,
                    fmt_value_json(collector, card, "title"));
    fmt_words_plain(&collector->quoted,
                    fmt_value_json(collector, card, url_key));
}
