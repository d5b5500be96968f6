/* SPDX-License-Identifier: Apache-2.0 */
#include "json_writer.h"

#include "json_stream.h"
#include "protocol/check.h"
#include "protocol/text.h"

#include <sodium.h>
#include <stdlib.h>

#define INDENT 2

/* Longest name of a member, "_hex" included. */
#define NAME_MAX_LEN 32

static json_t *checked(struct fmt_doc *doc, json_t *value)
{
    if (value == NULL) {
        doc->has_failed = true;
    }
    return value;
}

json_t *fmt_doc_object(struct fmt_doc *doc)
{
    return checked(doc, json_object());
}

json_t *fmt_doc_list(struct fmt_doc *doc)
{
    return checked(doc, json_array());
}

json_t *fmt_doc_begin(struct fmt_doc *doc, const char *format)
{
    json_t *document = fmt_doc_object(doc);

    fmt_doc_put_word(doc, document, "format", format);
    return document;
}

void fmt_doc_put(struct fmt_doc *doc, json_t *object, const char *key,
                 json_t *value)
{
    if (json_object_set_new(object, key, value) != 0) {
        doc->has_failed = true;
    }
}

void fmt_doc_add(struct fmt_doc *doc, json_t *list, json_t *value)
{
    if (json_array_append_new(list, value) != 0) {
        doc->has_failed = true;
    }
}

/* A copy in which U+FFFD stands for each byte that is not UTF-8. */
static json_t *mended(struct assay_bytes text)
{
    static const char unknown[] = "\xef\xbf\xbd";
    char *copy = malloc(text.len * (sizeof(unknown) - 1) + 1);
    json_t *value = NULL;
    size_t len = 0;
    size_t pos = 0;

    if (copy == NULL) {
        return NULL;
    }
    while (pos < text.len) {
        size_t from = pos;
        bool is_unknown = assay_text_next(text, &pos) == 0xfffd;
        size_t part = is_unknown ? sizeof(unknown) - 1 : pos - from;

        memcpy(copy + len,
               is_unknown ? unknown : (const char *)text.data + from, part);
        len += part;
    }
    value = json_stringn(copy, len);
    free(copy);
    return value;
}

static json_t *text_of(struct assay_bytes text)
{
    json_t *value;

    if (text.data == NULL) {
        return json_null();
    }
    value = json_stringn((const char *)text.data, text.len);
    return value != NULL ? value : mended(text);
}

void fmt_doc_put_null(struct fmt_doc *doc, json_t *object, const char *key)
{
    fmt_doc_put(doc, object, key, json_null());
}

void fmt_doc_put_text(struct fmt_doc *doc, json_t *object, const char *key,
                      struct assay_bytes text)
{
    fmt_doc_put(doc, object, key, text_of(text));
}

void fmt_doc_put_word(struct fmt_doc *doc, json_t *object, const char *key,
                      const char *word)
{
    fmt_doc_put_text(doc, object, key, assay_bytes_of(word));
}

void fmt_doc_put_bool(struct fmt_doc *doc, json_t *object, const char *key,
                      bool value)
{
    fmt_doc_put(doc, object, key, json_boolean(value));
}

void fmt_doc_add_text(struct fmt_doc *doc, json_t *list,
                      struct assay_bytes text)
{
    fmt_doc_add(doc, list, text_of(text));
}

void fmt_doc_put_number(struct fmt_doc *doc, json_t *object, const char *key,
                        uint64_t number)
{
    struct fmt_stream out = fmt_stream_into(doc, object);

    fmt_stream_number(&out, key, number);
}

static void hex_name(const char *key, char out[NAME_MAX_LEN])
{
    const size_t len = strlen(key);

    ASSAY_CHECK(len + sizeof("_hex") <= NAME_MAX_LEN);
    memcpy(out, key, len + 1);
    memcpy(out + len, "_hex", sizeof("_hex"));
}

static json_t *id_text(enum assay_id_type type, const uint8_t *bytes)
{
    char text[ASSAY_ID_TEXT_MAX];

    assay_id_format(type, bytes, text);
    return json_string_nocheck(text);
}

static json_t *hex_of(const uint8_t bytes[ASSAY_ID_SIZE])
{
    char hex[2 * ASSAY_ID_SIZE + 1];

    return json_string_nocheck(
        sodium_bin2hex(hex, sizeof(hex), bytes, ASSAY_ID_SIZE));
}

void fmt_doc_put_id(struct fmt_doc *doc, json_t *object, const char *key,
                    enum assay_id_type type, const uint8_t *bytes)
{
    struct fmt_stream out = fmt_stream_into(doc, object);

    fmt_stream_id(&out, key, type, bytes);
}

void fmt_doc_put_ids(struct fmt_doc *doc, json_t *object, const char *key)
{
    char key_hex[NAME_MAX_LEN];

    hex_name(key, key_hex);
    fmt_doc_put(doc, object, key, json_array());
    fmt_doc_put(doc, object, key_hex, json_array());
}

void fmt_doc_add_id(struct fmt_doc *doc, json_t *object, const char *key,
                    enum assay_id_type type, const uint8_t *bytes)
{
    char key_hex[NAME_MAX_LEN];

    hex_name(key, key_hex);
    fmt_doc_add(doc, json_object_get(object, key), id_text(type, bytes));
    fmt_doc_add(doc, json_object_get(object, key_hex), hex_of(bytes));
}

void fmt_doc_put_hash(struct fmt_doc *doc, json_t *object, const char *key,
                      const uint8_t hash[ASSAY_HASH_SIZE])
{
    struct fmt_stream out = fmt_stream_into(doc, object);

    fmt_stream_hash(&out, key, hash);
}

void fmt_doc_put_time(struct fmt_doc *doc, json_t *object, const char *key,
                      uint64_t time_s)
{
    struct fmt_stream out = fmt_stream_into(doc, object);

    fmt_stream_time(&out, key, time_s);
}

struct assay_bytes fmt_doc_text(const json_t *object, const char *key)
{
    const json_t *text = json_object_get(object, key);

    return (struct assay_bytes){(const uint8_t *)json_string_value(text),
                                json_string_length(text)};
}

bool fmt_doc_id(const json_t *object, const char *key, enum assay_id_type type,
                uint8_t bytes_out[ASSAY_ID_SIZE])
{
    struct assay_id_prefix id;

    if (assay_id_parse(fmt_doc_text(object, key), &id, NULL) != ASSAY_OK ||
        id.type != type || id.bit_count != 8 * ASSAY_ID_SIZE) {
        return false;
    }
    memcpy(bytes_out, id.bytes, ASSAY_ID_SIZE);
    return true;
}

static enum assay_err dump(struct fmt_doc *doc, json_t *document, FILE *out,
                           size_t flags)
{
    enum assay_err err = doc->has_failed ? ASSAY_E_NOMEM : ASSAY_OK;

    if (err == ASSAY_OK &&
        (json_dumpf(document, out, flags | JSON_ENSURE_ASCII) != 0 ||
         fputc('\n', out) == EOF)) {
        err = ASSAY_E_IO;
    }
    json_decref(document);
    return err;
}

enum assay_err fmt_doc_write(struct fmt_doc *doc, json_t *document, FILE *out)
{
    return dump(doc, document, out, JSON_INDENT(INDENT));
}

enum assay_err fmt_doc_write_line(struct fmt_doc *doc, json_t *document,
                                  FILE *out)
{
    return dump(doc, document, out, JSON_COMPACT);
}
