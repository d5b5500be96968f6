/* SPDX-License-Identifier: Apache-2.0 */
/* Holds the table of fields against the protocol's structs and CBOR. */
#include "testing.h"

#include "formats/fields/body_values.h"
#include "full_check.h"

#define KEYS_MAX 24 /* Those that CBOR writes in one byte. */

enum part { CLAIM, SOURCE, VERDICT, PLACE, PART_COUNT };

static const struct {
    const char *name;
    const struct fmt_body_field *fields;
    size_t offset;
    size_t size;
} parts[PART_COUNT] = {
    {"claim", fmt_claim_fields, offsetof(struct full_check, claim),
     sizeof(struct assay_claim)},
    {"source", fmt_source_fields, offsetof(struct full_check, source),
     sizeof(struct assay_source)},
    {"verdict", fmt_verdict_fields, offsetof(struct full_check, verdict),
     sizeof(struct assay_verdict)},
    {"place", fmt_place_fields, offsetof(struct full_check, source.place),
     sizeof(struct assay_place)},
};

static const struct assay_id capture = {{1}};

struct body {
    uint8_t bytes[2048];
    size_t len;
};

struct keys {
    bool has[KEYS_MAX][KEYS_MAX]; /* By the outer and the inner key. */
};

static struct body encode(const struct full_check *check, enum part part)
{
    static const uint8_t salt[ASSAY_SALT_SIZE] = {0};
    struct assay_cbor_writer writer;
    struct assay_bytes written;
    struct body body = {.len = 0};

    assay_cbor_writer_init(&writer, body.bytes, sizeof(body.bytes));
    if (part == CLAIM) {
        assay_claim_write(&check->claim, salt, &writer);
    } else if (part == SOURCE) {
        assay_source_write(&check->source, salt, &writer);
    } else {
        assay_verdict_write(&check->verdict, salt, &writer);
    }
    assert_int_equal(assay_cbor_writer_finish(&writer, &written), ASSAY_OK);
    body.len = written.len;
    return body;
}

static enum assay_err decode(const struct body *body, enum part part,
                             struct full_check *check)
{
    const struct assay_bytes bytes = {body->bytes, body->len};

    if (part == CLAIM) {
        return assay_claim_read(bytes, &check->claim, NULL);
    }
    return part == SOURCE ? assay_source_read(bytes, &check->source, NULL)
                          : assay_verdict_read(bytes, &check->verdict, NULL);
}

static void add_row_keys(const struct fmt_body_field *fields, struct keys *keys)
{
    for (; fields->name != NULL; fields++) {
        keys->has[fields->keys[0]][fields->keys[1]] = true;
    }
}

static void add_inner_keys(struct assay_bytes value, bool has[KEYS_MAX])
{
    struct assay_cbor_reader reader;
    uint64_t key = 0;

    assay_cbor_reader_init(&reader, value);
    struct assay_cbor_map map = assay_cbor_read_map(&reader, KEYS_MAX);
    has[0] = true;
    while (assay_cbor_next_key(&reader, &map, &key)) {
        assert_true(key < KEYS_MAX);
        has[0] = false;
        has[key] = true;
        (void)assay_cbor_skip(&reader);
    }
}

/* Returns the last key. */
static uint8_t add_written_keys(const struct body *body, struct keys *keys)
{
    struct assay_cbor_reader reader;
    uint64_t key = 0;
    uint8_t last = 0;

    assay_cbor_reader_init(&reader,
                           (struct assay_bytes){body->bytes, body->len});
    struct assay_cbor_map map = assay_cbor_read_map(&reader, KEYS_MAX);
    while (assay_cbor_next_key(&reader, &map, &key)) {
        assert_true(key < KEYS_MAX);
        add_inner_keys(assay_cbor_skip(&reader), keys->has[key]);
        last = (uint8_t)key;
    }
    return last;
}

/* Sets all bytes that belong to a member. Returns how many in a row may be
 * padding all the same, since only gcc can tell. */
static size_t mark_members(struct full_check *check)
{
    memset(check, 0xff, sizeof(*check));
#if __has_builtin(__builtin_clear_padding)
    __builtin_clear_padding(check);
    return 0;
#else
    return _Alignof(struct full_check) - 1;
#endif
}

static void every_struct_member_has_a_row(void **state)
{
    (void)state;
    for (enum part part = 0; part < PART_COUNT; part++) {
        struct full_check check;
        const size_t padding_max = mark_members(&check);
        uint8_t *bytes = (uint8_t *)&check + parts[part].offset;
        size_t run = 0;

        for (const struct fmt_body_field *field = parts[part].fields;
             field->name != NULL; field++) {
            memset(bytes + field->member.offset, 0, field->member.size);
            memset(bytes + field->presence.offset, 0, field->presence.size);
        }
        for (size_t at = 0; at < parts[part].size; at++) {
            run = bytes[at] != 0 ? run + 1 : 0;
            if (run > padding_max) {
                fail_msg("struct assay_%s has a member at byte %zu. Give it a "
                         "row in formats/fields/body_fields.c.",
                         parts[part].name, at);
            }
        }
    }
}

static void the_rows_have_exactly_the_keys_that_are_written(void **state)
{
    (void)state;
    const struct full_check check = full_check_make(&capture);

    for (enum part part = 0; part < PLACE; part++) {
        const struct body body = encode(&check, part);
        struct keys written = {{{false}}};
        struct keys listed = {{{true}}}; /* Key 0 is the salt. */

        (void)add_written_keys(&body, &written);
        add_row_keys(parts[part].fields, &listed);
        if (part == SOURCE) {
            add_row_keys(fmt_place_fields, &listed);
        }
        assert_memory_equal(&written, &listed, sizeof(listed));
    }
}

static void assert_key_is_ignored(const struct body *body, enum part part,
                                  uint8_t key)
{
    /* 1, true, three texts, [1], {1: 1} and a byte string. */
    static const char *const values[] = {"\001",
                                         "\365",
                                         "\142fr",
                                         "\1442020",
                                         "\162https://a.example/",
                                         "\201\001",
                                         "\241\001\001",
                                         "\101x"};
    struct full_check read;

    for (size_t i = 0; i < sizeof(values) / sizeof(values[0]); i++) {
        struct body longer = *body;

        longer.bytes[0]++; /* The count of the map. */
        longer.bytes[longer.len++] = key;
        memcpy(longer.bytes + longer.len, values[i], strlen(values[i]));
        longer.len += strlen(values[i]);
        if (decode(&longer, part, &read) == ASSAY_OK) {
            longer = encode(&read, part);
        }
        if (memcmp(longer.bytes, body->bytes, sizeof(body->bytes)) != 0) {
            fail_msg("A %s has the key %d. Give it a row in "
                     "formats/fields/body_fields.c.",
                     parts[part].name, key);
        }
    }
}

static void no_further_key_is_read(void **state)
{
    (void)state;
    const struct full_check check = full_check_make(&capture);

    for (enum part part = 0; part < PLACE; part++) {
        const struct body body = encode(&check, part);
        struct keys keys = {{{false}}};

        for (uint8_t key = add_written_keys(&body, &keys); ++key < KEYS_MAX;) {
            assert_key_is_ignored(&body, part, key);
        }
    }
}

static void every_row_has_a_sample_and_answers_for_each_format(void **state)
{
    (void)state;
    const struct full_check check = full_check_make(&capture);

    for (enum part part = 0; part < PART_COUNT; part++) {
        const void *body = (const uint8_t *)&check + parts[part].offset;

        for (const struct fmt_body_field *field = parts[part].fields;
             field->name != NULL; field++) {
            if (!fmt_body_get(field, body).is_given) {
                fail_msg("Set %s in full_check.c.", field->name);
            }
            assert_true(field->manifest.name != NULL ||
                        field->manifest.loss != NULL);
            assert_true(field->sheet.column != NULL ||
                        field->sheet.loss != NULL);
            assert_true(field->claimreview.name != NULL ||
                        field->claimreview.loss != NULL);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_struct_member_has_a_row),
        cmocka_unit_test(the_rows_have_exactly_the_keys_that_are_written),
        cmocka_unit_test(no_further_key_is_read),
        cmocka_unit_test(every_row_has_a_sample_and_answers_for_each_format),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
