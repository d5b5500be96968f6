/* SPDX-License-Identifier: Apache-2.0 */
#include "system/message.h"

#include "testing.h"

/* Characters of one, two, three and four bytes. */
#define TEXT "aü健😀"

__attribute__((format(printf, 3, 4))) static void print(char *out, size_t size,
                                                        const char *format, ...)
{
    va_list values;

    va_start(values, format);
    system_message_format(out, size, format, values);
    va_end(values);
}

static void a_long_message_ends_with_a_whole_character(void **state)
{
    static const char *const wanted[] = {"",   "a",    "a",    "aü",   "aü",
                                         "aü", "aü健", "aü健", "aü健", TEXT};
    char out[sizeof(TEXT)];

    (void)state;
    for (size_t size = 2; size <= sizeof(out); size++) {
        print(out, size, "%s", TEXT);
        assert_string_equal(out, wanted[size - 2]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_long_message_ends_with_a_whole_character),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
