/* SPDX-License-Identifier: Apache-2.0 */
#include "json_dump.h"

#include "protocol/text.h"

#include <stdio.h>

#define BIT(sign) (UINT64_C(1) << (sign) % 64)

struct dump {
    struct assay_buffer *out;
    bool is_indented;
    uint64_t plain[4]; /* A bit for each byte that needs no escape. */
};

static bool is_plain(const struct dump *dump, uint8_t byte)
{
    return (dump->plain[byte / 64] >> byte % 64 & 1) != 0;
}

static void put_escape(struct assay_buffer *out, uint32_t code)
{
    static const char signs[] = "\"\\\b\f\n\r\t";
    const char *sign =
        code <= INT8_MAX ? memchr(signs, (int)code, sizeof(signs) - 1) : NULL;
    char text[sizeof("\\u00000000\\u0000")];

    if (sign != NULL) {
        (void)snprintf(text, sizeof(text), "\\%c", "\"\\bfnrt"[sign - signs]);
    } else if (code >= ' ' && code <= INT8_MAX) {
        (void)snprintf(text, sizeof(text), "\\u%04x", code);
    } else if (code <= UINT16_MAX) {
        (void)snprintf(text, sizeof(text), "\\u%04X", code);
    } else {
        (void)snprintf(text, sizeof(text), "\\u%04X\\u%04X",
                       0xd7c0 + (code >> 10), 0xdc00 + (code & 0x3ff));
    }
    assay_buffer_add(out, assay_bytes_of(text));
}

static void put_string(const struct dump *dump, const char *data, size_t len)
{
    const struct assay_bytes text = {(const uint8_t *)data, len};

    assay_buffer_add_byte(dump->out, '"');
    for (size_t at = 0; at < len;) {
        const size_t from = at;

        while (at < len && is_plain(dump, text.data[at])) {
            at++;
        }
        assay_buffer_add(dump->out,
                         (struct assay_bytes){text.data + from, at - from});
        if (at < len) {
            put_escape(dump->out, assay_text_next(text, &at));
        }
    }
    assay_buffer_add_byte(dump->out, '"');
}

static void put_number(struct assay_buffer *out, const json_t *number)
{
    char text[sizeof("-1.2345678901234567e-308")];
    const size_t len =
        json_is_integer(number)
            ? (size_t)snprintf(text, sizeof(text), "%" JSON_INTEGER_FORMAT,
                               json_integer_value(number))
            : json_dumpb(number, text, sizeof(text), JSON_ENCODE_ANY);

    out->has_failed |= len == 0 || len > sizeof(text);
    assay_buffer_add(out, (struct assay_bytes){(const uint8_t *)text, len});
}

static void put_break(const struct dump *dump, size_t depth)
{
    for (size_t i = 0; dump->is_indented && i <= depth; i++) {
        assay_buffer_add(dump->out, assay_bytes_of(i == 0 ? "\n" : "  "));
    }
}

static void put_scalar(const struct dump *dump, const json_t *value)
{
    if (json_is_string(value)) {
        put_string(dump, json_string_value(value), json_string_length(value));
    } else if (json_is_number(value)) {
        put_number(dump->out, value);
    } else if (json_is_boolean(value)) {
        assay_buffer_add(
            dump->out, assay_bytes_of(json_is_true(value) ? "true" : "false"));
    } else {
        dump->out->has_failed |= value == NULL;
        assay_buffer_add(dump->out, assay_bytes_of("null"));
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as our own documents. */
static void put_value(const struct dump *dump, json_t *value, size_t depth)
{
    if (!json_is_object(value) && !json_is_array(value)) {
        put_scalar(dump, value);
        return;
    }
    const size_t count = json_object_size(value) + json_array_size(value);
    void *member = json_object_iter(value);

    assay_buffer_add_byte(dump->out, json_is_object(value) ? '{' : '[');
    for (size_t i = 0; i < count; i++) {
        json_t *inner = member != NULL ? json_object_iter_value(member)
                                       : json_array_get(value, i);

        put_break(dump, depth + 1);
        if (member != NULL) {
            put_string(dump, json_object_iter_key(member),
                       json_object_iter_key_len(member));
            assay_buffer_add(dump->out,
                             assay_bytes_of(dump->is_indented ? ": " : ":"));
            member = json_object_iter_next(value, member);
        }
        put_value(dump, inner, depth + 1);
        if (i + 1 < count) {
            assay_buffer_add_byte(dump->out, ',');
        } else {
            put_break(dump, depth);
        }
    }
    assay_buffer_add_byte(dump->out, json_is_object(value) ? '}' : ']');
}

static struct dump dump_of(enum fmt_json_style style, struct assay_buffer *out)
{
    const uint64_t controls = BIT(' ') - 1;
    struct dump dump = {out,
                        style == FMT_JSON_INDENTED,
                        {~(controls | BIT('"') | BIT('<')), ~BIT('\\')}};

    if (dump.is_indented) {
        dump.plain[0] &= ~(BIT('>') | BIT('&'));
    }
    return dump;
}

static int add_piece(const char *text, size_t len, void *out)
{
    assay_buffer_add(out, (struct assay_bytes){(const uint8_t *)text, len});
    return 0;
}

void fmt_json_dump(json_t *value, enum fmt_json_style style,
                   struct assay_buffer *out)
{
    const struct dump dump = dump_of(style, out);

    put_value(&dump, value, 0);
    assay_buffer_add_byte(out, '\n');
}

void fmt_json_dump_items(json_t *list, size_t depth, struct assay_buffer *out)
{
    const struct dump dump = dump_of(FMT_JSON_INDENTED, out);

    for (size_t i = 0; i < json_array_size(list); i++) {
        if (out->len > 0) {
            assay_buffer_add_byte(out, ',');
        }
        put_break(&dump, depth + 1);
        put_value(&dump, json_array_get(list, i), depth + 1);
    }
}

void fmt_json_dump_text(struct assay_bytes text, struct assay_buffer *out)
{
    const struct dump dump = dump_of(FMT_JSON_COMPACT, out);

    put_string(&dump, (const char *)text.data, text.len);
}

void fmt_json_add(const json_t *value, size_t flags, struct assay_buffer *out)
{
    if (json_dump_callback(value, add_piece, out, flags) != 0) {
        out->has_failed = true;
    }
}
