/* SPDX-License-Identifier: Apache-2.0 */
#include "cbor.h"

#include "cbor_head.h"
#include "check.h"
#include "text.h"

/* The initial byte of an item: three bits of type, five of information. */
constexpr unsigned MAJOR_SHIFT = 5;
constexpr unsigned MAJOR_SIMPLE = 7;
constexpr unsigned INFO_MASK = 0x1f;
constexpr unsigned INFO_FALSE = 20;
constexpr unsigned INFO_TRUE = 21;
constexpr unsigned INFO_NULL = 22;
constexpr unsigned INFO_UNDEFINED = 23;
constexpr unsigned INFO_FOLLOWS = 24; /* To 27: in 1, 2, 4 or 8 bytes. */
constexpr unsigned INFO_HALF = 25;
constexpr unsigned INFO_DOUBLE = 27;
constexpr unsigned INFO_RESERVED = 28; /* To 30. */
constexpr unsigned INFO_INDEFINITE = 31;

/* The rule that an initial byte of the type "other" breaks. */
static const char *other_rule(uint8_t initial)
{
    unsigned info = initial & INFO_MASK;

    if (initial >> MAJOR_SHIFT == MAJOR_SIMPLE) {
        /* RECORDS 1.1: "Floating-point numbers, undefined, simple values
         * other than false, true and null, and tags MUST NOT occur" */
        if (info >= INFO_HALF && info <= INFO_DOUBLE) {
            return "floating-point numbers are not allowed";
        }
        if (info == INFO_UNDEFINED) {
            return "undefined is not allowed";
        }
        if (info == INFO_INDEFINITE) {
            return "a break is not allowed, because lengths must be definite";
        }
        return "simple values other than false, true and null are not allowed";
    }
    if (info == INFO_INDEFINITE) {
        /* RECORDS 1.1: "Lengths of strings, arrays and maps MUST be
         * definite." */
        return "lengths must be definite";
    }
    return "the initial byte of an item is a reserved one";
}

/* The type that an initial byte announces. */
static inline enum assay_cbor_type initial_type(uint8_t initial)
{
    static_assert(ASSAY_CBOR_TAG == ASSAY_CBOR_UINT + MAJOR_SIMPLE - 1,
                  "the types are in the order of their numbers in CBOR");
    unsigned major = initial >> MAJOR_SHIFT;
    unsigned info = initial & INFO_MASK;

    if (major == MAJOR_SIMPLE) {
        if (info == INFO_FALSE || info == INFO_TRUE) {
            return ASSAY_CBOR_BOOL;
        }
        return info == INFO_NULL ? ASSAY_CBOR_NULL : ASSAY_CBOR_OTHER;
    }
    return info >= INFO_RESERVED
               ? ASSAY_CBOR_OTHER
               : (enum assay_cbor_type)(ASSAY_CBOR_UINT + major);
}

/* As assay_cbor_peek, but a type that has a number takes one comparison. */
static inline bool is_next(const struct assay_cbor_reader *reader,
                           enum assay_cbor_type type)
{
    if (reader->err != ASSAY_OK || assay_cbor_left(reader) == 0) {
        return false;
    }
    const uint8_t initial = reader->input.data[reader->pos];
    const unsigned major = (unsigned)type - ASSAY_CBOR_UINT;

    return major < MAJOR_SIMPLE
               ? (initial ^ major << MAJOR_SHIFT) < INFO_RESERVED
               : initial_type(initial) == type;
}

/* Returns false, so that a reader can refuse in one statement. */
[[gnu::cold]] static bool refuse(struct assay_cbor_reader *reader,
                                 enum assay_err err, const char *rule)
{
    assay_cbor_fail(reader, err, rule);
    return false;
}

/* Says why the next item is not what the rule demands. */
[[gnu::cold]] static bool refuse_type(struct assay_cbor_reader *reader,
                                      const char *rule)
{
    const enum assay_cbor_type found = assay_cbor_peek(reader);

    if (found == ASSAY_CBOR_NOTHING) {
        return refuse(reader, ASSAY_E_TRUNCATED, "an item is missing");
    }
    if (found == ASSAY_CBOR_OTHER) {
        rule = other_rule(reader->input.data[reader->pos]);
    } else if (found == ASSAY_CBOR_TAG) {
        rule = "tags are not allowed here";
    }
    return refuse(reader, ASSAY_E_MALFORMED, rule);
}

/* Reads the head of an item of one type. What a string claims is known even
 * where its bytes are not there: a claim above len_max is refused for good, so
 * that nobody waits for more input because of it. */
[[gnu::always_inline]] static inline bool
read_typed(struct assay_cbor_reader *reader, enum assay_cbor_type type,
           uint64_t len_max, const char *rule, struct assay_cbor_head *head)
{
    static const uint64_t least[] = {INFO_FOLLOWS, 0x100, 0x10000, 0x100000000};
    const bool is_string = type == ASSAY_CBOR_BYTES || type == ASSAY_CBOR_TEXT;

    if (!is_next(reader, type)) {
        return refuse_type(reader, rule);
    }
    const uint8_t *at = reader->input.data + reader->pos;
    const unsigned info = at[0] & INFO_MASK;
    uint64_t number = type == ASSAY_CBOR_BOOL ? info == INFO_TRUE : info;
    size_t size = 1;

    if (info >= INFO_FOLLOWS) {
        size += (size_t)1 << (info - INFO_FOLLOWS);
        if (size > assay_cbor_left(reader)) {
            return refuse(reader, ASSAY_E_TRUNCATED, "an item is incomplete");
        }
        number = at[1];
        for (size_t i = 2; i < size; i++) {
            number = number << 8 | at[i];
        }
        /* RECORDS 1.1: "The head of a CBOR item (the bytes that give its type
         * and a number, such as its length) MUST be the shortest that holds its
         * number." */
        if (number < least[info - INFO_FOLLOWS]) {
            return refuse(reader, ASSAY_E_MALFORMED,
                          "a number must be in its shortest form");
        }
    }
    if (is_string && number > assay_cbor_left(reader) - size) {
        return number > len_max
                   ? refuse(reader, ASSAY_E_LIMIT,
                            "a string is longer than its limit")
                   : refuse(reader, ASSAY_E_TRUNCATED, "an item is incomplete");
    }
    *head =
        (struct assay_cbor_head){type, number, is_string ? at + size : nullptr};
    reader->pos += is_string ? size + (size_t)number : size;
    return true;
}

/* The number in a head of one type; 0 after a failure. */
static inline uint64_t read_number(struct assay_cbor_reader *reader,
                                   enum assay_cbor_type type, const char *rule)
{
    struct assay_cbor_head head;

    return read_typed(reader, type, UINT64_MAX, rule, &head) ? head.value : 0;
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

enum assay_cbor_type assay_cbor_peek(const struct assay_cbor_reader *reader)
{
    if (reader->err != ASSAY_OK || assay_cbor_left(reader) == 0) {
        return ASSAY_CBOR_NOTHING;
    }
    return initial_type(reader->input.data[reader->pos]);
}

void assay_cbor_fail(struct assay_cbor_reader *reader, enum assay_err err,
                     const char *rule)
{
    assay_cbor_fail_at(reader, reader->pos, err, rule);
}

void assay_cbor_fail_at(struct assay_cbor_reader *reader, size_t offset,
                        enum assay_err err, const char *rule)
{
    ASSAY_CHECK(err != ASSAY_OK);
    ASSAY_CHECK(offset <= reader->input.len);
    if (reader->err == ASSAY_OK) {
        reader->err = err;
        reader->fault.offset = reader->base + offset;
        reader->fault.rule = rule;
    }
}

uint64_t assay_cbor_read_uint(struct assay_cbor_reader *reader)
{
    return read_number(reader, ASSAY_CBOR_UINT,
                       "an unsigned integer is expected here");
}

int64_t assay_cbor_read_int(struct assay_cbor_reader *reader)
{
    const size_t start = reader->pos;
    const bool is_negative = assay_cbor_peek(reader) == ASSAY_CBOR_NEGINT;
    const uint64_t number =
        read_number(reader, is_negative ? ASSAY_CBOR_NEGINT : ASSAY_CBOR_UINT,
                    "an integer is expected here");

    if (number > INT64_MAX) {
        assay_cbor_fail_at(reader, start, ASSAY_E_MALFORMED,
                           "the integer must fit in 64 bits with its sign");
        return 0;
    }
    return is_negative && reader->err == ASSAY_OK ? -1 - (int64_t)number
                                                  : (int64_t)number;
}

uint64_t assay_cbor_read_tag(struct assay_cbor_reader *reader)
{
    return read_number(reader, ASSAY_CBOR_TAG, "a tag is expected here");
}

bool assay_cbor_read_bool(struct assay_cbor_reader *reader)
{
    return read_number(reader, ASSAY_CBOR_BOOL,
                       "true or false is expected here") == 1;
}

void assay_cbor_read_null(struct assay_cbor_reader *reader)
{
    (void)read_number(reader, ASSAY_CBOR_NULL, "null is expected here");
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

bool assay_cbor_read_head(struct assay_cbor_reader *reader,
                          struct assay_cbor_head *head)
{
    const enum assay_cbor_type type = assay_cbor_peek(reader);

    return type == ASSAY_CBOR_NOTHING || type == ASSAY_CBOR_OTHER
               ? refuse_type(reader, nullptr)
               : read_typed(reader, type, UINT64_MAX, nullptr, head);
}

bool assay_cbor_check_text(struct assay_cbor_reader *reader,
                           const struct assay_cbor_head *head)
{
    struct assay_bytes text = {head->data, (size_t)head->value};
    struct assay_fault fault = {0, NULL};

    if (assay_text_check(text, &fault) != ASSAY_OK) {
        assay_cbor_fail_at(reader, reader->pos - text.len + fault.offset,
                           ASSAY_E_MALFORMED, fault.rule);
        return false;
    }
    return true;
}

bool assay_cbor_check_count(struct assay_cbor_reader *reader, size_t start,
                            uint64_t count, size_t item_size)
{
    if (count > assay_cbor_left(reader) / item_size) {
        assay_cbor_fail_at(reader, start, ASSAY_E_TRUNCATED,
                           "there are fewer items than announced");
        return false;
    }
    return true;
}
