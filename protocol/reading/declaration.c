/* SPDX-License-Identifier: Apache-2.0 */
#include "declaration.h"

#include "ascii.h"
#include "elements.h"

/* Browsers first look at so many bytes, in scripts and styles, too. */
#define PRESCAN_LEN 1024

/* The character set behind the first `word=` in a text. */
static const struct assay_charset *find_behind(struct assay_bytes text,
                                               const char *word)
{
    size_t pos = 0;

    do {
        pos = assay_ascii_find(text, pos, word) + strlen(word);
        pos = assay_ascii_skip_space(text, pos);
    } while (pos < text.len && text.data[pos] != '=');
    pos = assay_ascii_skip_space(text, pos + 1);
    int quote = assay_ascii_at(text, pos);
    if (quote != '"' && quote != '\'') {
        return assay_charset_find(assay_ascii_slice(
            text, pos, assay_ascii_until(text, pos, "; \t\n\f\r")));
    }
    size_t end = assay_ascii_until(text, pos + 1, quote == '"' ? "\"" : "'");
    return end < text.len
               ? assay_charset_find(assay_ascii_slice(text, pos + 1, end))
               : NULL;
}

static const struct assay_charset *read_meta(const struct assay_html_token *tag,
                                             struct assay_buffer *value)
{
    if (assay_html_attribute(tag, "charset", value)) {
        return assay_charset_find(assay_buffer_bytes(value));
    }
    if (assay_html_attribute(tag, "http-equiv", value) &&
        assay_ascii_is(assay_buffer_bytes(value), "content-type") &&
        assay_html_attribute(tag, "content", value)) {
        return find_behind(assay_buffer_bytes(value), "charset");
    }
    return NULL;
}

static const struct assay_charset *find_meta(struct assay_bytes page,
                                             bool is_prescan,
                                             struct assay_buffer *scratch)
{
    struct assay_html_tokenizer tokenizer = {.source = page};
    struct assay_html_token token;
    const struct assay_charset *charset = NULL;

    while (charset == NULL && assay_html_next(&tokenizer, &token)) {
        if (token.type != ASSAY_HTML_START_TAG) {
            continue;
        }
        const struct assay_element *element = assay_element_find(token.data);
        tokenizer.state = is_prescan ? ASSAY_HTML_DATA : element->content;
        tokenizer.end_tag = element->name;
        if (assay_ascii_is(token.data, "meta")) {
            charset = read_meta(&token, scratch);
        }
    }
    return charset;
}

const struct assay_charset *assay_declaration_find(struct assay_bytes page,
                                                   bool is_xml,
                                                   struct assay_buffer *scratch)
{
    int first = assay_ascii_at(page, 0);
    int second = assay_ascii_at(page, 1);

    /* Chromium saves a UTF-16 page in MHTML without a byte-order mark. */
    if ((first == '<' && second == 0) || (first == 0 && second == '<')) {
        return assay_charset_find(
            assay_bytes_of(first == 0 ? "utf-16be" : "utf-16le"));
    }
    const struct assay_charset *charset =
        is_xml
            ? NULL
            : find_meta(assay_ascii_slice(page, 0, PRESCAN_LEN), true, scratch);

    if (charset == NULL && !is_xml) {
        charset = find_meta(page, false, scratch);
    }
    if (charset == NULL && assay_ascii_has(page, 0, "<?xml")) {
        page.len = assay_ascii_until(page, 0, ">");
        charset = find_behind(page, "encoding");
    }
    if (charset == NULL) {
        return NULL;
    }
    /* The declaration was readable as ASCII, so the page is not UTF-16. */
    struct assay_bytes name = assay_bytes_of(assay_charset_name(charset));
    if (assay_ascii_has(name, 0, "utf-16")) {
        name = assay_bytes_of("utf-8");
    } else if (assay_ascii_is(name, "x-user-defined")) {
        name = assay_bytes_of("windows-1252");
    }
    return assay_charset_find(name);
}
