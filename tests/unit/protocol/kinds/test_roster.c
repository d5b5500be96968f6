/* SPDX-License-Identifier: Apache-2.0 */
/* Rosters, and the addresses in desk records. */
#include "protocol/kinds/fields.h"
#include "protocol/kinds/roster.h"
#include "testing.h"

#include <sodium.h>

#define RIGHT "https://desk.example/"

static const uint8_t salt[ASSAY_SALT_SIZE];
static uint8_t space[ASSAY_RECORD_MAX];
static struct assay_roster roster;

static struct assay_record finish(struct assay_cbor_writer *writer)
{
    struct assay_record record = {.payload.kind = ASSAY_KIND_ROSTER};

    assert_int_equal(assay_cbor_writer_finish(writer, &record.body), ASSAY_OK);
    return record;
}

/* Member i has bytes of that value, and only the last has an address. */
static struct assay_record roster_of(size_t count, const char *address)
{
    struct assay_cbor_writer writer;
    uint8_t id[ASSAY_ID_SIZE];

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_field_write_begin(&writer, 2, salt);
    assay_field_write_text(&writer, 1, assay_bytes_of("Coast"));
    assay_cbor_write_uint(&writer, 2);
    assay_cbor_write_array(&writer, count);
    for (size_t i = 0; i < count; i++) {
        memset(id, (int)i, sizeof(id));
        assay_cbor_write_array(&writer, i + 1 == count ? 3 : 2);
        assay_cbor_write_bytes(&writer, (struct assay_bytes){id, sizeof(id)});
        assay_cbor_write_bytes(&writer, (struct assay_bytes){id, sizeof(id)});
    }
    if (count > 0) {
        assay_cbor_write_text(&writer, assay_bytes_of(address));
    }
    return finish(&writer);
}

static size_t members_in(struct assay_record record)
{
    assert_true(assay_roster_read(&record, &roster));
    assert_true(assay_bytes_equal(roster.name, assay_bytes_of("Coast")));
    return roster.count;
}

static void a_roster_has_its_members(void **state)
{
    struct assay_id team;
    (void)state;

    assert_int_equal(members_in(roster_of(3, RIGHT)), 3);
    memset(&team, 2, sizeof(team));
    assert_ptr_equal(assay_roster_entry_of(&roster, &team), &roster.entries[2]);
    assert_true(
        assay_bytes_equal(roster.entries[2].address, assay_bytes_of(RIGHT)));
    assert_int_equal(roster.entries[1].address.len, 0);
    memset(&team, 3, sizeof(team));
    assert_null(assay_roster_entry_of(&roster, &team));
}

static void a_roster_that_is_too_long_has_no_members(void **state)
{
    (void)state;

    assert_int_equal(members_in(roster_of(ASSAY_ROSTER_MAX, RIGHT)),
                     ASSAY_ROSTER_MAX);
    assert_int_equal(members_in(roster_of(ASSAY_ROSTER_MAX + 1, RIGHT)), 0);
}

static struct assay_bytes address_in_desk_record(const char *address)
{
    static const struct assay_key node;
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_desk_write(&node, assay_bytes_of(address), salt, &writer);
    const struct assay_record record = finish(&writer);
    return assay_desk_address(&record);
}

static void a_wrong_address_is_neither_read_nor_written(void **state)
{
    static const char *const wrong[] = {"",
                                        "desk.example/",
                                        "https://desk.example",
                                        "https://ann@desk.example/",
                                        "https://desk.example/?a=/",
                                        "https://desk.example/#/",
                                        "https://desk.example/a b/"};
    (void)state;

    for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
        assert_int_equal(members_in(roster_of(2, wrong[i])), 0);
        assert_int_equal(address_in_desk_record(wrong[i]).len, 0);
    }
    assert_true(assay_bytes_equal(address_in_desk_record(RIGHT),
                                  assay_bytes_of(RIGHT)));
}

static void a_body_that_is_cut_or_missing_is_no_roster(void **state)
{
    struct assay_record record = roster_of(2, RIGHT);
    (void)state;

    while (record.body.len-- > 0) {
        assert_false(assay_roster_read(&record, &roster));
    }
    record.body = ASSAY_BYTES_NONE;
    assert_false(assay_roster_read(&record, &roster));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_roster_has_its_members),
        cmocka_unit_test(a_roster_that_is_too_long_has_no_members),
        cmocka_unit_test(a_wrong_address_is_neither_read_nor_written),
        cmocka_unit_test(a_body_that_is_cut_or_missing_is_no_roster),
    };

    if (sodium_init() < 0) {
        return 1;
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
