/* SPDX-License-Identifier: Apache-2.0 */
#include "protocol/kinds/team_texts.h"

#include "body_cases.h"
#include "protocol/kinds/team.h"

static const uint8_t salt[ASSAY_SALT_SIZE];
static uint8_t out[ASSAY_RECORD_MAX];

static struct assay_bytes letters(size_t len)
{
    static uint8_t text[ASSAY_TEXT_MAX + 1];

    memset(text, 'a', sizeof(text));
    return (struct assay_bytes){text, len};
}

static enum assay_err write_method(size_t len, struct assay_bytes *body_out)
{
    struct assay_cbor_writer writer;

    assay_cbor_writer_init(&writer, out, sizeof(out));
    assay_team_text_write(ASSAY_TEAM_METHOD, letters(len), salt, &writer);
    return assay_cbor_writer_finish(&writer, body_out);
}

static void a_text_is_read_as_written_and_may_be_empty(void **state)
{
    static const size_t lens[] = {0, 1, ASSAY_TEXT_MAX};
    struct assay_bytes body;

    (void)state;
    for (size_t i = 0; i < sizeof(lens) / sizeof(lens[0]); i++) {
        assert_int_equal(write_method(lens[i], &body), ASSAY_OK);
        const struct assay_team_texts read = assay_team_texts_read(body);

        assert_non_null(read.items[ASSAY_TEAM_METHOD].data);
        assert_int_equal(read.items[ASSAY_TEAM_METHOD].len, lens[i]);
        assert_null(read.items[ASSAY_TEAM_ABOUT].data);
        assert_null(read.items[ASSAY_TEAM_CORRECTIONS].data);
    }
}

static void a_long_text_is_not_written(void **state)
{
    struct assay_bytes body;

    (void)state;
    assert_int_not_equal(write_method(ASSAY_TEXT_MAX + 1, &body), ASSAY_OK);
}

static void a_wrong_text_is_passed_over(void **state)
{
    struct assay_cbor_writer writer;
    struct assay_profile profile;
    struct assay_bytes body;

    (void)state;
    assay_cbor_writer_init(&writer, out, sizeof(out));
    assay_cbor_write_map(&writer, 4);
    assay_cbor_write_uint(&writer, 0);
    assay_cbor_write_bytes(&writer, (struct assay_bytes){salt, sizeof(salt)});
    assay_cbor_write_uint(&writer, 9);
    assay_cbor_write_uint(&writer, 1);
    assay_cbor_write_uint(&writer, 10);
    assay_cbor_write_text(&writer, letters(ASSAY_TEXT_MAX + 1));
    assay_cbor_write_uint(&writer, 11);
    assay_cbor_write_text(&writer, letters(3));
    assert_int_equal(assay_cbor_writer_finish(&writer, &body), ASSAY_OK);
    const struct assay_team_texts read = assay_team_texts_read(body);

    assert_int_equal(assay_profile_read(body, &profile, NULL), ASSAY_OK);
    assert_null(read.items[ASSAY_TEAM_ABOUT].data);
    assert_null(read.items[ASSAY_TEAM_METHOD].data);
    assert_int_equal(read.items[ASSAY_TEAM_CORRECTIONS].len, 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_text_is_read_as_written_and_may_be_empty),
        cmocka_unit_test(a_long_text_is_not_written),
        cmocka_unit_test(a_wrong_text_is_passed_over),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
