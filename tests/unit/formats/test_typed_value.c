/* SPDX-License-Identifier: Apache-2.0 */
#include "formats/input/typed_value.h"

#include "protocol/limits.h"
#include "testing.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

static struct fmt_remark remark;

static void gives(enum fmt_option_form form, const char *text, const char *want)
{
    char *value = NULL;

    if (fmt_typed_convert(text, form, &value, &remark) != ASSAY_OK) {
        fail_msg("%s %s", text, remark.words);
    }
    assert_string_equal(value, want);
    free(value);
}

static void refuses(enum fmt_option_form form, const char *text,
                    const char *why)
{
    char *value = NULL;
    enum assay_err err = fmt_typed_convert(text, form, &value, &remark);

    if (err != ASSAY_E_MALFORMED || strstr(remark.words, why) == NULL) {
        fail_msg("%s: %s", text, value != NULL ? value : remark.words);
    }
}

static void a_day_is_read_as_people_write_it(void **state)
{
    static const char *const days[] = {"2024-03-04",
                                       " 2024-3-4\r\n",
                                       "2024/03/04",
                                       "20240304",
                                       "4.3.2024",
                                       "2024. 3. 4.",
                                       "04-MAR-2024",
                                       "March 4, 2024",
                                       "Mar. 4th, 2024",
                                       "Monday, the 4th of March 2024",
                                       "4. MÄRZ 2024",
                                       "4. Ma\u0308rz 2024",
                                       "segunda-feira, 4 de março de 2024",
                                       "4 марта 2024 г.",
                                       "४ मार्च २०२४",
                                       "٤ مارس ٢٠٢٤",
                                       "2024年3月4日星期一",
                                       "2024년 3월 4일",
                                       "２０２４－０３－０４",
                                       "\u200e2024\u201303\u2013\u200e04"};
    (void)state;

    for (size_t i = 0; i < sizeof(days) / sizeof(days[0]); i++) {
        gives(FMT_TEXT_DATE, days[i], "2024-03-04");
        gives(FMT_TEXT_TIME, days[i], "2024-03-04");
    }
    gives(FMT_TEXT_DATE, "mar, 2 abr 2024", "2024-04-02");
    gives(FMT_TEXT_DATE, "25/3/2024", "2024-03-25");
    gives(FMT_TEXT_DATE, "3/25/2024", "2024-03-25");
    gives(FMT_TEXT_DATE, "3/3/2024", "2024-03-03");
    gives(FMT_TEXT_DATE, "Sept 2024", "2024-09");
    gives(FMT_TEXT_DATE, "9/2024", "2024-09");
    gives(FMT_TEXT_DATE, "2024年", "2024");
    gives(FMT_TEXT_DATE, "1215-06-15", "1215-06-15");
}

static void a_time_is_turned_into_utc(void **state)
{
    static const char *const times[] = {
        "2024-03-04T23:30:00.999Z",
        "2024-03-05T00:30:00+01:00",
        "2024-03-05T05:00+0530",
        "2024-03-04 18:30:00-05",
        "20240304T233000Z",
        "2024-03-04 23:30:00 UTC",
        "Mon, 04 Mar 2024 15:30:00 -0800 (PST)",
        "Tue Mar  5 00:30:00 CET 2024",
        "March 4, 2024 at 6:30\u202fp.m. EST",
        "12:30 AM GMT+1 · Mar 5, 2024",
        "5 March 2024, 5am UTC+5:30",
        "Tue Mar 05 2024 00:30:00 GMT+0100 (Central European Standard Time)",
        "2024-03-05 05:00:00 +0530 IST",
        "5.3.2024, 0.30 Uhr MEZ",
        "5 mars 2024 à 00h30 (CET)",
        "2024年3月5日 8時30分 JST",
        "5 Maret 2024 pukul 06.30 WIB",
        "4 مارس 2024 11:30 م GMT",
        "1709595000",
        "1709595000123"};
    (void)state;

    for (size_t i = 0; i < sizeof(times) / sizeof(times[0]); i++) {
        gives(FMT_TEXT_DATE, times[i], "2024-03-04T23:30:00Z");
        assert_string_equal(remark.words, "");
    }
    gives(FMT_TEXT_DATE, "2016-12-31T23:59:60Z", "2016-12-31T23:59:59Z");
    gives(FMT_TEXT_DATE, "1968-12-31T24:00Z", "1969-01-01T00:00:00Z");
    gives(FMT_TEXT_TIME, "86400", "86400");
    gives(FMT_TEXT_TIME, "20240304233000", "2024-03-04T23:30:00Z");
    assert_non_null(strstr(remark.words, "read as UTC"));
}

static void what_strftime_writes_is_read_back(void **state)
{
    char text[80];
    char want[80];
    struct tm fields;
    (void)state;

    for (time_t utc = -2000000000; utc < 2000000000; utc += 7654321) {
        const time_t local = utc - 12600;

        (void)strftime(want, sizeof(want), "%FT%TZ", gmtime_r(&utc, &fields));
        (void)gmtime_r(&local, &fields);
        (void)strftime(text, sizeof(text), "%a, %d %b %Y %T -0330", &fields);
        gives(FMT_TEXT_DATE, text, want);
        (void)strftime(text, sizeof(text), "%A %B %e %Y %r -03:30", &fields);
        gives(FMT_TEXT_DATE, text, want);
    }
}

static void each_wrong_date_has_its_reason(void **state)
{
    static const char *const cases[][2] = {
        {"3/4/2024", "3 April 2024 or 4 March 2024"},
        {"03-04-2024 10:00", "Write 2024-04-03 or 2024-03-04"},
        {"4-Mar-24", "four digits"},
        {"March 4", "four digits"},
        {"2023-02-29", "February 2023 has no day 29"},
        {"2024-03-00", "no day 0"},
        {"2024-13-01", "no month 13"},
        {"۱۴۰۲-۱۲-۱۴", "another calendar"},
        {"4.3.2567", "another calendar"},
        {"4 listopada 2024", "October in one language and November"},
        {"2024-03-04 25:00", "time of day"},
        {"2024-03-04 13:00 am", "time of day"},
        {"2024-03-04 10:00 IST", "offset from UTC"},
        {"2024-03-04 10:00+25:00", "no time zone has"},
        {"March 2024 10:00", "no day"},
        {"45355", "number for 2024-03-04"},
        {"2024-03-04-05:00", "not a date"},
        {"3-4 March 2024", "not a date"},
        {"Mar-Apr 2024", "not a date"},
        {"before March 2024", "not a date"},
        {"2024030410", "not a date"},
        {"2024\xff", "not a date"},
        {"", "not a date"}};
    (void)state;

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        refuses(FMT_TEXT_DATE, cases[i][0], cases[i][1]);
    }
}

static void an_empty_or_long_address_is_refused(void **state)
{
    char wide[ASSAY_URL_MAX / 2] = "a.example/";
    (void)state;

    refuses(FMT_TEXT_URL, "", "http or https");
    memset(wide + strlen(wide), '|', 1000);
    refuses(FMT_TEXT_URL, wide, "3018 bytes when encoded");
}

static void codes_lose_what_keyboards_add(void **state)
{
    (void)state;
    gives(FMT_TEXT_LANG, " pt_BR", "pt-BR");
    gives(FMT_TEXT_LANG, "de_DE.UTF-8@euro", "de-DE");
    refuses(FMT_TEXT_LANG, "en_GB.UTF-8, de", "one tag");
    refuses(FMT_TEXT_LANG, "Portuguese", "code of the language");
    gives(FMT_TEXT_CODE, "\u3000１２\r", "12");
    gives(FMT_TEXT_CHOICE, "Mostly True ", "mostly-true");
    gives(FMT_TEXT_PATH, ".\\pages\\a b.html ", "pages/a b.html");
}

static void a_text_keeps_all_but_its_ends_and_line_ends(void **state)
{
    (void)state;
    gives(FMT_TEXT_LONG, "\ufeff １\u00a0a\r\nb\rc\vd\u3000",
          "１\u00a0a\nb\nc\nd");
    gives(FMT_TEXT_NAME, "അവന്\u200d ", "അവന്\u200d");
    /* These end in the last byte of a blank. */
    gives(FMT_TEXT_NAME, "\u00a0\u00e0\u00a0\u2003", "\u00e0");
    gives(FMT_TEXT_NAME, "\t\u0160\u4e00\r\n", "\u0160\u4e00");
    gives(FMT_TEXT_EXACT, " a\r\nb ", " a\nb ");
}

static void a_value_fits_up_to_its_limit(void **state)
{
    static const struct {
        enum fmt_option_form form;
        size_t len_max;
    } limits[] = {
        {FMT_TEXT_NAME, 256}, {FMT_TEXT_TITLE, 2048}, {FMT_TEXT_LONG, 16384}};
    static char text[ASSAY_TEXT_MAX + 2];
    (void)state;

    for (size_t i = 0; i < sizeof(limits) / sizeof(limits[0]); i++) {
        memset(text, 'x', limits[i].len_max);
        assert_true(fmt_typed_fits(text, limits[i].form, &remark));
        text[limits[i].len_max] = 'x';
        assert_false(fmt_typed_fits(text, limits[i].form, &remark));
    }
    for (size_t i = 0; i < 100; i++) {
        memcpy(text + 3 * i, "क", sizeof("क"));
    }
    assert_false(fmt_typed_fits(text, FMT_TEXT_NAME, &remark));
    assert_non_null(strstr(remark.words, "from 100 characters to 85"));
}

static void only_plain_text_fits(void **state)
{
    (void)state;
    assert_false(fmt_typed_fits("", FMT_TEXT_LONG, &remark));
    assert_false(fmt_typed_fits("é\033", FMT_TEXT_LONG, &remark));
    assert_non_null(strstr(remark.words, "U+001B at character 2"));
    assert_false(fmt_typed_fits("a\xff", FMT_TEXT_LONG, &remark));
    assert_non_null(strstr(remark.words, "not UTF-8"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_day_is_read_as_people_write_it),
        cmocka_unit_test(a_time_is_turned_into_utc),
        cmocka_unit_test(what_strftime_writes_is_read_back),
        cmocka_unit_test(each_wrong_date_has_its_reason),
        cmocka_unit_test(an_empty_or_long_address_is_refused),
        cmocka_unit_test(codes_lose_what_keyboards_add),
        cmocka_unit_test(a_text_keeps_all_but_its_ends_and_line_ends),
        cmocka_unit_test(a_value_fits_up_to_its_limit),
        cmocka_unit_test(only_plain_text_fits),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
