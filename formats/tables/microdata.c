/* SPDX-License-Identifier: Apache-2.0 */
#include "microdata.h"

#include "protocol/limits.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/elements.h"
#include "protocol/reading/markup.h"
#include "protocol/reading/open_elements.h"
#include "protocol/utf8.h"
#include "store/styles/styled.h"

#define HEIGHTS ((unsigned)ASSAY_MARK_RAISED | ASSAY_MARK_LOWERED)

/* An open element that is an item or a property, or marks its text. */
struct element {
    char tag[FMT_LENIENT_JSON_NAME_MAX];
    size_t inner_count; /* Open elements inside it with the same tag. */
    struct assay_html_token start;
    json_t *item; /* NULL: its value is its text. */
    size_t text_begin;
    unsigned marks; /* With those of the elements around it. */
    bool only_marks;
};

struct reader {
    struct fmt_markup *markup;
    struct element open[FMT_LENIENT_JSON_DEPTH_MAX];
    size_t depth;
    struct assay_buffer text; /* Of the page so far. */
    struct assay_buffer value;
    struct store_sheet sheet;
    struct assay_open_elements all; /* For the sheet's rules with ancestors. */
    bool drops_struck;
    bool has_struck;
    bool has_failed;
};

static json_t *string_of(struct assay_bytes text)
{
    return json_stringn_nocheck((const char *)text.data, text.len);
}

/* Takes the value, and gives it to the innermost item under each of the names.
 */
static void add_property(struct reader *reader,
                         const struct assay_html_token *tag, json_t *value)
{
    char key[FMT_LENIENT_JSON_NAME_MAX];
    json_t *item = NULL;

    for (size_t i = reader->depth; item == NULL && i > 0; i--) {
        item = reader->open[i - 1].item;
    }
    const bool has_names =
        item != NULL && assay_html_attribute(tag, "itemprop", &reader->value);
    const struct assay_bytes names = assay_buffer_bytes(&reader->value);
    for (size_t pos = 0; has_names && pos < names.len;) {
        const size_t end = assay_ascii_until(names, pos, " \t\r\n");

        fmt_lenient_json_name(assay_ascii_slice(names, pos, end), key);
        if (json_object_get(item, key) == NULL) {
            reader->has_failed |=
                json_object_set_new_nocheck(item, key, json_array()) != 0;
        }
        json_t *values = json_object_get(item, key);
        reader->has_failed |=
            json_is_array(values) && json_array_append(values, value) != 0;
        pos = end + 1;
    }
    json_decref(value);
}

static void close_element(struct reader *reader)
{
    const struct element *element = &reader->open[--reader->depth];
    const struct fmt_lenient_json_review review = {
        element->item, element->start.data.data, false};

    if (element->only_marks) {
        return;
    }
    if (element->item == NULL) {
        const struct assay_bytes text =
            assay_ascii_slice(assay_buffer_bytes(&reader->text),
                              element->text_begin, reader->text.len);

        add_property(reader, &element->start,
                     string_of(assay_utf8_prefix(text, ASSAY_RECORD_MAX)));
    } else if (fmt_lenient_json_is_review(element->item)) {
        fmt_markup_add(reader->markup, &review);
        json_decref(element->item);
    } else {
        add_property(reader, &element->start, element->item);
    }
}

static struct element *find_open(struct reader *reader, const char *tag)
{
    for (size_t i = reader->depth; i > 0; i--) {
        if (strcmp(reader->open[i - 1].tag, tag) == 0) {
            return &reader->open[i - 1];
        }
    }
    return NULL;
}

static void close_up_to(struct reader *reader, const struct element *element)
{
    while (&reader->open[reader->depth] > element) {
        close_element(reader);
    }
}

static bool add_attribute_value(struct reader *reader,
                                const struct assay_html_token *tag)
{
    static const char *const names[] = {"content", "datetime", "href", "src",
                                        "value"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (assay_html_attribute(tag, names[i], &reader->value)) {
            add_property(reader, tag,
                         string_of(assay_buffer_bytes(&reader->value)));
            return true;
        }
    }
    return false;
}

static json_t *new_item(struct reader *reader,
                        const struct assay_html_token *tag)
{
    json_t *item = json_object();

    reader->value.len = 0;
    (void)assay_html_attribute(tag, "itemtype", &reader->value);
    reader->has_failed |=
        json_object_set_new(item, "@type",
                            string_of(assay_buffer_bytes(&reader->value))) != 0;
    return item;
}

static unsigned open_marks(const struct reader *reader)
{
    return reader->depth > 0 ? reader->open[reader->depth - 1].marks : 0;
}

/* Of raised and lowered, the inner one counts. Hidden words stay, since sites
 * hide this markup on purpose, or a part of it until "read more" is pressed. */
static unsigned marks_inside(struct reader *reader,
                             const struct assay_html_token *tag,
                             unsigned groups)
{
    const struct assay_tag opened = {tag->data, groups, 0};
    const bool opens = (groups & ASSAY_EL_PAGE) == 0 &&
                       assay_open_elements_prepare(&reader->all, &opened);
    const unsigned effects =
        store_sheet_apply(&reader->sheet, tag, reader->all.depth + 1).present;
    const unsigned height =
        (groups & (ASSAY_EL_BLOCK | ASSAY_EL_TABLE_PART)) == 0 ? effects : 0;
    unsigned marks = open_marks(reader);

    if (opens) {
        (void)assay_open_elements_push(&reader->all, &opened, false);
    }
    if (assay_ascii_is(tag->data, "del") || assay_ascii_is(tag->data, "s") ||
        assay_ascii_is(tag->data, "strike") ||
        (effects & STORE_EFFECT_STRUCK) != 0) {
        marks |= ASSAY_MARK_STRUCK;
    }
    if (assay_ascii_is(tag->data, "sup") ||
        (height & STORE_EFFECT_RAISED) != 0) {
        return (marks & ~HEIGHTS) | ASSAY_MARK_RAISED;
    }
    return assay_ascii_is(tag->data, "sub") ||
                   (height & STORE_EFFECT_LOWERED) != 0
               ? (marks & ~HEIGHTS) | ASSAY_MARK_LOWERED
               : marks;
}

static void read_start(struct reader *reader,
                       const struct assay_html_token *tag)
{
    const unsigned groups = assay_element_find(tag->data)->groups;
    const bool is_item = assay_html_attribute(tag, "itemscope", NULL);
    struct element element = {.start = *tag, .text_begin = reader->text.len};
    const struct element *paragraph = find_open(reader, "p");

    if ((groups & ASSAY_EL_BLOCK) != 0 && paragraph != NULL) {
        close_up_to(reader, paragraph);
    }
    const bool is_text = !is_item &&
                         assay_html_attribute(tag, "itemprop", NULL) &&
                         !add_attribute_value(reader, tag);
    if ((groups & ASSAY_EL_VOID) != 0) {
        return;
    }
    fmt_lenient_json_name(tag->data, element.tag);
    struct element *same = find_open(reader, element.tag);
    element.marks = marks_inside(reader, tag, groups);
    element.only_marks = !is_item && !is_text;
    if ((!element.only_marks || element.marks != open_marks(reader)) &&
        reader->depth < FMT_LENIENT_JSON_DEPTH_MAX) {
        element.item = is_item ? new_item(reader, tag) : NULL;
        reader->open[reader->depth++] = element;
    } else if (same != NULL) {
        same->inner_count++;
    }
}

static void read_end(struct reader *reader, const struct assay_html_token *tag)
{
    char name[FMT_LENIENT_JSON_NAME_MAX];

    (void)assay_open_elements_close(
        &reader->all, &(struct assay_tag){
                          tag->data, assay_element_find(tag->data)->groups, 0});
    fmt_lenient_json_name(tag->data, name);
    struct element *element = find_open(reader, name);
    if (strcmp(name, "html") == 0) {
        close_up_to(reader, reader->open);
    } else if (element != NULL && element->inner_count > 0) {
        element->inner_count--;
    } else if (element != NULL) {
        close_up_to(reader, element);
    }
}

/* Adds text as a browser shows it: with its white space collapsed, and its
 * digits at their height. */
static void add_text(struct reader *reader, struct assay_bytes piece)
{
    const unsigned marks = open_marks(reader);
    const bool is_struck = (marks & ASSAY_MARK_STRUCK) != 0;
    struct assay_buffer *text = &reader->text;

    reader->value.len = 0;
    assay_html_decode(piece, ASSAY_HTML_DATA, &reader->value);
    piece = assay_buffer_bytes(&reader->value);
    reader->has_struck |= is_struck;
    for (size_t pos = 0; pos < piece.len; pos++) {
        const size_t end = assay_ascii_until(piece, pos, " \t\n\f\r");

        if (!is_struck || !reader->drops_struck) {
            assay_markup_write_run(
                piece, (struct assay_run){pos, end, marks & HEIGHTS}, end,
                text);
        }
        if (end < piece.len && text->len > 0 &&
            text->data[text->len - 1] != ' ') {
            assay_buffer_add_byte(text, ' ');
        }
        pos = end;
    }
}

/* A raised or lowered element that is never closed ends with its block. */
static void end_heights(struct reader *reader)
{
    while ((open_marks(reader) & HEIGHTS) != 0 &&
           reader->open[reader->depth - 1].only_marks) {
        close_element(reader);
    }
}

static void read_token(struct reader *reader,
                       const struct assay_html_token *token)
{
    if (token->type == ASSAY_HTML_TEXT && token->mode == ASSAY_HTML_DATA) {
        add_text(reader, token->data);
    }
    if (token->type != ASSAY_HTML_START_TAG &&
        token->type != ASSAY_HTML_END_TAG) {
        return;
    }
    const bool is_block =
        (assay_element_find(token->data)->groups & ASSAY_EL_BLOCK) != 0;

    if (is_block) {
        end_heights(reader);
    }
    if (is_block || assay_ascii_is(token->data, "br")) {
        add_text(reader, assay_bytes_of(" "));
    }
    (token->type == ASSAY_HTML_START_TAG ? read_start : read_end)(reader,
                                                                  token);
}

static void note_unstruck(struct fmt_row *row, const struct fmt_row *without)
{
    for (size_t i = 0; i < FMT_FIELD_COUNT; i++) {
        if (strcmp(row->cells[i], without->cells[i]) != 0) {
            row->unstruck = without->cells;
        }
    }
    row->corrections = without->corrections;
    row->error_notes = without->error_notes;
}

/* False if the page ends inside a review. */
static bool read_page(struct reader *reader, struct assay_bytes page)
{
    struct fmt_table *table = reader->markup->table;
    struct assay_html_tokenizer tokenizer = {.source = page};
    struct assay_html_token token;

    while (table->err == ASSAY_OK && fmt_microdata_token(&tokenizer, &token)) {
        read_token(reader, &token);
    }
    const size_t whole_count = table->row_count;
    close_up_to(reader, reader->open);
    if (reader->has_failed || reader->text.has_failed ||
        reader->value.has_failed || reader->all.names.has_failed ||
        reader->sheet.rules.has_failed) {
        fmt_table_fail(table, ASSAY_E_NOMEM);
    }
    assay_buffer_clear(&reader->text);
    assay_buffer_clear(&reader->value);
    assay_buffer_clear(&reader->all.names);
    reader->all = (struct assay_open_elements){};
    return table->row_count == whole_count;
}

bool fmt_microdata_token(struct assay_html_tokenizer *tokenizer,
                         struct assay_html_token *token_out)
{
    if (!assay_html_next(tokenizer, token_out)) {
        return false;
    }
    if (token_out->type == ASSAY_HTML_START_TAG) {
        const struct assay_element *element =
            assay_element_find(token_out->data);

        tokenizer->state = element->content;
        tokenizer->end_tag = element->name;
    }
    return true;
}

bool fmt_microdata_read(struct fmt_markup *markup, struct assay_bytes page)
{
    struct fmt_table *table = markup->table;
    struct reader reader = {.markup = markup};
    const size_t first = table->row_count;

    if (!assay_ascii_contains(page, "itemscope")) {
        return true;
    }
    store_styles_collect(page, false, &(struct assay_buffer){}, &reader.sheet);
    const bool is_whole = read_page(&reader, page);
    const size_t count = table->row_count - first;

    /* The same reviews are read once more, without the struck-out words. */
    if (reader.has_struck && count > 0) {
        reader.drops_struck = true;
        (void)read_page(&reader, page);
        for (size_t i = first; table->err == ASSAY_OK && i < first + count;
             i++) {
            note_unstruck(&table->rows[i], &table->rows[i + count]);
        }
        fmt_table_drop(table, table->row_count - first - count);
    }
    store_sheet_clear(&reader.sheet);
    return is_whole;
}
