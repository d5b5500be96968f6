/* SPDX-License-Identifier: Apache-2.0 */
#include "protocol/utf8.h"

#include "testing.h"

/* Characters of one, two, three and four bytes. */
#define TEXT "aü健😀"

static void a_prefix_has_the_characters_that_fit(void **state)
{
    static const size_t lens[] = {0, 1, 1, 3, 3, 3, 6, 6, 6, 6, 10, 10};

    (void)state;
    for (size_t max = 0; max < sizeof(lens) / sizeof(lens[0]); max++) {
        assert_int_equal(assay_utf8_prefix(assay_bytes_of(TEXT), max).len,
                         lens[max]);
    }
    assert_null(assay_utf8_prefix(ASSAY_BYTES_NONE, 1).data);
    assert_int_equal(assay_utf8_prefix(assay_bytes_of("\x80\x80"), 1).len, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_prefix_has_the_characters_that_fit),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
