/* SPDX-License-Identifier: Apache-2.0 */
#include "microdata.h"

#include "protocol/limits.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/elements.h"
#include "protocol/utf8.h"

/* An open element that is an item, a property, or both. */
struct element {
    char tag[FMT_LENIENT_JSON_NAME_MAX];
    size_t inner_count; /* Open elements inside it with the same tag. */
    struct assay_html_token start;
    json_t *item; /* NULL: its value is its text. */
    size_t text_begin;
};

struct reader {
    struct fmt_markup *markup;
    struct element open[FMT_LENIENT_JSON_DEPTH_MAX];
    size_t depth;
    struct assay_buffer text; /* Of the page so far. */
    struct assay_buffer value;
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
    if ((is_item || is_text) && reader->depth < FMT_LENIENT_JSON_DEPTH_MAX) {
        element.item = is_item ? new_item(reader, tag) : NULL;
        reader->open[reader->depth++] = element;
    } else if (same != NULL) {
        same->inner_count++;
    }
}

static void read_end(struct reader *reader, const struct assay_html_token *tag)
{
    char name[FMT_LENIENT_JSON_NAME_MAX];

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

/* Adds text with its white space collapsed, as a browser shows it. */
static void add_text(struct reader *reader, struct assay_bytes piece)
{
    struct assay_buffer *text = &reader->text;

    reader->value.len = 0;
    assay_html_decode(piece, ASSAY_HTML_DATA, &reader->value);
    for (size_t i = 0; i < reader->value.len; i++) {
        if (!assay_ascii_is_space(reader->value.data[i])) {
            assay_buffer_add_byte(text, reader->value.data[i]);
        } else if (text->len > 0 && text->data[text->len - 1] != ' ') {
            assay_buffer_add_byte(text, ' ');
        }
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
    if ((assay_element_find(token->data)->groups & ASSAY_EL_BLOCK) != 0 ||
        assay_ascii_is(token->data, "br")) {
        add_text(reader, assay_bytes_of(" "));
    }
    (token->type == ASSAY_HTML_START_TAG ? read_start : read_end)(reader,
                                                                  token);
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
    struct assay_html_tokenizer tokenizer = {.source = page};
    struct reader reader = {.markup = markup};
    struct assay_html_token token;

    while (markup->table->err == ASSAY_OK &&
           fmt_microdata_token(&tokenizer, &token)) {
        read_token(&reader, &token);
    }
    const size_t whole_count = markup->table->row_count;
    close_up_to(&reader, reader.open);
    if (reader.has_failed || reader.text.has_failed ||
        reader.value.has_failed) {
        fmt_table_fail(markup->table, ASSAY_E_NOMEM);
    }
    assay_buffer_clear(&reader.text);
    assay_buffer_clear(&reader.value);
    return markup->table->row_count == whole_count;
}
