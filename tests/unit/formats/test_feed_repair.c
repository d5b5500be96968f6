/* SPDX-License-Identifier: Apache-2.0 */
#include "formats/feeds/listing.h"

#include "testing.h"

#define ITEM(title, link)                                                      \
    "<item><title>" title "</title><link>" link "</link></item>"
#define FEED "<?xml version=\"1.0\"?><rss>" ITEM("Q&A", "/1") "</rss>"
#define WARNING                                                                \
    "<br />\n<b>Warning</b>: No in <b>a.php</b> on line <b>3</b><br />\n"

static enum assay_err take(void *context, const struct fmt_listed *listed)
{
    assay_buffer_add(context, assay_bytes_of(listed->url));
    assay_buffer_add_byte(context, ' ');
    return ASSAY_OK;
}

static void expect(const char *text, enum assay_err err, const char *urls)
{
    struct assay_buffer found = {0};
    struct fmt_listing listing = {.context = &found, .take = take};

    assert_int_equal(fmt_listing_read(&listing, assay_bytes_of(text)), err);
    assay_buffer_add_byte(&found, 0);
    assert_string_equal((const char *)found.data, urls);
    assay_buffer_clear(&found);
}

static void stray_characters_hide_no_entry(void **state)
{
    (void)state;
    expect("<rss>" ITEM("& &; &#; &what; &nbsp; &lt;", "/1") "</rss>", ASSAY_OK,
           "/1 ");
    expect(
        "<rss>" ITEM("\b&#8;&#xffff;\xef\xbf\xbe<![CDATA[\f]]>", "/1") "</rss>",
        ASSAY_OK, "/1 ");
}

static void addresses_keep_their_meaning(void **state)
{
    (void)state;
    expect("<urlset><url><loc>/&eacute;?a&reg_id=1&amp;b&#038;c</loc></url></"
           "urlset>",
           ASSAY_OK, "/\u00e9?a&reg_id=1&b&c ");
    expect("<rss>" ITEM("", "<![CDATA[/?a&b]]>") "</rss>", ASSAY_OK, "/?a&b ");
    expect("<feed><!-- <![CDATA[ --><entry><link "
           "href='/?a&copy=&apos;'/></entry></feed>",
           ASSAY_OK, "/?a&copy=' ");
}

static void warnings_around_a_feed_are_passed_over(void **state)
{
    (void)state;
    expect(WARNING FEED WARNING, ASSAY_OK, "/1 ");
    expect("<a:feed>" ITEM("", "/1") "<rss></rss></a:feed>", ASSAY_OK, "/1 ");
    expect("Notice: caf\xe9 in a.php on line 3 " FEED, ASSAY_OK, "/1 ");
}

static void a_page_or_sheet_that_quotes_a_feed_is_none(void **state)
{
    (void)state;
    expect(WARNING "<html><textarea>\n" FEED, ASSAY_OK, "");
    expect("claim,rating\nIt says " FEED ",False", ASSAY_OK, "");
}

static void cuts_and_limits_are_still_reported(void **state)
{
    (void)state;
    expect(WARNING "<rss>" ITEM("&", "/1") "<item><link>/2&am",
           ASSAY_E_MALFORMED, "/1 ");
    expect(WARNING
           "<?xml version='1.0'?><!DOCTYPE rss [<!ENTITY a 'b'>]><rss/>",
           ASSAY_E_LIMIT, "");
}

static void repairs_hold_across_pieces(void **state)
{
    struct assay_buffer text = {0};
    struct assay_buffer urls = {0};
    (void)state;

    assay_buffer_add(&text, assay_bytes_of("<rss>"));
    for (size_t i = 0; i < 20000; i++) {
        assay_buffer_add(&text, assay_bytes_of(ITEM(
                                    "\b", "/&amp;&<![CDATA[&&&&]]>&eacute;")));
        assay_buffer_add(&urls, assay_bytes_of("/&&&&&&\u00e9 "));
    }
    assay_buffer_add(&text, assay_bytes_of("</rss>"));
    assay_buffer_add_byte(&text, 0);
    assay_buffer_add_byte(&urls, 0);
    expect((const char *)text.data, ASSAY_OK, (const char *)urls.data);
    assay_buffer_clear(&text);
    assay_buffer_clear(&urls);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(stray_characters_hide_no_entry),
        cmocka_unit_test(addresses_keep_their_meaning),
        cmocka_unit_test(warnings_around_a_feed_are_passed_over),
        cmocka_unit_test(a_page_or_sheet_that_quotes_a_feed_is_none),
        cmocka_unit_test(cuts_and_limits_are_still_reported),
        cmocka_unit_test(repairs_hold_across_pieces),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
