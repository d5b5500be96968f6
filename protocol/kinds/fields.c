/* SPDX-License-Identifier: Apache-2.0 */
#include "fields.h"

#include "../check.h"
#include "../text.h"

/* The longest date that text.h allows; longer ones are refused unread. */
#define DATE_MAX 32

void assay_field_begin(struct assay_cbor_reader *reader,
                       struct assay_cbor_map *map, struct assay_bytes body)
{
    uint8_t salt[ASSAY_SALT_SIZE];
    uint64_t key = 0;

    assay_cbor_reader_init(reader, body);
    *map = assay_cbor_read_map(reader, ASSAY_RECORD_MAX);
    size_t at = reader->pos;
    /* RECORDS 5.1: "A body MUST have 16 random bytes, its salt, in field 0." */
    if (!assay_cbor_next_key(reader, map, &key) || key != 0) {
        assay_cbor_fail_at(reader, at, ASSAY_E_MALFORMED,
                           "a body has a salt under key 0");
    }
    assay_cbor_read_fixed(reader, salt, sizeof(salt));
}

void assay_field_require(struct assay_cbor_reader *reader, bool is_there,
                         const char *rule)
{
    if (!is_there) {
        assay_cbor_fail(reader, ASSAY_E_MALFORMED, rule);
    }
}

struct assay_bytes assay_field_text(struct assay_cbor_reader *reader,
                                    size_t len_max)
{
    size_t at = reader->pos;
    struct assay_bytes text = assay_cbor_read_text(reader, len_max);

    /* RECORDS 5.1: "A text that is empty MUST be left out." */
    if (reader->err == ASSAY_OK && text.len == 0) {
        assay_cbor_fail_at(reader, at, ASSAY_E_MALFORMED,
                           "a text is left out where it is empty");
    }
    return text;
}

struct assay_bytes assay_field_url(struct assay_cbor_reader *reader)
{
    size_t at = reader->pos;
    struct assay_bytes url = assay_field_text(reader, ASSAY_URL_MAX);

    /* RECORDS 5.1: "A URL MUST begin with http:// or https://, have a host
     * and hold only the characters of RFC 3986." */
    if (reader->err == ASSAY_OK && !assay_text_is_url(url)) {
        assay_cbor_fail_at(reader, at, ASSAY_E_MALFORMED,
                           "a URL must be http or https and have a host");
    }
    return url;
}

struct assay_bytes assay_field_lang(struct assay_cbor_reader *reader)
{
    size_t at = reader->pos;
    struct assay_bytes tag = assay_field_text(reader, ASSAY_NAME_MAX);

    /* RECORDS 5.1: "A language MUST look like a tag of BCP 47" */
    if (reader->err == ASSAY_OK && !assay_text_is_lang(tag)) {
        assay_cbor_fail_at(reader, at, ASSAY_E_MALFORMED,
                           "a language must be a BCP 47 tag");
    }
    return tag;
}

struct assay_bytes assay_field_date(struct assay_cbor_reader *reader)
{
    size_t at = reader->pos;
    struct assay_bytes date = assay_field_text(reader, DATE_MAX);

    /* RECORDS 5.1: "A date MUST be YYYY, YYYY-MM, YYYY-MM-DD or
     * YYYY-MM-DDThh:mm:ssZ, and exist in the calendar." */
    if (reader->err == ASSAY_OK && !assay_text_is_date(date)) {
        assay_cbor_fail_at(
            reader, at, ASSAY_E_MALFORMED,
            "a date must be YYYY, YYYY-MM, YYYY-MM-DD or YYYY-MM-DDThh:mm:ssZ");
    }
    return date;
}

uint64_t assay_field_number(struct assay_cbor_reader *reader, uint64_t max,
                            const char *rule)
{
    size_t at = reader->pos;
    uint64_t number = assay_cbor_read_uint(reader);

    if (number > max) {
        assay_cbor_fail_at(reader, at, ASSAY_E_LIMIT, rule);
        return 0;
    }
    return number;
}

enum assay_rating assay_field_rating(struct assay_cbor_reader *reader)
{
    size_t at = reader->pos;
    uint64_t rating = assay_cbor_read_uint(reader);

    if (!assay_rating_is_known(rating)) {
        assay_cbor_fail_at(reader, at, ASSAY_E_MALFORMED,
                           "there is no such rating");
        return (enum assay_rating)0;
    }
    return (enum assay_rating)rating;
}

struct assay_cbor_reader assay_field_added(struct assay_cbor_reader *reader)
{
    struct assay_cbor_reader value;

    /* As a program does that does not know the key, so that both refuse the
     * same bodies. */
    assay_cbor_reader_init(&value, assay_cbor_skip(reader));
    return value;
}

bool assay_field_is_right(struct assay_cbor_reader *value)
{
    /* RECORDS 5.5: "A field marked + that has a wrong value MUST be ignored, as
     * if the field were not there" */
    return assay_cbor_reader_finish(value, NULL) == ASSAY_OK;
}

struct assay_cbor_reader
assay_field_written(const struct assay_cbor_writer *writer, size_t start)
{
    struct assay_cbor_reader value;

    assay_cbor_reader_init(&value, (struct assay_bytes){writer->data + start,
                                                        writer->len - start});
    return value;
}

void assay_field_insist(struct assay_cbor_writer *writer,
                        struct assay_cbor_reader *value)
{
    enum assay_err err = assay_cbor_reader_finish(value, NULL);

    /* RECORDS 5.5: "A wrong value MUST NOT be written." */
    if (err != ASSAY_OK) {
        assay_cbor_write_fail(writer, err);
    }
}

void assay_field_write_begin(struct assay_cbor_writer *writer, size_t count,
                             const uint8_t salt[ASSAY_SALT_SIZE])
{
    assay_cbor_write_map(writer, count + 1);
    assay_cbor_write_uint(writer, 0);
    assay_cbor_write_bytes(writer, (struct assay_bytes){salt, ASSAY_SALT_SIZE});
}

void assay_field_write_text(struct assay_cbor_writer *writer, uint64_t key,
                            struct assay_bytes text)
{
    if (text.data != NULL) {
        assay_cbor_write_uint(writer, key);
        assay_cbor_write_text(writer, text);
    }
}

void assay_field_write_list(struct assay_cbor_writer *writer, uint64_t key,
                            const struct assay_text_list *list)
{
    ASSAY_CHECK(list->count <= ASSAY_LIST_MAX);
    if (list->count == 0) {
        return;
    }
    assay_cbor_write_uint(writer, key);
    assay_cbor_write_array(writer, list->count);
    for (size_t index = 0; index < list->count; index++) {
        assay_cbor_write_text(writer, list->items[index]);
    }
}

struct assay_bytes assay_field_added_title(struct assay_cbor_reader *reader)
{
    struct assay_cbor_reader value = assay_field_added(reader);
    const struct assay_bytes title = assay_field_text(&value, ASSAY_TITLE_MAX);

    return assay_field_is_right(&value) ? title : ASSAY_BYTES_NONE;
}

void assay_field_write_added_title(struct assay_cbor_writer *writer,
                                   uint64_t key, struct assay_bytes title)
{
    if (title.data == NULL) {
        return;
    }
    assay_cbor_write_uint(writer, key);
    size_t start = writer->len;
    assay_cbor_write_text(writer, title);

    struct assay_cbor_reader value = assay_field_written(writer, start);
    (void)assay_field_text(&value, ASSAY_TITLE_MAX);
    assay_field_insist(writer, &value);
}
