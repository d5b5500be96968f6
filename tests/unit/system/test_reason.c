/* SPDX-License-Identifier: Apache-2.0 */
#include "system/reason.h"

#include "protocol/text.h"

#include "testing.h"

static void expect(const char *printed, const char *wanted)
{
    const struct system_reason reason =
        system_reason_of(assay_bytes_of(printed));

    assert_string_equal(reason.text, wanted);
}

static void the_last_line_with_words_is_kept(void **state)
{
    (void)state;
    expect(NULL, "");
    expect(" \r\n\n", "");
    expect("Opening.\r\n  Zugriff für alle gesperrt \r\n\r\n",
           "Zugriff für alle gesperrt");
}

static void nothing_can_steer_a_terminal(void **state)
{
    (void)state;
    expect("a\x1b[2J\tz", "a?[2J z");
    expect("\xc2\x9b \xff \xe2\x80\x8b", "? ? ?");
}

static void a_long_line_is_cut_between_characters(void **state)
{
    uint8_t line[2 * SYSTEM_REASON_SIZE + 1] = "a";

    (void)state;
    for (size_t at = 1; at < sizeof(line); at += 2) {
        line[at] = 0xc3;
        line[at + 1] = 0xa4;
    }
    const struct system_reason reason =
        system_reason_of((struct assay_bytes){line, sizeof(line)});

    assert_int_equal(assay_text_check(assay_bytes_of(reason.text), NULL),
                     ASSAY_OK);
    assert_string_equal(strchr(reason.text, '.'), "...");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_last_line_with_words_is_kept),
        cmocka_unit_test(nothing_can_steer_a_terminal),
        cmocka_unit_test(a_long_line_is_cut_between_characters),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
