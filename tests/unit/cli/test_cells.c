/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/terminal/cells.h"

#include "testing.h"

/* A text as it is shown. */
struct shown {
    char text[512];
    size_t count;
    size_t width;
};

static struct shown show(const char *text)
{
    struct cli_cells cells = {
        .text = assay_bytes_of(text), .form = CLI_LINE, .is_utf8 = true};
    struct shown shown = {.count = 0};
    struct cli_charset charset;
    struct cli_cell cell;

    cli_charset_open(&charset);
    while (cli_cells_next(&cells, &cell)) {
        memcpy(shown.text + strlen(shown.text), cell.bytes, cell.len);
        shown.count++;
        shown.width += cell.width;
    }
    cli_charset_close(&charset);
    return shown;
}

static void what_spelling_needs_is_shown(void **state)
{
    static const char *const words[] = {
        "می\u200cخواهند",
        "بِ\u200cب",
        "ه\u200d.ش",
        "ශ්\u200dරී",
        "क्\u200cष",
        "അവന്\u200d",
        "ആണ്\u200c",
        "র\u200d্যাব",
        "👩🏽\u200d🚀",
        "🏳\ufe0f\u200d🌈",
        "col·legi",
        "马克·吐温",
        "🏴\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f"};
    (void)state;

    for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        struct shown shown = show(words[i]);

        assert_string_equal(shown.text, words[i]);
    }
}

/* Each of these looks like the same text without the character. */
static void the_same_characters_are_codes_elsewhere(void **state)
{
    static const char *const words[] = {
        "Har\u200dbor",   "Har\u200cbor",
        "\u200d",         "ب\u200dب",
        "د\u200cب",       "ب\u200c",
        "ب\u200c\u200cب", "क\u200dष",
        "a\u094d\u200db", "क्\u200d\u200dष",
        "👩\u200c🚀",     "👩\u200d",
        "\xff\u200d",     "🏴\U000e0068\U000e0069\U000e007f",
        "Desk · true"};
    (void)state;

    for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        struct shown shown = show(words[i]);

        assert_non_null(strstr(shown.text, "\u2039U+"));
    }
}

static void a_cell_is_what_readers_see_as_one_character(void **state)
{
    static const struct {
        const char *text;
        size_t count;
        size_t width;
    } cases[] = {{"e\u0301", 1, 1},
                 {"日本", 2, 4},
                 {"क्षि", 1, 3},
                 {"น้ำ", 1, 2},
                 {"\u1112\u1161\u11ab", 1, 2},
                 {"❤\ufe0f", 1, 2},
                 {"🇧🇷🇮🇳", 2, 4},
                 {"👨\u200d👩\u200d👧", 1, 6}};
    (void)state;

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        assert_int_equal(show(cases[i].text).count, cases[i].count);
        assert_int_equal(show(cases[i].text).width, cases[i].width);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_spelling_needs_is_shown),
        cmocka_unit_test(the_same_characters_are_codes_elsewhere),
        cmocka_unit_test(a_cell_is_what_readers_see_as_one_character),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
