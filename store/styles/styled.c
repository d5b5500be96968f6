/* SPDX-License-Identifier: Apache-2.0 */
#include "styled.h"

#include "formula.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/document.h"
#include "protocol/reading/markup.h"
#include "protocol/reading/mime.h"
#include "protocol/reading/mime_encodings.h"
#include "protocol/reading/open_elements.h"
#include "system/array.h"

#define DEPTH_COUNT (ASSAY_OPEN_ELEMENTS_MAX + 2)

/* Each link is looked for among so many sheets of an MHTML file. */
#define FILES_MAX 256

/* An element within can undo these. */
#define INHERITED                                                              \
    (STORE_EFFECT_INVISIBLE | STORE_EFFECT_SIZELESS | STORE_EFFECT_COLOURLESS)
#define HIDING (STORE_EFFECT_GONE | INHERITED)

struct reading {
    struct assay_lines *lines;
    struct store_styles *styles;
    struct store_sheet sheet;
    struct assay_buffer files; /* Of struct assay_entity. */
    unsigned effects[DEPTH_COUNT];
    struct store_formula_part parts[DEPTH_COUNT];
};

static struct assay_bytes value_of(struct store_sheet *sheet,
                                   const struct assay_html_token *tag,
                                   const char *name)
{
    return assay_html_attribute(tag, name, &sheet->scratch)
               ? assay_buffer_bytes(&sheet->scratch)
               : ASSAY_BYTES_NONE;
}

static enum store_sheet_reach reach_of(struct store_sheet *sheet,
                                       const struct assay_html_token *tag)
{
    return store_sheet_reach_of(value_of(sheet, tag, "media"));
}

/* A browser saves each style sheet as a part of its own. It is read once. */
static void add_linked(struct store_sheet *sheet, struct assay_buffer *parts,
                       const struct assay_html_token *link)
{
    struct assay_entity *files = system_array_items(parts);
    const size_t count = parts->len / sizeof(*files);
    const enum store_sheet_reach reach = reach_of(sheet, link);
    const struct assay_bytes address = value_of(sheet, link, "href");
    struct assay_buffer css = {};

    for (size_t i = 0; address.len > 0 && i < count && i < FILES_MAX; i++) {
        if (assay_bytes_equal(
                address,
                assay_header_field(files[i].header, "content-location"))) {
            assay_mime_decode_body(
                assay_header_field(files[i].header,
                                   "content-transfer-encoding"),
                files[i].body, &css);
            files[i] = (struct assay_entity){};
        }
    }
    store_sheet_add(sheet, assay_buffer_bytes(&css), reach);
    assay_buffer_clear_for(&css, &sheet->rules);
}

/* A sheet also styles what stands before it. One in a template styles only
 * that. */
void store_styles_collect(struct assay_bytes page, bool is_xml,
                          struct assay_buffer *parts, struct store_sheet *sheet)
{
    struct assay_html_tokenizer tokenizer = {.source = page,
                                             .allows_cdata = is_xml};
    struct assay_html_token token;
    enum store_sheet_reach reach = STORE_SHEET_NEVER;
    size_t template_count = 0;
    struct assay_html_token roots[] = {{.data = assay_bytes_of("html")},
                                       {.data = assay_bytes_of("body")}};

    while (assay_html_next(&tokenizer, &token)) {
        const struct assay_element *element = nullptr;

        if (token.type == ASSAY_HTML_TEXT && reach != STORE_SHEET_NEVER) {
            store_sheet_add(sheet, token.data, reach);
        } else if (token.type == ASSAY_HTML_END_TAG) {
            reach = STORE_SHEET_NEVER;
            template_count -=
                template_count > 0 && assay_ascii_is(token.data, "template");
        } else if (token.type == ASSAY_HTML_START_TAG) {
            element = assay_element_find(token.data);
            tokenizer.state = is_xml ? ASSAY_HTML_DATA : element->content;
            tokenizer.end_tag = element->name;
            template_count += (element->groups & ASSAY_EL_TEMPLATE) != 0;
        }
        if (element == nullptr || template_count > 0) {
            continue;
        }
        if (assay_ascii_is(token.data, "style")) {
            reach = reach_of(sheet, &token);
        } else if (assay_ascii_is(token.data, "link") &&
                   assay_ascii_is(value_of(sheet, &token, "rel"),
                                  "stylesheet")) {
            add_linked(sheet, parts, &token);
        } else if ((element->groups & ASSAY_EL_PAGE) != 0) {
            roots[assay_ascii_is(token.data, "body")] = token;
        }
    }
    for (size_t i = 0; i < 2; i++) {
        (void)store_path_enter(&sheet->path, i, &roots[i], &sheet->scratch);
    }
}

static void begin_page(void *context, struct assay_bytes page, bool is_xml)
{
    struct reading *reading = context;

    reading->sheet.rules.len = 0;
    store_styles_collect(page, is_xml, &reading->files, &reading->sheet);
}

static void open_element(void *context, const struct assay_html_token *tag,
                         size_t depth)
{
    struct reading *reading = context;
    struct store_effects own = store_sheet_apply(&reading->sheet, tag, depth);

    own.present |=
        assay_ascii_is(tag->data, "mphantom") ? STORE_EFFECT_GONE : 0;
    reading->effects[depth] =
        (reading->effects[depth - 1] & ~(own.decided & INHERITED)) |
        own.present;
    store_formula_open(&reading->parts[depth], tag,
                       value_of(&reading->sheet, tag, "class"),
                       reading->lines->text.len);
}

/* Cents or a footnote's number, right behind a digit. A whole line of small
 * words may stand at the top of its box, too. */
static bool is_short_number(struct assay_bytes text,
                            struct assay_bytes characters)
{
    return text.len > 0 && assay_markup_is_digit(text.data[text.len - 1]) &&
           characters.len <= 3;
}

static unsigned mark(void *context, struct assay_bytes characters, size_t depth)
{
    struct reading *reading = context;
    const struct assay_bytes text = assay_buffer_bytes(&reading->lines->text);
    const struct assay_bytes words = assay_ascii_trim(characters);
    const unsigned effects = words.len > 0 ? reading->effects[depth] : 0;
    const unsigned raising =
        STORE_EFFECT_RAISED |
        (is_short_number(text, characters) ? STORE_EFFECT_AT_TOP : 0);
    const unsigned marks =
        ((effects & HIDING) != 0 ? ASSAY_MARK_AID : 0) |
        ((effects & STORE_EFFECT_STRUCK) != 0 ? ASSAY_MARK_STRUCK : 0) |
        ((effects & raising) != 0 ? ASSAY_MARK_RAISED : 0) |
        ((effects & STORE_EFFECT_LOWERED) != 0 ? ASSAY_MARK_LOWERED : 0);

    const bool is_raised =
        ((marks | reading->lines->marks) & ASSAY_MARK_RAISED) != 0;

    if (words.len > 0 && (reading->lines->marks & ASSAY_MARK_AID) == 0 &&
        (store_formula_misleads(&reading->parts[depth], text, &words) ||
         (is_raised && store_formula_is_power(text, &words)))) {
        const size_t begin =
            text.len + (text.len > 0 && (reading->lines->gap != 0 ||
                                         words.data != characters.data));
        const struct assay_text_span span = {begin, begin + words.len};

        SYSTEM_ARRAY_ADD(&reading->styles->formulas, span);
    }
    reading->styles->adds_marks |= (marks & ~reading->lines->marks) != 0;
    return marks;
}

enum assay_err store_styles_read(struct assay_bytes media_type,
                                 struct assay_bytes bytes,
                                 struct assay_lines *lines,
                                 struct store_styles *styles)
{
    struct reading reading = {.lines = lines, .styles = styles};
    const struct assay_styler styler = {&reading, begin_page, open_element,
                                        mark};

    if (assay_format_of(media_type) == ASSAY_FORMAT_MIME) {
        assay_mime_list(bytes, "text/css", &reading.files);
    }
    lines->styler = &styler;
    const enum assay_err err = assay_reading_add(media_type, bytes, lines);

    lines->styler = nullptr;
    lines->text.has_failed |=
        reading.sheet.rules.has_failed || styles->formulas.has_failed;
    assay_buffer_clear_for(&reading.files, &lines->text);
    store_sheet_clear(&reading.sheet);
    return err == ASSAY_OK ? assay_buffer_err(&lines->text) : err;
}
