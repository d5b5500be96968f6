/* SPDX-License-Identifier: Apache-2.0 */
#include "store/url/split.h"
#include "testing.h"
#include "web/assets.h"
#include "web/html/html.h"
#include "web/pages/parts.h"

#include <pthread.h>
#include <stdlib.h>

#include <jansson.h>

static void expect_in(struct web_language language, struct web_value value,
                      const char *wanted)
{
    struct assay_buffer out = {0};
    struct web_html html = {.out = &out, .language = language};

    WEB_HTML(&html, "{}", value);
    assay_buffer_add_byte(&out, 0);
    assert_string_equal((const char *)out.data, wanted);
    assay_buffer_clear(&out);
}

static void expect(const char *tag, struct web_value value, const char *wanted)
{
    expect_in(web_language_find(tag), value, wanted);
}

static void *say_one_check(void *out)
{
    struct web_html html = {.out = out, .language = web_language_find("de")};

    WEB_HTML(&html, "{}", WEB_SAY("tree.count", web_count(1)));
    assay_buffer_add_byte(out, 0);
    return NULL;
}

/* This test comes first, while nothing is loaded. */
static void threads_share_the_first_use(void **state)
{
    enum { COUNT = 4 };
    struct assay_buffer out[COUNT] = {0};
    pthread_t threads[COUNT];

    (void)state;
    for (size_t i = 0; i < COUNT; i++) {
        assert_int_equal(
            pthread_create(&threads[i], NULL, say_one_check, &out[i]), 0);
    }
    for (size_t i = 0; i < COUNT; i++) {
        assert_int_equal(pthread_join(threads[i], NULL), 0);
        assert_string_equal((const char *)out[i].data, "Eine Quelle");
        assay_buffer_clear(&out[i]);
    }
}

static void text_is_escaped(void **state)
{
    (void)state;
    expect("en", web_string("<a b='c'>\"&{}"),
           "&lt;a b=&#39;c&#39;&gt;&quot;&amp;{}");
    expect("en", web_string("\x01\xff\xef\xbf\xbf"),
           "[U+0001]\xef\xbf\xbd[U+FFFF]");
    expect("en", web_string("x\xe2\x80\x8cy"), "x\xe2\x80\x8cy");
    expect("en", web_string(NULL), "");
    expect("en", WEB_SAY("quoted", web_string("<{text}")), "“&lt;{text}”");
}

static void only_web_addresses_become_links(void **state)
{
    (void)state;
    expect("en", web_url(assay_bytes_of("javascript:alert(1)")), "#");
    expect("en", web_url(assay_bytes_of("//a.example/")), "#");
    expect("en", web_url(assay_bytes_of("https://a.example/?a&'")),
           "https://a.example/?a&amp;&#39;");
    expect("en", web_query(assay_bytes_of("a&ü \"")), "a%26%C3%BC%20%22");
    expect("en",
           web_text(store_url_site(
               assay_bytes_of("https://a.example@www.b.example/@c"))),
           "b.example");
}

static void excerpt_ends_at_a_word_or_a_letter(void **state)
{
    (void)state;
    expect("en", web_excerpt(assay_bytes_of("one two three"), 10), "one two …");
    expect("en",
           web_excerpt(assay_bytes_of("一二三四五六七八九十一二三四五"), 40),
           "一二三 …");
}

static void dates_and_numbers_follow_the_language(void **state)
{
    (void)state;
    expect("de", web_date(assay_bytes_of("2025-03-09")), "9. März 2025");
    expect("en", web_date(assay_bytes_of("2025-10")), "October 2025");
    expect("en", web_date(assay_bytes_of("2025")), "2025");
    expect("xx", web_day(0), "1 January 1970");
    expect("en", web_day(ASSAY_NUMBER_MAX), "?");
    expect("de", WEB_SAY("tree.count", web_count(1234)), "1.234 Quellen");
    expect("de", WEB_SAY("tree.count", web_count(1)), "Eine Quelle");
}

static void counts_choose_the_same_forms_as_in_javascript(void **state)
{
    json_t *all = json_load_file(ASSAY_TEST_VECTORS "/plurals.json", 0, NULL);
    struct web_language language = {0};
    json_t *example = NULL;
    const char *count = NULL;
    json_t *text = NULL;

    (void)state;
    assert_non_null(all);
    json_object_foreach(all, language.tag, example)
    {
        language.messages = json_object_get(example, "messages");
        json_object_foreach(json_object_get(example, "texts"), count, text)
        {
            expect_in(language,
                      WEB_SAY("days", web_count(strtoull(count, NULL, 10))),
                      json_string_value(text));
        }
    }
    json_decref(all);
}

static void every_message_is_found(void **state)
{
    struct web_language language;

    (void)state;
    for (size_t i = 0; web_languages_at(NULL, i, &language); i++) {
        char path[64];

        (void)snprintf(path, sizeof(path), "messages/%s.json", language.tag);
        struct assay_bytes file = web_asset_find(path)->bytes;
        json_t *all = json_loadb((const char *)file.data, file.len,
                                 JSON_REJECT_DUPLICATES, NULL);

        assert_non_null(all);
        for (void *at = json_object_iter(all); at != NULL;
             at = json_object_iter_next(all, at)) {
            struct assay_bytes key = assay_bytes_of(json_object_iter_key(at));
            const char *text = json_string_value(json_object_iter_value(at));

            assert_true(assay_bytes_equal(web_message_find(&language, key),
                                          assay_bytes_of(text)));
        }
        assert_null(web_message_find(&language, assay_bytes_of("a")).data);
        assert_null(web_message_find(&language, assay_bytes_of("zz")).data);
        json_decref(all);
    }
}

static void bundles_keep_licences_and_fit_into_a_page(void **state)
{
    const char *const paths[] = {"verify/browser.js", "verify/view/file.js"};

    (void)state;
    for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]); i++) {
        const char *script = (const char *)web_asset_find(paths[i])->bytes.data;

        assert_non_null(strstr(script, "noble-ed25519 - MIT License"));
        assert_non_null(strstr(script, "noble-hashes - MIT License"));
        assert_null(strstr(script, "\nimport "));
        /* These would change where the page's parser ends the script. */
        assert_null(strstr(script, "</script"));
        assert_null(strstr(script, "<!--"));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(threads_share_the_first_use),
        cmocka_unit_test(text_is_escaped),
        cmocka_unit_test(only_web_addresses_become_links),
        cmocka_unit_test(excerpt_ends_at_a_word_or_a_letter),
        cmocka_unit_test(dates_and_numbers_follow_the_language),
        cmocka_unit_test(counts_choose_the_same_forms_as_in_javascript),
        cmocka_unit_test(every_message_is_found),
        cmocka_unit_test(bundles_keep_licences_and_fit_into_a_page),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
