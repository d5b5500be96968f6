/* SPDX-License-Identifier: Apache-2.0 */
#include "cbor.h"

#include "cbor_head.h"
#include "check.h"

/* In an initial byte: the number is in the next byte. Less is the number. */
#define NUMBER_FOLLOWS 24U

/* The initial byte of a type's number 0; no byte if the type has no numbers. */
static inline unsigned initial_of(enum assay_cbor_type type)
{
    static const unsigned initials[] = {
        [ASSAY_CBOR_UINT] = 0x00,  [ASSAY_CBOR_NEGINT] = 0x20,
        [ASSAY_CBOR_BYTES] = 0x40, [ASSAY_CBOR_TEXT] = 0x60,
        [ASSAY_CBOR_ARRAY] = 0x80, [ASSAY_CBOR_MAP] = 0xa0,
        [ASSAY_CBOR_TAG] = 0xc0,   [ASSAY_CBOR_BOOL] = 0x100,
        [ASSAY_CBOR_NULL] = 0x100};

    return initials[type];
}

/* Nearly all heads have a number below 256, and need no call to libcbor. Any
 * other head, and any fault, leaves the reader as it was. */
static inline bool read_short_head(struct assay_cbor_reader *reader,
                                   enum assay_cbor_type type,
                                   struct assay_cbor_head *head)
{
    if (reader->err != ASSAY_OK || assay_cbor_left(reader) < 2) {
        return false;
    }
    const bool is_string = type == ASSAY_CBOR_BYTES || type == ASSAY_CBOR_TEXT;
    const uint8_t *at = reader->input.data + reader->pos;
    unsigned number = at[0] ^ initial_of(type);
    size_t size = 1;

    if (number == NUMBER_FOLLOWS && at[1] >= NUMBER_FOLLOWS) {
        number = at[size++];
    } else if (number >= NUMBER_FOLLOWS) {
        return false;
    }
    if (is_string && number > assay_cbor_left(reader) - size) {
        return false;
    }
    *head =
        (struct assay_cbor_head){type, number, is_string ? at + size : NULL};
    reader->pos += is_string ? size + number : size;
    return true;
}

static bool read_any_head(struct assay_cbor_reader *reader,
                          enum assay_cbor_type type, uint64_t len_max,
                          const char *rule, struct assay_cbor_head *head)
{
    enum assay_cbor_type found = assay_cbor_peek(reader);

    if (found == ASSAY_CBOR_TAG && type != ASSAY_CBOR_TAG) {
        rule = "tags are not allowed here";
    }
    if (found != type && found != ASSAY_CBOR_OTHER &&
        found != ASSAY_CBOR_NOTHING) {
        assay_cbor_fail(reader, ASSAY_E_MALFORMED, rule);
        return false;
    }
    return assay_cbor_read_head(reader, len_max, head);
}

/* Reads an item of one type. */
static inline bool read_typed(struct assay_cbor_reader *reader,
                              enum assay_cbor_type type, uint64_t len_max,
                              const char *rule, struct assay_cbor_head *head)
{
    return read_short_head(reader, type, head) ||
           read_any_head(reader, type, len_max, rule, head);
}

static struct assay_bytes read_string(struct assay_cbor_reader *reader,
                                      enum assay_cbor_type type, size_t len_max,
                                      const char *rule)
{
    struct assay_cbor_head head;
    size_t start = reader->pos;

    if (!read_typed(reader, type, len_max, rule, &head)) {
        return ASSAY_BYTES_NONE;
    }
    if (head.value > len_max) {
        assay_cbor_fail_at(reader, start, ASSAY_E_LIMIT,
                           "a string is longer than its limit");
        return ASSAY_BYTES_NONE;
    }
    if (type == ASSAY_CBOR_TEXT && !assay_cbor_check_text(reader, &head)) {
        return ASSAY_BYTES_NONE;
    }
    return (struct assay_bytes){head.data, (size_t)head.value};
}

static size_t read_count(struct assay_cbor_reader *reader,
                         enum assay_cbor_type type, size_t count_max,
                         size_t item_size)
{
    struct assay_cbor_head head;
    size_t start = reader->pos;
    const char *rule = type == ASSAY_CBOR_MAP ? "a map is expected here"
                                              : "an array is expected here";

    if (!read_typed(reader, type, UINT64_MAX, rule, &head)) {
        return 0;
    }
    if (head.value > count_max) {
        assay_cbor_fail_at(reader, start, ASSAY_E_LIMIT,
                           "there are more items than the limit");
        return 0;
    }
    if (!assay_cbor_check_count(reader, start, head.value, item_size)) {
        return 0;
    }
    return (size_t)head.value;
}

void assay_cbor_reader_init(struct assay_cbor_reader *reader,
                            struct assay_bytes input)
{
    assay_cbor_reader_init_at(reader, input, 0);
}

void assay_cbor_reader_init_at(struct assay_cbor_reader *reader,
                               struct assay_bytes input, size_t base)
{
    ASSAY_CHECK(input.data != NULL || input.len == 0);
    *reader = (struct assay_cbor_reader){
        .input = input,
        .base = base,
        .err = ASSAY_OK,
    };
}

enum assay_err assay_cbor_reader_finish(struct assay_cbor_reader *reader,
                                        struct assay_fault *fault_out)
{
    /* RECORDS 1.1: "An input, and a byte string that holds CBOR, MUST have
     * exactly one item, with no bytes after it." */
    if (assay_cbor_left(reader) > 0) {
        assay_cbor_fail(reader, ASSAY_E_MALFORMED,
                        "nothing may follow the last item");
    }
    if (reader->err != ASSAY_OK && fault_out != NULL) {
        *fault_out = reader->fault;
    }
    return reader->err;
}

uint64_t assay_cbor_read_uint(struct assay_cbor_reader *reader)
{
    struct assay_cbor_head head;

    if (!read_typed(reader, ASSAY_CBOR_UINT, UINT64_MAX,
                    "an unsigned integer is expected here", &head)) {
        return 0;
    }
    return head.value;
}

int64_t assay_cbor_read_int(struct assay_cbor_reader *reader)
{
    struct assay_cbor_head head;
    size_t start = reader->pos;
    enum assay_cbor_type type = assay_cbor_peek(reader);

    if (type != ASSAY_CBOR_NEGINT) {
        type = ASSAY_CBOR_UINT;
    }
    if (!read_typed(reader, type, UINT64_MAX, "an integer is expected here",
                    &head)) {
        return 0;
    }
    if (head.value > INT64_MAX) {
        assay_cbor_fail_at(reader, start, ASSAY_E_MALFORMED,
                           "the integer must fit in 64 bits with its sign");
        return 0;
    }
    return type == ASSAY_CBOR_UINT ? (int64_t)head.value
                                   : -1 - (int64_t)head.value;
}

uint64_t assay_cbor_read_tag(struct assay_cbor_reader *reader)
{
    struct assay_cbor_head head;

    if (!read_typed(reader, ASSAY_CBOR_TAG, UINT64_MAX,
                    "a tag is expected here", &head)) {
        return 0;
    }
    return head.value;
}

bool assay_cbor_read_bool(struct assay_cbor_reader *reader)
{
    struct assay_cbor_head head;

    if (!read_typed(reader, ASSAY_CBOR_BOOL, UINT64_MAX,
                    "true or false is expected here", &head)) {
        return false;
    }
    return head.value == 1;
}

void assay_cbor_read_null(struct assay_cbor_reader *reader)
{
    struct assay_cbor_head head;

    (void)read_typed(reader, ASSAY_CBOR_NULL, UINT64_MAX,
                     "null is expected here", &head);
}

struct assay_bytes assay_cbor_read_bytes(struct assay_cbor_reader *reader,
                                         size_t len_max)
{
    return read_string(reader, ASSAY_CBOR_BYTES, len_max,
                       "a byte string is expected here");
}

void assay_cbor_read_fixed(struct assay_cbor_reader *reader, uint8_t *out,
                           size_t len)
{
    struct assay_cbor_head head;
    size_t start = reader->pos;

    memset(out, 0, len);
    if (!read_typed(reader, ASSAY_CBOR_BYTES, UINT64_MAX,
                    "a byte string is expected here", &head)) {
        return;
    }
    if (head.value != len) {
        assay_cbor_fail_at(reader, start, ASSAY_E_MALFORMED,
                           "the byte string has the wrong length");
        return;
    }
    if (len > 0) {
        memcpy(out, head.data, len);
    }
}

struct assay_bytes assay_cbor_read_text(struct assay_cbor_reader *reader,
                                        size_t len_max)
{
    return read_string(reader, ASSAY_CBOR_TEXT, len_max,
                       "text is expected here");
}

size_t assay_cbor_read_array(struct assay_cbor_reader *reader, size_t count_max)
{
    return read_count(reader, ASSAY_CBOR_ARRAY, count_max, 1);
}

struct assay_cbor_map assay_cbor_read_map(struct assay_cbor_reader *reader,
                                          size_t count_max)
{
    return (struct assay_cbor_map){
        .left = read_count(reader, ASSAY_CBOR_MAP, count_max, 2),
        .next = 0,
    };
}

bool assay_cbor_next_key(struct assay_cbor_reader *reader,
                         struct assay_cbor_map *map, uint64_t *key_out)
{
    struct assay_cbor_head head;
    size_t start = reader->pos;

    if (map->left == 0 ||
        !read_typed(reader, ASSAY_CBOR_UINT, UINT64_MAX,
                    "a key of this map must be an unsigned integer", &head)) {
        return false;
    }
    /* RECORDS 1.1: "The keys of a map MUST be unique and in the bytewise
     * order of their encodings." */
    /* Nothing is larger than the largest key, which must be the last one. */
    if (head.value < map->next || (head.value == UINT64_MAX && map->left > 1)) {
        assay_cbor_fail_at(reader, start, ASSAY_E_MALFORMED,
                           "map keys must be unique and in bytewise order");
        return false;
    }
    map->left--;
    map->next = head.value == UINT64_MAX ? UINT64_MAX : head.value + 1;
    *key_out = head.value;
    return true;
}
