/* SPDX-License-Identifier: Apache-2.0 */
#include "html.h"

#include "ascii.h"
#include "open_elements.h"

struct reader {
    struct assay_html_tokenizer tokenizer;
    struct assay_open_elements open;
    struct assay_buffer data;  /* Of the token, decoded. */
    struct assay_buffer style; /* Of the tag, decoded. */
    struct assay_lines *lines;
    unsigned signs; /* They wait for the next word. */
    bool is_xml;
};

static const struct assay_open_element *innermost(const struct reader *reader)
{
    return &reader->open.list[reader->open.depth];
}

/* A tag's style without its white space. */
static struct assay_bytes style_of(struct reader *reader,
                                   const struct assay_html_token *token)
{
    struct assay_buffer *style = &reader->style;
    size_t len = 0;

    if (!assay_html_attribute(token, "style", style)) {
        return ASSAY_BYTES_NONE;
    }
    for (size_t pos = 0; pos < style->len; pos++) {
        if (!assay_ascii_is_space(style->data[pos])) {
            style->data[len++] = style->data[pos];
        }
    }
    style->len = len;
    return assay_buffer_bytes(style);
}

static bool declares(struct assay_bytes style, const char *beginning)
{
    for (size_t pos = 0; pos < style.len;
         pos = assay_ascii_until(style, pos, ";/") + 1) {
        if (assay_ascii_has(style, pos, beginning)) {
            return true;
        }
    }
    return false;
}

/* KaTeX writes a formula in MathML, and then once more as it is drawn. */
static bool repeats_formula(struct reader *reader,
                            const struct assay_html_token *token)
{
    return reader->open.depth > 0 && innermost(reader)->child_count == 2 &&
           assay_html_attribute(token, "class", &reader->style) &&
           assay_ascii_is(assay_buffer_bytes(&reader->style), "katex-html");
}

/* Also notes the sign that stands before the element. */
static unsigned marks_of(struct reader *reader,
                         const struct assay_html_token *token,
                         struct assay_bytes name)
{
    const unsigned height = assay_open_elements_count_child(&reader->open);
    const bool is_aid =
        assay_ascii_is(name, "rt") || repeats_formula(reader, token);
    const struct assay_bytes style = style_of(reader, token);
    unsigned marks = is_aid ? ASSAY_MARK_AID : 0;

    if (!innermost(reader)->is_hidden) {
        reader->signs |= height & ASSAY_MARK_SIGNS;
    }
    if (assay_ascii_is(name, "del") ||
        assay_ascii_find(style, 0, "line-through") < style.len) {
        marks |= ASSAY_MARK_STRUCK;
    }
    if (assay_ascii_is(name, "sup") || height == ASSAY_MARK_RAISED ||
        declares(style, "vertical-align:super")) {
        marks |= ASSAY_MARK_RAISED;
    } else if (assay_ascii_is(name, "sub") || height == ASSAY_MARK_LOWERED ||
               declares(style, "vertical-align:sub")) {
        marks |= ASSAY_MARK_LOWERED;
    }
    return marks;
}

static bool hides(struct reader *reader, const struct assay_html_token *token,
                  unsigned groups)
{
    if ((groups & ASSAY_EL_TEMPLATE) != 0) {
        return !assay_html_attribute(token, "shadowrootmode", NULL) &&
               !assay_html_attribute(token, "shadowmode", NULL);
    }
    return (groups & ASSAY_EL_UNSEEN) != 0 ||
           (assay_ascii_is(token->data, "dialog") &&
            !assay_html_attribute(token, "open", NULL)) ||
           assay_html_attribute(token, "hidden", NULL) ||
           declares(style_of(reader, token), "display:none");
}

static void break_at(struct reader *reader, const struct assay_tag *tag)
{
    if ((tag->groups & (ASSAY_EL_BLOCK | ASSAY_EL_TABLE_PART)) != 0) {
        assay_lines_end_paragraph(reader->lines);
    } else if (assay_ascii_is(tag->name, "br") ||
               assay_ascii_is(tag->name, "text")) {
        assay_lines_break(reader->lines);
    }
}

/* False where the text ends. */
static bool read_start_tag(struct reader *reader,
                           const struct assay_html_token *token,
                           const struct assay_tag *tag,
                           const struct assay_element *element)
{
    if ((tag->groups & ASSAY_EL_PAGE) != 0) {
        return !hides(reader, token, tag->groups);
    }
    if (!reader->is_xml && !assay_open_elements_prepare(&reader->open, tag)) {
        return true;
    }
    bool is_hidden =
        innermost(reader)->is_hidden || hides(reader, token, tag->groups);
    bool is_xml = reader->is_xml || innermost(reader)->is_foreign ||
                  (tag->groups & ASSAY_EL_FOREIGN) != 0;
    if (!is_hidden) {
        break_at(reader, tag);
    }
    if ((tag->groups & ASSAY_EL_VOID) != 0 ||
        (is_xml && token->is_self_closing)) {
        return true;
    }
    if (!reader->is_xml) {
        reader->tokenizer.state = element->content;
        reader->tokenizer.end_tag = element->name;
    }
    const struct assay_styler *styler = reader->lines->styler;
    const size_t depth = reader->open.depth;
    const bool goes_on =
        assay_open_elements_push(&reader->open, tag, is_hidden);

    if (styler != NULL && reader->open.depth > depth) {
        styler->open(styler->context, token, reader->open.depth);
    }
    return goes_on;
}

static struct assay_bytes decode(struct reader *reader,
                                 const struct assay_html_token *token)
{
    reader->data.len = 0;
    assay_html_decode(token->data, token->mode, &reader->data);
    return assay_buffer_bytes(&reader->data);
}

static bool read_token(struct reader *reader,
                       const struct assay_html_token *token)
{
    if (token->type == ASSAY_HTML_TEXT && !innermost(reader)->is_hidden) {
        const struct assay_styler *styler = reader->lines->styler;
        const struct assay_bytes characters = decode(reader, token);

        reader->lines->marks =
            assay_open_elements_marks(&reader->open) | reader->signs;
        if (styler != NULL) {
            reader->lines->marks |=
                styler->mark(styler->context, characters, reader->open.depth);
        }
        assay_lines_add(reader->lines, characters);
        reader->signs = reader->lines->marks & ASSAY_MARK_SIGNS;
        reader->lines->marks = 0;
    }
    if (token->type != ASSAY_HTML_START_TAG &&
        token->type != ASSAY_HTML_END_TAG) {
        return true;
    }
    const struct assay_element *element = assay_element_find(token->data);
    struct assay_tag tag = {decode(reader, token), element->groups, 0};
    if (token->type == ASSAY_HTML_START_TAG) {
        tag.marks =
            reader->lines->runs != NULL ? marks_of(reader, token, tag.name) : 0;
        return read_start_tag(reader, token, &tag, element);
    }
    if (!innermost(reader)->is_hidden &&
        assay_open_elements_has_seams(tag.name)) {
        reader->signs = ASSAY_MARK_SEAM;
    }
    if (!assay_open_elements_close(&reader->open, &tag)) {
        break_at(reader, &tag);
    }
    return true;
}

void assay_html_read(struct assay_bytes page, bool is_xml,
                     struct assay_lines *lines)
{
    struct reader reader = {
        .tokenizer = {.source = page}, .lines = lines, .is_xml = is_xml};
    struct assay_html_token token;

    if (lines->styler != NULL) {
        lines->styler->begin(lines->styler->context, page, is_xml);
    }
    do {
        reader.tokenizer.allows_cdata =
            is_xml || innermost(&reader)->is_foreign;
    } while (assay_html_next(&reader.tokenizer, &token) &&
             read_token(&reader, &token));
    assay_buffer_clear_for(&reader.open.names, &lines->text);
    assay_buffer_clear_for(&reader.data, &lines->text);
    assay_buffer_clear_for(&reader.style, &lines->text);
}
