/* SPDX-License-Identifier: Apache-2.0 */
#include "capture.h"

#include "fields.h"

enum {
    CAPTURE_URL = 1,
    CAPTURE_MEDIA_TYPE = 2,
    CAPTURE_SIZE = 3,
    CAPTURE_SHA256 = 4,
    CAPTURE_CAPTURED_AT = 5,
    CAPTURE_TOOL = 6,
    CAPTURE_TITLE = 7,
    CAPTURE_AUTHOR = 8,
    CAPTURE_PUBLISHED = 9,
    CAPTURE_WHOLE_TITLE = 10,
    CAPTURE_DERIVED = 11,
    CAPTURE_ORIGIN = 12
};

enum {
    ORIGIN_SERVED_BY = 1,
    ORIGIN_FIRST_SEEN = 2,
    ORIGIN_EDITED_AT = 3,
    ORIGIN_EDITED = 4,
    ORIGIN_TRANSLATED = 5,
    ORIGIN_FORWARDED = 6,
    ORIGIN_ATTACHMENTS = 7
};

/* A restricted-name (RFC 6838 section 4.2) is this long at most. */
#define MEDIA_NAME_MAX 127

static bool is_alnum(uint8_t byte)
{
    return (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z') ||
           (byte >= '0' && byte <= '9');
}

static bool is_one_of(uint8_t byte, const char *set)
{
    return byte != 0 && strchr(set, byte) != NULL;
}

static uint8_t byte_at(struct assay_bytes text, size_t pos)
{
    return pos < text.len ? text.data[pos] : 0;
}

static void skip_blanks(struct assay_bytes text, size_t *pos)
{
    while (byte_at(text, *pos) == ' ' || byte_at(text, *pos) == '\t') {
        (*pos)++;
    }
}

/* RFC 6838 section 4.2: type and subtype. */
static bool skip_restricted_name(struct assay_bytes text, size_t *pos)
{
    size_t first = *pos;

    if (!is_alnum(byte_at(text, *pos))) {
        return false;
    }
    while (is_alnum(byte_at(text, *pos)) ||
           is_one_of(byte_at(text, *pos), "!#$&-^_.+")) {
        (*pos)++;
    }
    return *pos - first <= MEDIA_NAME_MAX;
}

/* RFC 9110 section 5.6.2. */
static bool skip_token(struct assay_bytes text, size_t *pos)
{
    size_t first = *pos;

    while (is_alnum(byte_at(text, *pos)) ||
           is_one_of(byte_at(text, *pos), "!#$%&'*+-.^_`|~")) {
        (*pos)++;
    }
    return *pos > first;
}

/* RFC 9110 section 5.6.4; pos stands at the opening quote. */
static bool skip_quoted(struct assay_bytes text, size_t *pos)
{
    (*pos)++;
    while (*pos < text.len && byte_at(text, *pos) != '"') {
        if (byte_at(text, *pos) == '\\') {
            (*pos)++;
        }
        if (byte_at(text, *pos) == '\n') {
            return false;
        }
        (*pos)++;
    }
    if (*pos >= text.len) {
        return false;
    }
    (*pos)++;
    return true;
}

/* RFC 9110 section 5.6.6, one parameter, which may be left out; pos stands at
 * its semicolon. */
static bool skip_parameter(struct assay_bytes text, size_t *pos)
{
    (*pos)++;
    skip_blanks(text, pos);
    if (*pos == text.len || byte_at(text, *pos) == ';') {
        return true;
    }
    if (!skip_token(text, pos) || byte_at(text, *pos) != '=') {
        return false;
    }
    (*pos)++;
    if (byte_at(text, *pos) == '"') {
        return skip_quoted(text, pos);
    }
    return skip_token(text, pos);
}

static bool is_media_type(struct assay_bytes text)
{
    size_t pos = 0;

    if (!skip_restricted_name(text, &pos) || byte_at(text, pos) != '/') {
        return false;
    }
    pos++;
    if (!skip_restricted_name(text, &pos)) {
        return false;
    }
    while (pos < text.len) {
        skip_blanks(text, &pos);
        if (byte_at(text, pos) != ';' || !skip_parameter(text, &pos)) {
            return false;
        }
    }
    return true;
}

/* A media type as it is written: without the last semicolon of "text/html;",
 * which servers send. */
static struct assay_bytes trim_media_type(struct assay_bytes type)
{
    size_t len = type.len;

    while (len > 0 && is_one_of(type.data[len - 1], "; \t")) {
        len--;
    }
    /* Blanks alone are no parameter that was left out. */
    return len > 0 && memchr(type.data + len, ';', type.len - len) != NULL
               ? (struct assay_bytes){type.data, len}
               : type;
}

static struct assay_bytes read_media_type(struct assay_cbor_reader *reader)
{
    size_t at = reader->pos;
    struct assay_bytes type = assay_field_text(reader, ASSAY_NAME_MAX);

    /* RECORDS 5.1: "A media type MUST have the form of RFC 6838, type/subtype,
     * optionally followed by parameters as in RFC 9110." */
    if (reader->err == ASSAY_OK && !is_media_type(type)) {
        assay_cbor_fail_at(
            reader, at, ASSAY_E_MALFORMED,
            "a media type must be type/subtype, then parameters");
    }
    return type;
}

/* Which of the two required numbers, that no value stands for absence of,
 * were read. */
struct capture_seen {
    bool size;
    bool sha256;
};

/* What key 7 holds of a title: all of it, or as many whole characters as a name
 * may be long. */
static struct assay_bytes beginning_of(struct assay_bytes title)
{
    if (title.len > ASSAY_NAME_MAX) {
        title.len = ASSAY_NAME_MAX;
        while (title.len > 0 && (title.data[title.len] & 0xc0U) == 0x80) {
            title.len--;
        }
    }
    return title;
}

/* The value of key 10, where beginning is that of key 7. */
static struct assay_bytes read_whole_title(struct assay_cbor_reader *value,
                                           struct assay_bytes beginning)
{
    struct assay_bytes title = assay_field_text(value, ASSAY_TITLE_MAX);

    /* RECORDS 6.2: "A whole-title MUST be longer than title and begin with
     * it." */
    assay_field_require(value,
                        beginning.data != NULL && title.len > beginning.len &&
                            memcmp(title.data, beginning.data, beginning.len) ==
                                0,
                        "a whole title goes on where the title ends");
    return title;
}

static void read_added_title(struct assay_cbor_reader *reader,
                             struct assay_capture *capture)
{
    struct assay_cbor_reader value = assay_field_added(reader);
    struct assay_bytes title = read_whole_title(&value, capture->title);

    if (assay_field_is_right(&value)) {
        capture->title = title;
    }
}

static void read_derived(struct assay_cbor_reader *reader,
                         struct assay_capture *capture)
{
    struct assay_cbor_reader value = assay_field_added(reader);
    const uint64_t derived =
        assay_field_number(&value, ASSAY_DERIVED_STILL, "derived is 1 or 2");

    if (assay_field_is_right(&value)) {
        capture->derived = (enum assay_derived)derived;
    }
}

static bool read_flag(struct assay_cbor_reader *value)
{
    const bool is_set = assay_cbor_read_bool(value);

    assay_field_require(value, is_set, "a flag is true, or is left out");
    return is_set;
}

static void read_origin_field(struct assay_cbor_reader *value, uint64_t key,
                              struct assay_post_origin *origin)
{
    switch (key) {
    case ORIGIN_SERVED_BY:
        origin->served_by = assay_field_text(value, ASSAY_NAME_MAX);
        break;
    case ORIGIN_FIRST_SEEN:
        origin->first_seen = assay_field_date(value);
        break;
    case ORIGIN_EDITED_AT:
        origin->edited_at = assay_field_date(value);
        break;
    case ORIGIN_EDITED:
        origin->is_edited = read_flag(value);
        break;
    case ORIGIN_TRANSLATED:
        origin->is_translated = read_flag(value);
        break;
    case ORIGIN_FORWARDED:
        origin->is_forwarded = read_flag(value);
        break;
    case ORIGIN_ATTACHMENTS:
        origin->attachment_count = assay_field_number(
            value, ASSAY_NUMBER_MAX, "attachments are 2^53 - 1 at most");
        assay_field_require(value, origin->attachment_count > 0,
                            "attachments are counted from 1");
        break;
    default:
        (void)assay_cbor_skip(value);
        break;
    }
}

static struct assay_post_origin read_origin(struct assay_cbor_reader *value)
{
    struct assay_post_origin origin = {.is_edited = false};
    struct assay_cbor_map map = assay_cbor_read_map(value, ASSAY_RECORD_MAX);
    uint64_t key = 0;

    while (assay_cbor_next_key(value, &map, &key)) {
        read_origin_field(value, key, &origin);
    }
    return origin;
}

static void read_added_origin(struct assay_cbor_reader *reader,
                              struct assay_capture *capture)
{
    struct assay_cbor_reader value = assay_field_added(reader);
    const struct assay_post_origin origin = read_origin(&value);

    if (assay_field_is_right(&value)) {
        capture->origin = origin;
    }
}

static void read_field(struct assay_cbor_reader *reader, uint64_t key,
                       struct assay_capture *capture, struct capture_seen *seen)
{
    switch (key) {
    case CAPTURE_URL:
        capture->url = assay_field_url(reader);
        break;
    case CAPTURE_MEDIA_TYPE:
        capture->media_type = read_media_type(reader);
        break;
    case CAPTURE_SIZE:
        seen->size = true;
        capture->size = assay_field_number(reader, ASSAY_NUMBER_MAX,
                                           "a size is 2^53 - 1 at most");
        break;
    case CAPTURE_SHA256:
        seen->sha256 = true;
        assay_cbor_read_fixed(reader, capture->sha256, ASSAY_HASH_SIZE);
        break;
    case CAPTURE_CAPTURED_AT:
        capture->has_captured_at = true;
        capture->captured_at_s = assay_field_number(
            reader, ASSAY_NUMBER_MAX, "captured-at is 2^53 - 1 at most");
        break;
    case CAPTURE_TOOL:
        capture->tool = assay_field_text(reader, ASSAY_NAME_MAX);
        break;
    case CAPTURE_TITLE:
        capture->title = assay_field_text(reader, ASSAY_NAME_MAX);
        break;
    case CAPTURE_AUTHOR:
        capture->author = assay_field_text(reader, ASSAY_NAME_MAX);
        break;
    case CAPTURE_PUBLISHED:
        capture->published = assay_field_date(reader);
        break;
    case CAPTURE_WHOLE_TITLE:
        read_added_title(reader, capture);
        break;
    case CAPTURE_DERIVED:
        read_derived(reader, capture);
        break;
    case CAPTURE_ORIGIN:
        read_added_origin(reader, capture);
        break;
    default:
        (void)assay_cbor_skip(reader);
        break;
    }
}

const char *assay_derived_name(enum assay_derived derived)
{
    static const char *const names[] = {NULL, "converted", "still"};

    return (unsigned)derived <= ASSAY_DERIVED_STILL ? names[derived] : NULL;
}

static size_t count_origin_fields(const struct assay_post_origin *origin)
{
    return assay_field_given(origin->served_by) +
           assay_field_given(origin->first_seen) +
           assay_field_given(origin->edited_at) + (size_t)origin->is_edited +
           (size_t)origin->is_translated + (size_t)origin->is_forwarded +
           (origin->attachment_count > 0 ? 1U : 0U);
}

bool assay_post_origin_is_empty(const struct assay_post_origin *origin)
{
    return count_origin_fields(origin) == 0;
}

bool assay_post_origin_equal(const struct assay_post_origin *a,
                             const struct assay_post_origin *b)
{
    return assay_bytes_equal(a->served_by, b->served_by) &&
           assay_bytes_equal(a->first_seen, b->first_seen) &&
           assay_bytes_equal(a->edited_at, b->edited_at) &&
           a->is_edited == b->is_edited &&
           a->is_translated == b->is_translated &&
           a->is_forwarded == b->is_forwarded &&
           a->attachment_count == b->attachment_count;
}

enum assay_err assay_capture_read(struct assay_bytes body,
                                  struct assay_capture *out,
                                  struct assay_fault *fault_out)
{
    struct assay_capture capture;
    struct capture_seen seen = {false, false};
    struct assay_cbor_reader reader;
    struct assay_cbor_map map;
    uint64_t key = 0;

    memset(&capture, 0, sizeof(capture));
    assay_field_begin(&reader, &map, body);
    while (assay_cbor_next_key(&reader, &map, &key)) {
        read_field(&reader, key, &capture, &seen);
    }
    assay_field_require(&reader, capture.media_type.data != NULL,
                        "a capture must have a media type");
    assay_field_require(&reader, seen.size, "a capture must have a size");
    assay_field_require(&reader, seen.sha256, "a capture must have a SHA-256");

    enum assay_err err = assay_cbor_reader_finish(&reader, fault_out);
    if (err == ASSAY_OK) {
        *out = capture;
    }
    return err;
}

static void write_whole_title(struct assay_cbor_writer *writer,
                              struct assay_bytes title)
{
    if (title.len <= ASSAY_NAME_MAX) {
        return;
    }
    assay_cbor_write_uint(writer, CAPTURE_WHOLE_TITLE);
    size_t start = writer->len;
    assay_cbor_write_text(writer, title);

    struct assay_cbor_reader value = assay_field_written(writer, start);
    (void)read_whole_title(&value, beginning_of(title));
    assay_field_insist(writer, &value);
}

static void write_flag(struct assay_cbor_writer *writer, uint64_t key,
                       bool is_set)
{
    if (is_set) {
        assay_cbor_write_uint(writer, key);
        assay_cbor_write_bool(writer, true);
    }
}

static void write_origin(struct assay_cbor_writer *writer,
                         const struct assay_post_origin *origin)
{
    assay_cbor_write_uint(writer, CAPTURE_ORIGIN);
    const size_t start = writer->len;

    assay_cbor_write_map(writer, count_origin_fields(origin));
    assay_field_write_text(writer, ORIGIN_SERVED_BY, origin->served_by);
    assay_field_write_text(writer, ORIGIN_FIRST_SEEN, origin->first_seen);
    assay_field_write_text(writer, ORIGIN_EDITED_AT, origin->edited_at);
    write_flag(writer, ORIGIN_EDITED, origin->is_edited);
    write_flag(writer, ORIGIN_TRANSLATED, origin->is_translated);
    write_flag(writer, ORIGIN_FORWARDED, origin->is_forwarded);
    if (origin->attachment_count > 0) {
        assay_cbor_write_uint(writer, ORIGIN_ATTACHMENTS);
        assay_cbor_write_uint(writer, origin->attachment_count);
    }

    struct assay_cbor_reader value = assay_field_written(writer, start);
    (void)read_origin(&value);
    assay_field_insist(writer, &value);
}

void assay_capture_write(const struct assay_capture *capture,
                         const uint8_t salt[ASSAY_SALT_SIZE],
                         struct assay_cbor_writer *writer)
{
    const bool is_derived = assay_derived_name(capture->derived) != NULL;
    const bool has_origin = !assay_post_origin_is_empty(&capture->origin);

    assay_field_write_begin(writer,
                            2 + assay_field_given(capture->url) +
                                assay_field_given(capture->media_type) +
                                (capture->has_captured_at ? 1U : 0U) +
                                assay_field_given(capture->tool) +
                                assay_field_given(capture->title) +
                                assay_field_given(capture->author) +
                                assay_field_given(capture->published) +
                                (is_derived ? 1U : 0U) +
                                (has_origin ? 1U : 0U) +
                                (capture->title.len > ASSAY_NAME_MAX ? 1U : 0U),
                            salt);
    assay_field_write_text(writer, CAPTURE_URL, capture->url);
    assay_field_write_text(writer, CAPTURE_MEDIA_TYPE,
                           trim_media_type(capture->media_type));
    assay_cbor_write_uint(writer, CAPTURE_SIZE);
    assay_cbor_write_uint(writer, capture->size);
    assay_cbor_write_uint(writer, CAPTURE_SHA256);
    assay_cbor_write_bytes(
        writer, (struct assay_bytes){capture->sha256, ASSAY_HASH_SIZE});
    if (capture->has_captured_at) {
        assay_cbor_write_uint(writer, CAPTURE_CAPTURED_AT);
        assay_cbor_write_uint(writer, capture->captured_at_s);
    }
    assay_field_write_text(writer, CAPTURE_TOOL, capture->tool);
    assay_field_write_text(writer, CAPTURE_TITLE, beginning_of(capture->title));
    assay_field_write_text(writer, CAPTURE_AUTHOR, capture->author);
    assay_field_write_text(writer, CAPTURE_PUBLISHED, capture->published);
    write_whole_title(writer, capture->title);
    if (is_derived) {
        assay_cbor_write_uint(writer, CAPTURE_DERIVED);
        assay_cbor_write_uint(writer, capture->derived);
    }
    if (has_origin) {
        write_origin(writer, &capture->origin);
    }
}

static uint8_t to_lower(uint8_t byte)
{
    if (byte >= 'A' && byte <= 'Z') {
        return (uint8_t)(byte - 'A' + 'a');
    }
    return byte;
}

/* Whether text, of any case, has part, in lower case, at that offset. */
static bool has_at(struct assay_bytes text, size_t offset, const char *part)
{
    size_t len = strlen(part);

    if (offset > text.len || len > text.len - offset) {
        return false;
    }
    for (size_t index = 0; index < len; index++) {
        if (to_lower(text.data[offset + index]) != (uint8_t)part[index]) {
            return false;
        }
    }
    return true;
}

static bool ends_with(struct assay_bytes text, const char *part)
{
    size_t len = strlen(part);

    return len <= text.len && has_at(text, text.len - len, part);
}

bool assay_capture_is_text(struct assay_bytes media_type)
{
    struct assay_bytes name = {media_type.data, 0};

    while (name.len < media_type.len &&
           !is_one_of(media_type.data[name.len], "; \t")) {
        name.len++;
    }
    return has_at(name, 0, "text/") || ends_with(name, "/json") ||
           ends_with(name, "/xml") || ends_with(name, "+json") ||
           ends_with(name, "+xml");
}

bool assay_capture_is_media(struct assay_bytes media_type)
{
    return has_at(media_type, 0, "video/") || has_at(media_type, 0, "audio/");
}
