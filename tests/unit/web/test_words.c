/* SPDX-License-Identifier: Apache-2.0 */
/* tests/conformance/verify/vectors.js holds JavaScript to the same examples. */
#include "formats/quote/cut.h"
#include "protocol/kinds/verdict.h"
#include "protocol/rules/joint.h"
#include "testing.h"

#include <stdio.h>

#include <jansson.h>

#define VOICES_MAX 8

static const char *text_at(const json_t *list, size_t index)
{
    return json_string_value(json_array_get(list, index));
}

/* A verdict is its team, its rating, and the origin if it repeats a check. */
static struct assay_voice voice_of(const json_t *verdict)
{
    const bool repeats = json_array_size(verdict) > 2;
    struct assay_voice voice = {
        .rating = assay_rating_by_name(assay_bytes_of(text_at(verdict, 1))),
        .part = repeats ? ASSAY_PART_REPEAT : ASSAY_PART_CHECK,
    };

    voice.team.hash[0] = (uint8_t)text_at(verdict, 0)[0];
    voice.origin.hash[0] = (uint8_t)text_at(verdict, repeats ? 2 : 0)[0];
    return voice;
}

static void headlines_count_desks_and_contradictions(void **state)
{
    json_t *all = json_load_file(ASSAY_TEST_VECTORS "/headlines.json", 0, NULL);

    (void)state;
    assert_true(json_array_size(all) > 0);
    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *example = json_array_get(all, i);
        const json_t *verdicts = json_object_get(example, "verdicts");
        const size_t count = json_array_size(verdicts);
        struct assay_voice voices[VOICES_MAX] = {0};

        assert_true(count <= VOICES_MAX);
        for (size_t at = 0; at < count; at++) {
            voices[at] = voice_of(json_array_get(verdicts, at));
        }
        const struct assay_joint joint = assay_joint_of(voices, count, NULL);
        const struct assay_summary summary = assay_joint_summary(&joint);
        assert_int_equal(summary.desk_count,
                         json_integer_value(json_object_get(example, "desks")));
        assert_int_equal(summary.contradicts,
                         json_is_true(json_object_get(example, "contradicts")));
    }
    json_decref(all);
}

static void quotes_cut_words_and_numbers(void **state)
{
    json_t *all = json_load_file(ASSAY_TEST_VECTORS "/cuts.json", 0, NULL);

    (void)state;
    assert_true(json_array_size(all) > 0);
    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *example = json_array_get(all, i);
        const size_t begin = strlen(text_at(example, 0));
        const struct fmt_range quote = {begin,
                                        begin + strlen(text_at(example, 1))};
        char text[128];

        (void)snprintf(text, sizeof(text), "%s%s%s", text_at(example, 0),
                       text_at(example, 1), text_at(example, 2));
        if (fmt_quote_is_cut(assay_bytes_of(text), quote) !=
            json_is_true(json_array_get(example, 3))) {
            fail_msg("%s", text);
        }
    }
    json_decref(all);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(headlines_count_desks_and_contradictions),
        cmocka_unit_test(quotes_cut_words_and_numbers),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
