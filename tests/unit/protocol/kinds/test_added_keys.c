/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The bodies of tests/vectors/bodies/added_keys.json say what is written beside
 * them, by tests/conformance/interop/added_keys.py: a wrong value of a key
 * marked + changes nothing else.
 */
#include "kind_names.h"
#include "record_json.h"
#include "testing.h"

#include <sodium.h>

static const char *text_of(const json_t *entry, const char *member)
{
    return json_string_value(json_object_get(entry, member));
}

static const char *read_as(uint64_t kind, struct assay_bytes body,
                           json_t **says_out)
{
    static struct sample sample;
    struct assay_fault fault = {0, NULL};

    sample_make(kind, SAMPLE_MINIMAL, 0, &sample);
    sample.record.body = body;
    if (assay_body_check(&sample.record, &fault) != ASSAY_OK) {
        *says_out = json_null();
        return fault.rule;
    }
    *says_out = record_json_body(&sample.record);
    return "well-formed";
}

static void each_body_says_what_stands_beside_it(void **state)
{
    static uint8_t space[ASSAY_RECORD_MAX];
    json_t *cases =
        json_load_file(ASSAY_TEST_VECTORS "/bodies/added_keys.json", 0, NULL);
    json_t *entry;
    size_t index;
    (void)state;

    assert_true(json_array_size(cases) > 0);
    json_array_foreach(cases, index, entry)
    {
        struct assay_bytes kind = assay_bytes_of(text_of(entry, "kind"));
        json_t *says = NULL;
        const char *why = read_as(
            test_kind_by_name(kind),
            sample_hex(text_of(entry, "body"), space, sizeof(space)), &says);

        if (json_equal(says, json_object_get(entry, "says")) != 1) {
            (void)json_dumpf(says, stderr, JSON_INDENT(1) | JSON_ENCODE_ANY);
            fail_msg("%s: %s", text_of(entry, "what"), why);
        }
        json_decref(says);
    }
    json_decref(cases);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_body_says_what_stands_beside_it),
    };

    if (sodium_init() < 0) {
        return 1;
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
