/* SPDX-License-Identifier: Apache-2.0 */
#include "json_stream.h"

#include "display.h"
#include "json_dump.h"
#include "protocol/check.h"

/* The longest value that needs no escapes is an id. */
#define PLAIN_SIZE ASSAY_ID_TEXT_MAX

static void add_to_tree(struct fmt_stream *out, const char *key, json_t *value)
{
    if (out->depth == 0) {
        out->tree = value;
    } else if (key != NULL) {
        fmt_doc_put(out->doc, out->open[out->depth - 1], key, value);
    } else {
        fmt_doc_add(out->doc, out->open[out->depth - 1], value);
    }
}

static uint8_t *copy(uint8_t *to, struct assay_bytes bytes, bool is_quoted)
{
    *to = '"';
    to += is_quoted;
    memmove(to, bytes.data, bytes.len);
    to[bytes.len] = '"';
    return to + bytes.len + is_quoted;
}

/* Adds a comma, a key and a value that needs no escapes, all at once. */
static void add_to_text(struct fmt_stream *out, const char *key,
                        struct assay_bytes value, bool is_quoted)
{
    const struct assay_bytes name = assay_bytes_of(key);
    uint8_t member[FMT_STREAM_KEY_SIZE + PLAIN_SIZE + sizeof(",'':''")];
    uint8_t *end = member + out->needs_comma;

    ASSAY_CHECK(name.len < FMT_STREAM_KEY_SIZE && value.len < PLAIN_SIZE);
    member[0] = ',';
    if (key != NULL) {
        end = copy(end, name, true);
        *end++ = ':';
    }
    end = copy(end, value, is_quoted);
    assay_buffer_add(out->text,
                     (struct assay_bytes){member, (size_t)(end - member)});
    out->needs_comma = true;
}

static void add_plain(struct fmt_stream *out, const char *key, const char *text)
{
    if (out->text != NULL) {
        add_to_text(out, key, assay_bytes_of(text), true);
    } else {
        add_to_tree(out, key, json_string_nocheck(text));
    }
}

static void begin(struct fmt_stream *out, const char *key, bool is_list)
{
    ASSAY_CHECK(out->depth < FMT_STREAM_DEPTH_MAX);
    if (out->text != NULL) {
        add_to_text(out, key, assay_bytes_of(is_list ? "[" : "{"), false);
        out->closers[out->depth++] = is_list ? ']' : '}';
        out->needs_comma = false;
        return;
    }
    json_t *value = is_list ? fmt_doc_list(out->doc) : fmt_doc_object(out->doc);

    add_to_tree(out, key, value); /* If that fails, the value is freed. */
    out->open[out->depth++] = out->doc->has_failed ? NULL : value;
}

struct fmt_hex_key fmt_hex_key_of(const char *key)
{
    struct fmt_hex_key hex_key = {};
    const size_t len = strlen(key);

    ASSAY_CHECK(len + sizeof("_hex") <= sizeof(hex_key.text));
    memcpy(hex_key.text, key, len + 1);
    memcpy(hex_key.text + len, "_hex", sizeof("_hex"));
    return hex_key;
}

struct fmt_stream fmt_stream_into(struct fmt_doc *doc, json_t *object)
{
    return (struct fmt_stream){.doc = doc, .open = {object}, .depth = 1};
}

void fmt_stream_object(struct fmt_stream *out, const char *key)
{
    begin(out, key, false);
}

void fmt_stream_list(struct fmt_stream *out, const char *key)
{
    begin(out, key, true);
}

void fmt_stream_end(struct fmt_stream *out)
{
    ASSAY_CHECK(out->depth > 0);
    out->depth--;
    if (out->text != NULL) {
        assay_buffer_add_byte(out->text, (uint8_t)out->closers[out->depth]);
        out->needs_comma = true;
    }
}

void fmt_stream_null(struct fmt_stream *out, const char *key)
{
    if (out->text != NULL) {
        add_to_text(out, key, assay_bytes_of("null"), false);
    } else {
        add_to_tree(out, key, json_null());
    }
}

void fmt_stream_bool(struct fmt_stream *out, const char *key, bool value)
{
    if (out->text != NULL) {
        add_to_text(out, key, assay_bytes_of(value ? "true" : "false"), false);
    } else {
        add_to_tree(out, key, json_boolean(value));
    }
}

void fmt_stream_number(struct fmt_stream *out, const char *key, uint64_t number)
{
    uint8_t digits[FMT_NUMBER_MAX];
    size_t at = sizeof(digits);

    number = number > INT64_MAX ? INT64_MAX : number;
    if (out->text == NULL) {
        add_to_tree(out, key, json_integer((json_int_t)number));
        return;
    }
    do {
        digits[--at] = (uint8_t)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    add_to_text(out, key,
                (struct assay_bytes){digits + at, sizeof(digits) - at}, false);
}

void fmt_stream_text(struct fmt_stream *out, const char *key,
                     struct assay_bytes text)
{
    ASSAY_CHECK(out->depth > 0);
    if (text.data == NULL) {
        fmt_stream_null(out, key);
    } else if (out->text != NULL) {
        add_to_text(out, key, assay_bytes_of(""), false);
        fmt_json_dump_text(text, out->text);
    } else if (key != NULL) {
        fmt_doc_put_text(out->doc, out->open[out->depth - 1], key, text);
    } else {
        fmt_doc_add_text(out->doc, out->open[out->depth - 1], text);
    }
}

void fmt_stream_word(struct fmt_stream *out, const char *key, const char *word)
{
    fmt_stream_text(out, key, assay_bytes_of(word));
}

void fmt_stream_hash(struct fmt_stream *out, const char *key,
                     const uint8_t hash[ASSAY_HASH_SIZE])
{
    static const char digits[] = "0123456789abcdef";
    char hex[2 * ASSAY_HASH_SIZE + 1] = "";

    for (size_t i = 0; i < ASSAY_HASH_SIZE; i++) {
        hex[2 * i] = digits[hash[i] / 16];
        hex[2 * i + 1] = digits[hash[i] % 16];
    }
    add_plain(out, key, hex);
}

void fmt_stream_time(struct fmt_stream *out, const char *key, uint64_t time_s)
{
    char text[FMT_TIME_MAX];

    if (fmt_time_rfc3339(time_s, text)) {
        add_plain(out, key, text);
    } else {
        fmt_stream_number(out, key, time_s);
    }
}

void fmt_stream_id_text(struct fmt_stream *out, const char *key,
                        enum assay_id_type type, const uint8_t *bytes)
{
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(type, bytes, text);
    add_plain(out, key, text);
}

void fmt_stream_id(struct fmt_stream *out, const char *key,
                   enum assay_id_type type, const uint8_t *bytes)
{
    if (bytes == NULL) {
        fmt_stream_null(out, key);
        fmt_stream_null(out, fmt_hex_key_of(key).text);
    } else {
        fmt_stream_id_text(out, key, type, bytes);
        fmt_stream_hash(out, fmt_hex_key_of(key).text, bytes);
    }
}

void fmt_stream_ids(struct fmt_stream *out, const char *key,
                    enum assay_id_type type, fmt_id_at_fn id_at,
                    const void *items, size_t count)
{
    fmt_stream_list(out, key);
    for (size_t i = 0; i < count; i++) {
        fmt_stream_id_text(out, NULL, type, id_at(items, i)->hash);
    }
    fmt_stream_end(out);
    fmt_stream_list(out, fmt_hex_key_of(key).text);
    for (size_t i = 0; i < count; i++) {
        fmt_stream_hash(out, NULL, id_at(items, i)->hash);
    }
    fmt_stream_end(out);
}
