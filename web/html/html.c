/* SPDX-License-Identifier: Apache-2.0 */
#include "html.h"

#include "plural.h"
#include "protocol/check.h"
#include "value.h"

#define KEY_SIZE 64

static const char *const placeholders[WEB_VALUE_MESSAGE + 1] = {
    [WEB_VALUE_TEXT] = "text",    [WEB_VALUE_NAME] = "name",
    [WEB_VALUE_COUNT] = "count",  [WEB_VALUE_DATE] = "date",
    [WEB_VALUE_MESSAGE] = "word",
};

static void write_text(struct web_html *html, struct assay_bytes text)
{
    struct web_value value = web_text(text);
    web_value_write(html, &value);
}

static const struct web_value *value_named(const struct web_value *values,
                                           struct assay_bytes name)
{
    for (; values != NULL && values->type != WEB_VALUE_END; values++) {
        const char *own = placeholders[values->type];
        if (own != NULL && assay_bytes_equal(name, assay_bytes_of(own))) {
            return values;
        }
    }
    return NULL;
}

/* Falls back from "key.variant" to "key", and from there to the key itself. */
static struct assay_bytes pattern_of(const struct web_html *html,
                                     const struct web_value *message)
{
    const struct web_value *count =
        value_named(message->values, assay_bytes_of("count"));
    const char *variant = message->variant;
    char category[WEB_PLURAL_SIZE];
    if (count != NULL) {
        web_plural_category(html->language.tag, count->number, category);
        variant = category;
    }
    struct assay_bytes pattern = ASSAY_BYTES_NONE;
    const struct assay_bytes stem = message->bytes;
    const struct assay_bytes ending = assay_bytes_of(variant);
    if (variant != NULL && stem.len + ending.len < KEY_SIZE) {
        uint8_t key[KEY_SIZE];
        memcpy(key, stem.data, stem.len);
        key[stem.len] = '.';
        memcpy(key + stem.len + 1, ending.data, ending.len);
        pattern = web_message_find(
            &html->language,
            (struct assay_bytes){key, stem.len + 1 + ending.len});
    }
    if (pattern.data == NULL) {
        pattern = web_message_find(&html->language, message->bytes);
    }
    return pattern.data != NULL ? pattern : message->bytes;
}

static void write_value(struct web_html *html, const struct web_value *value)
{
    if (value->type != WEB_VALUE_MESSAGE) {
        web_value_write(html, value);
        return;
    }
    struct assay_bytes pattern = pattern_of(html, value);
    while (pattern.len > 0) {
        struct assay_bytes name;
        write_text(html, web_pattern_next(&pattern, &name));
        const struct web_value *inner = value_named(value->values, name);
        if (inner != NULL && inner->type == WEB_VALUE_MESSAGE) {
            write_text(html, pattern_of(html, inner));
        } else if (inner != NULL) {
            web_value_write(html, inner);
        }
    }
}

static void write_markup(struct web_html *html, struct assay_bytes markup)
{
    const size_t from = html->out->len;
    assay_buffer_add(html->out, markup);
    uint8_t *data = html->out->data;
    const size_t end = html->out->len;
    bool is_in_tag = html->is_in_tag;
    /* No branches: the processor would often guess them wrong. */
    for (size_t i = from; i < end; i++) {
        const uint8_t byte = data[i];
        is_in_tag = (byte == '<') | (is_in_tag & (byte != '>'));
        data[i] = (is_in_tag & (byte == '\'')) ? '"' : byte;
    }
    html->is_in_tag = is_in_tag;
}

static void write_named(struct web_html *html, struct assay_bytes name)
{
    if (name.data[0] != '/' && name.data[0] != '~') {
        write_value(html, &(struct web_value){.type = WEB_VALUE_MESSAGE,
                                              .bytes = name});
        return;
    }
    write_text(html, assay_bytes_of(html->root));
    if (name.data[0] == '~') {
        write_text(html, assay_bytes_of(html->language.folder));
    }
}

struct web_value web_text(struct assay_bytes text)
{
    return web_excerpt(text, SIZE_MAX);
}

struct web_value web_string(const char *text)
{
    return web_text(assay_bytes_of(text));
}

struct web_value web_excerpt(struct assay_bytes text, size_t len_max)
{
    return (struct web_value){
        .type = WEB_VALUE_TEXT, .bytes = text, .number = len_max};
}

struct web_value web_name(struct assay_bytes name)
{
    return (struct web_value){.type = WEB_VALUE_NAME, .bytes = name};
}

struct web_value web_url(struct assay_bytes url)
{
    return (struct web_value){.type = WEB_VALUE_URL, .bytes = url};
}

struct web_value web_query(struct assay_bytes text)
{
    return (struct web_value){.type = WEB_VALUE_QUERY, .bytes = text};
}

struct web_value web_count(uint64_t count)
{
    return (struct web_value){.type = WEB_VALUE_COUNT, .number = count};
}

struct web_value web_digits(uint64_t number)
{
    return (struct web_value){.type = WEB_VALUE_DIGITS, .number = number};
}

struct web_value web_date(struct assay_bytes date)
{
    return (struct web_value){.type = WEB_VALUE_DATE, .bytes = date};
}

struct web_value web_day(uint64_t time_s)
{
    return (struct web_value){.type = WEB_VALUE_DATE, .number = time_s};
}

struct web_value web_id(enum assay_id_type type, const struct assay_id *id)
{
    return (struct web_value){.type = WEB_VALUE_ID,
                              .bytes = {id->hash, sizeof(id->hash)},
                              .number = type};
}

struct web_value web_word(const char *key, const char *variant)
{
    return (struct web_value){.type = WEB_VALUE_MESSAGE,
                              .bytes = assay_bytes_of(key),
                              .variant = variant};
}

struct web_value web_say(const char *key, const struct web_value *values)
{
    return (struct web_value){.type = WEB_VALUE_MESSAGE,
                              .bytes = assay_bytes_of(key),
                              .values = values};
}

void web_html_write(struct web_html *html, const char *markup,
                    const struct web_value *values)
{
    struct assay_bytes pattern = assay_bytes_of(markup);
    while (pattern.len > 0) {
        struct assay_bytes name;
        write_markup(html, web_pattern_next(&pattern, &name));
        if (name.len > 0) {
            write_named(html, name);
        } else if (name.data != NULL) {
            ASSAY_CHECK(values->type != WEB_VALUE_END);
            write_value(html, values++);
        }
    }
    ASSAY_CHECK(values->type == WEB_VALUE_END);
}
