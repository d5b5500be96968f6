/* SPDX-License-Identifier: Apache-2.0 */
#include "json_writer.h"

#include "json_stream.h"
#include "protocol/text.h"

#define INDENT 2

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
    struct assay_buffer copy = {};

    for (size_t pos = 0; pos < text.len;) {
        assay_buffer_add_char(&copy, assay_text_next(text, &pos));
    }
    json_t *value = copy.has_failed
                        ? nullptr
                        : json_stringn((const char *)copy.data, copy.len);
    assay_buffer_clear(&copy);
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

void fmt_doc_put_id(struct fmt_doc *doc, json_t *object, const char *key,
                    enum assay_id_type type, const uint8_t *bytes)
{
    struct fmt_stream out = fmt_stream_into(doc, object);

    fmt_stream_id(&out, key, type, bytes);
}

void fmt_doc_put_ids(struct fmt_doc *doc, json_t *object, const char *key)
{
    fmt_doc_put(doc, object, key, json_array());
    fmt_doc_put(doc, object, fmt_hex_key_of(key).text, json_array());
}

void fmt_doc_add_id(struct fmt_doc *doc, json_t *object, const char *key,
                    enum assay_id_type type, const uint8_t *bytes)
{
    struct fmt_stream ids = fmt_stream_into(doc, json_object_get(object, key));
    struct fmt_stream hashes =
        fmt_stream_into(doc, json_object_get(object, fmt_hex_key_of(key).text));

    fmt_stream_id_text(&ids, nullptr, type, bytes);
    fmt_stream_hash(&hashes, nullptr, bytes);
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
