/* SPDX-License-Identifier: Apache-2.0 */
#include "formats/input/media_type.h"

#include "testing.h"

static void assert_type(const char *name, const char *text, const char *type)
{
    assert_string_equal(fmt_media_type(name, assay_bytes_of(text)), type);
}

static void a_common_ending_says_the_type(void **state)
{
    (void)state;
    assert_type("a.png", "\x89PNG", "image/png");
    assert_type("A.PDF", "%PDF-1.7", "application/pdf");
    assert_type("dir.png/page.json", "{}", "application/json");
    assert_type("archive.tar.gz", "\x1f\x8b", "application/octet-stream");
}

/* What a browser is told decides how it reads bytes beyond ASCII. */
static void text_says_that_it_is_utf8_where_it_is(void **state)
{
    (void)state;
    assert_type("a.html", "<p>\xc3\xa9t\xc3\xa9", "text/html; charset=utf-8");
    assert_type("a.html", "<p>\xe9t\xe9", "text/html");
    assert_type("a.csv", "", "text/csv; charset=utf-8");
}

static void without_an_ending_the_bytes_say_it(void **state)
{
    (void)state;
    assert_type("-", "Line.\r\n\tAnother.\f", "text/plain; charset=utf-8");
    assert_type("folder.txt/page", "A \xef\xbf\xbd as such.",
                "text/plain; charset=utf-8");
    assert_type("log", "\033[1mBold", "text/plain");
    assert_type("page", "\x01", "application/octet-stream");
    assert_type("page", "\x7f", "application/octet-stream");
    assert_type("page", "caf\xe9", "text/plain");
    assert_string_equal(
        fmt_media_type("page",
                       (struct assay_bytes){(const uint8_t *)"a\0b", 3}),
        "application/octet-stream");
}

static void documents_are_known_by_name_and_by_first_bytes(void **state)
{
    static const char *const cases[][3] = {
        {"a.htm", "\ufeff\r\n<!DOCTYPE HTML>", "text/html; charset=utf-8"},
        {"a.html", "<!-- saved -->\n<html lang=fr>\xe9", "text/html"},
        {"a.html", "<meta charset=iso-2022-jp>\033$B", "text/html"},
        {"a.xht", "<?xml version='1.0'?>\n<html>", "application/xhtml+xml"},
        {"a.xml", "<?xml version='1.0'?><rss>", "application/xml"},
        {"a.svg", "<!-- drawn --><svg>", "image/svg+xml"},
        {"a.mht", "From: <Saved>\r\nContent-Type: multipart/related;\r\n b=c",
         "multipart/related"},
        {"a.eml", "Received: by a\nFrom: b\n\n<html>", "message/rfc822"},
        {"a.vtt", "WEBVTT\r\n", "text/vtt; charset=utf-8"},
        {"a.srt", "1\r\n00:00:01,000 --> 00:00:02,000", "application/x-subrip"},
        {"a.pdf", "%PDF-1.7", "application/pdf"},
        {"a.txt", "From: Oslo\nTo: Rome", "text/plain; charset=utf-8"},
        {"a.txt", "<ann> hello", "text/plain; charset=utf-8"}};
    (void)state;

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        const char *by_name =
            fmt_media_type(cases[i][0], assay_bytes_of("\xe9"));

        assert_int_equal(strncmp(by_name, cases[i][2], strlen(by_name)), 0);
        assert_type("news.php?id=7", cases[i][1], cases[i][2]);
    }
    assert_string_equal(
        fmt_media_type(
            "", (struct assay_bytes){(const uint8_t *)"\xfe\xff\0<\0p\0>", 8}),
        "text/html; charset=utf-16be");
}

static void the_bytes_overrule_a_wrong_name(void **state)
{
    (void)state;
    assert_type("a.html", "%PDF-1.7", "application/pdf");
    assert_type("a.pdf", "<html>Log in", "text/html; charset=utf-8");
    assert_type("a.html", "Content-Type: multipart/related",
                "multipart/related");
    assert_type("source.txt", "<html>", "text/plain; charset=utf-8");
}

/* A name that a person chose is no format to be parsed. */
static void odd_names_are_no_endings(void **state)
{
    (void)state;
    assert_type("", "text", "text/plain; charset=utf-8");
    assert_type(".", "text", "text/plain; charset=utf-8");
    assert_type("page.", "text", "text/plain; charset=utf-8");
    assert_type("page.pdf.unknown", "text", "text/plain; charset=utf-8");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_common_ending_says_the_type),
        cmocka_unit_test(text_says_that_it_is_utf8_where_it_is),
        cmocka_unit_test(without_an_ending_the_bytes_say_it),
        cmocka_unit_test(documents_are_known_by_name_and_by_first_bytes),
        cmocka_unit_test(the_bytes_overrule_a_wrong_name),
        cmocka_unit_test(odd_names_are_no_endings),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
