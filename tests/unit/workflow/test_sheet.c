/* SPDX-License-Identifier: Apache-2.0 */
#include "workflow/website/home.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define SHEETS "https://docs.google.com/spreadsheets/"

static void a_link_to_a_sheet_becomes_its_csv(void **state)
{
    static const char *const pairs[][2] = {
        {SHEETS "d/Ab1/edit?usp=sharing", SHEETS "d/Ab1/export?format=csv"},
        {SHEETS "u/1/d/Ab1/edit#gid=7", SHEETS "d/Ab1/export?format=csv&gid=7"},
        {SHEETS "d/e/2P-x/pubhtml?gid=0&single=true",
         SHEETS "d/e/2P-x/pub?output=csv&gid=0"},
        {SHEETS "d/e/2P-x/pub?output=xlsx", SHEETS "d/e/2P-x/pub?output=xlsx"},
    };
    char url[ASSAY_URL_MAX + 1];

    (void)state;
    for (size_t i = 0; i < sizeof(pairs) / sizeof(pairs[0]); i++) {
        assert_true(website_sheet_export(pairs[i][0], url));
        assert_string_equal(url, pairs[i][1]);
    }
    assert_false(
        website_sheet_export("https://a.example/spreadsheets/d/1", url));
    assert_false(
        website_sheet_export("https://docs.google.com/document/d/1", url));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_link_to_a_sheet_becomes_its_csv)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
