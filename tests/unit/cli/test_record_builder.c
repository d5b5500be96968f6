/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/write/record_builder.h"

#include "listen.h"
#include "testing.h"

#include <string.h>

static char said[4096];

static struct cli_builder builder;

static enum cli_exit about(uint8_t number)
{
    struct assay_id id = {{number}};
    struct listening listening;

    listen_begin(&listening);
    enum cli_exit code = cli_builder_about(&builder, ASSAY_REL_CITES, &id);
    listen_end(&listening, said, sizeof(said));
    return code;
}

/* --cite twice of one source is a slip, not a reason for refusal. */
static void what_is_named_twice_is_named_once(void **state)
{
    (void)state;
    cli_builder_begin(&builder, ASSAY_KIND_VERDICT);
    assert_int_equal(about(1), CLI_DONE);
    assert_int_equal(about(2), CLI_DONE);
    assert_int_equal(about(1), CLI_DONE);
    assert_int_equal(builder.store.about_count, 2);
}

static void more_than_a_record_may_name_is_refused(void **state)
{
    (void)state;
    cli_builder_begin(&builder, ASSAY_KIND_VERDICT);
    for (uint8_t number = 0; number < ASSAY_LIST_MAX; number++) {
        assert_int_equal(about(number), CLI_DONE);
    }
    assert_int_equal(about(ASSAY_LIST_MAX), CLI_REFUSED);
    assert_non_null(strstr(said, "at most 64"));
    assert_int_equal(builder.store.about_count, ASSAY_LIST_MAX);
}

/* One salt for two texts would let a guess at one be checked on the other. */
static void each_draft_has_a_salt_of_its_own(void **state)
{
    uint8_t first[ASSAY_SALT_SIZE];
    (void)state;

    cli_builder_begin(&builder, ASSAY_KIND_CLAIM);
    memcpy(first, builder.salt, sizeof(first));
    cli_builder_begin(&builder, ASSAY_KIND_CLAIM);
    assert_memory_not_equal(builder.salt, first, sizeof(first));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_named_twice_is_named_once),
        cmocka_unit_test(more_than_a_record_may_name_is_refused),
        cmocka_unit_test(each_draft_has_a_salt_of_its_own),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
