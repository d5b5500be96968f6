/* SPDX-License-Identifier: Apache-2.0 */
#include "system/array.h"

#include "testing.h"

static void push_keeps_the_items_wherever_the_count_was_lowered(void **state)
{
    size_t *items = NULL;

    (void)state;
    for (size_t kept = 0; kept < 70; kept++) {
        size_t count = kept;

        for (size_t i = kept; i < 300; i++) {
            assert_int_equal(SYSTEM_ARRAY_PUSH(items, count, &i), ASSAY_OK);
        }
        assert_int_equal(count, 300);
        for (size_t i = 0; i < count; i++) {
            assert_int_equal(items[i], i);
        }
    }
    free(items);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(push_keeps_the_items_wherever_the_count_was_lowered),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
