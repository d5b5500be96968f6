/* SPDX-License-Identifier: Apache-2.0 */
#include "protocol/rules/sighting.h"

#include "testing.h"

static struct assay_sighting check(const struct assay_place *place)
{
    const struct assay_page page = {
        .media_type = assay_bytes_of("text/html"),
        .bytes = assay_bytes_of("<p>Q&amp;A\n is <!-- not --> over"),
        .text = assay_bytes_of("Q&A is over"),
        .root = {7},
    };
    struct assay_sighting sighting;

    assert_int_equal(assay_sighting_check(&page, place, &sighting), ASSAY_OK);
    return sighting;
}

static enum assay_quote_state state_of(uint64_t rule, uint8_t root,
                                       const char *exact)
{
    const struct assay_place place = {
        .text_quote = {
            .rule = rule, .root = {root}, .exact = assay_bytes_of(exact)}};

    return check(&place).state;
}

static enum assay_sight sight_of(const char *prefix, const char *exact)
{
    const struct assay_place place = {.prefix = assay_bytes_of(prefix),
                                      .exact = assay_bytes_of(exact)};

    assert_int_equal(check(&place).state, ASSAY_QUOTE_FOUND);
    return check(&place).sight;
}

static void a_text_quote_needs_its_rule_root_and_bytes(void **state)
{
    (void)state;
    assert_int_equal(state_of(1, 7, "is over"), ASSAY_QUOTE_FOUND);
    assert_int_equal(state_of(2, 7, "is over"), ASSAY_QUOTE_ABSENT);
    assert_int_equal(state_of(1, 8, "is over"), ASSAY_QUOTE_ABSENT);
    assert_int_equal(state_of(1, 7, "Is over"), ASSAY_QUOTE_ABSENT);
    assert_int_equal(state_of(1, 7, "not"), ASSAY_QUOTE_ABSENT);
}

static void a_quote_of_bytes_is_seen_only_if_all_its_words_are(void **state)
{
    (void)state;
    assert_int_equal(sight_of(NULL, "Q&amp;A\n is"), ASSAY_SEEN);
    assert_int_equal(sight_of("not --> ", "over"), ASSAY_SEEN_WITHOUT_CONTEXT);
    assert_int_equal(sight_of(NULL, "is <!-- not --> over"), ASSAY_UNSEEN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_text_quote_needs_its_rule_root_and_bytes),
        cmocka_unit_test(a_quote_of_bytes_is_seen_only_if_all_its_words_are),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
