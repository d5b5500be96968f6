/* SPDX-License-Identifier: Apache-2.0 */
#include "formats/text/json_dump.h"

#include "testing.h"

#include <stdlib.h>

static void assert_dump(const char *input, enum fmt_json_style style,
                        const char *expected)
{
    json_t *value = json_loads(input, JSON_ALLOW_NUL, NULL);
    struct assay_buffer out = {0};

    fmt_json_dump(value, style, &out);
    assert_int_equal(assay_buffer_err(&out), ASSAY_OK);
    assert_int_equal(out.data[out.len - 1], '\n');
    out.data[out.len - 1] = 0;
    assert_string_equal((const char *)out.data, expected);
    assay_buffer_clear(&out);
    json_decref(value);
}

static void it_writes_what_jansson_writes(void **state)
{
    static const char input[] =
        "{\"z\\n\": [1, -9223372036854775808, 0.1, -1.7976931348623157e-308, "
        "2.0, true, false, null, [], {}, [[{\"a\": \"\"}]]],"
        "\"a\": "
        "\"\\\"\\\\/"
        "\\b\\f\\n\\r\\t\\u0000\\u001f\\u007f\\u0080\\u00e9\\u202e\\uffff\\ud80"
        "0\\udc00\\udbff\\udfff\"}";
    json_t *value = json_loads(input, JSON_ALLOW_NUL, NULL);
    char *compact = json_dumps(value, JSON_COMPACT | JSON_ENSURE_ASCII);
    char *indented = json_dumps(value, JSON_INDENT(2) | JSON_ENSURE_ASCII);

    (void)state;
    assert_non_null(compact);
    assert_dump(input, FMT_JSON_COMPACT, compact);
    assert_dump(input, FMT_JSON_INDENTED, indented);
    free(compact);
    free(indented);
    json_decref(value);
}

static void no_text_ends_a_script_element(void **state)
{
    (void)state;
    assert_dump("[\"</script>&\"]", FMT_JSON_COMPACT, "[\"\\u003c/script>&\"]");
    assert_dump("[\"</script>&\"]", FMT_JSON_INDENTED,
                "[\n  \"\\u003c/script\\u003e\\u0026\"\n]");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_writes_what_jansson_writes),
        cmocka_unit_test(no_text_ends_a_script_element),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
