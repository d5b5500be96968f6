/* SPDX-License-Identifier: Apache-2.0 */
#include "formats/container/xml.h"

#include "protocol/buffer.h"
#include "testing.h"

static bool on_start(void *context, const char *name, const char **attributes)
{
    (void)context;
    (void)attributes;
    return strcmp(name, "stop") != 0;
}

static bool on_end(void *context, const char *name)
{
    (void)context;
    assert_string_not_equal(name, "stop");
    return true;
}

static bool on_text(void *context, struct assay_bytes piece)
{
    if (context != NULL) {
        assay_buffer_add(context, piece);
    }
    return true;
}

static const struct fmt_xml_options strict = {
    .names_max = 3, .start = on_start, .end = on_end, .text = on_text};

static enum assay_err read_text(const char *text)
{
    return fmt_xml_read(&strict, assay_bytes_of(text));
}

static enum assay_err read_repeated(const char *head, const char *part,
                                    size_t count, const char *tail)
{
    struct assay_buffer text = {0};

    assay_buffer_add(&text, assay_bytes_of(head));
    for (size_t i = 0; i < count; i++) {
        assay_buffer_add(&text, assay_bytes_of(part));
    }
    assay_buffer_add(&text, assay_bytes_of(tail));
    const enum assay_err err = fmt_xml_read(&strict, assay_buffer_bytes(&text));

    assay_buffer_clear(&text);
    return err;
}

static void refuses_what_is_cut_off(void **state)
{
    (void)state;
    assert_int_equal(read_text(""), ASSAY_E_MALFORMED);
    assert_int_equal(read_text("<a><b/>"), ASSAY_E_MALFORMED);
}

static void calls_no_hook_after_a_stop(void **state)
{
    (void)state;
    assert_int_equal(read_text("<a><stop/></a>"), ASSAY_E_STOPPED);
}

static void refuses_definitions_of_entities(void **state)
{
    (void)state;
    assert_int_equal(read_text("<!DOCTYPE a SYSTEM 'a.dtd'><a/>"), ASSAY_OK);
    assert_int_equal(read_text("<!DOCTYPE a [<!ENTITY b 'c'>]><a/>"),
                     ASSAY_E_LIMIT);
}

static void knows_only_the_entities_of_xml(void **state)
{
    const char *document = "<a>x&amp;<!-- no -->y</a>";
    struct fmt_xml_options options = strict;
    struct assay_buffer text = {0};
    (void)state;

    options.context = &text;
    assert_int_equal(read_text("<a>&nbsp;</a>"), ASSAY_E_MALFORMED);
    assert_int_equal(fmt_xml_read(&options, assay_bytes_of(document)),
                     ASSAY_OK);
    assert_true(
        assay_bytes_equal(assay_buffer_bytes(&text), assay_bytes_of("x&y")));
    assay_buffer_clear(&text);
}

static void limits_depth_and_names(void **state)
{
    (void)state;
    assert_int_equal(read_repeated("", "<a>", FMT_XML_DEPTH_MAX - 1, "<stop>"),
                     ASSAY_E_STOPPED);
    assert_int_equal(read_repeated("", "<a>", FMT_XML_DEPTH_MAX, "<stop>"),
                     ASSAY_E_LIMIT);
    assert_int_equal(read_text("<a b=''><c a=''/></a>"), ASSAY_OK);
    assert_int_equal(read_text("<a b=''><c d=''/></a>"), ASSAY_E_LIMIT);
}

static void limits_one_tag_but_not_the_document(void **state)
{
    const char *part = "12345678";
    const size_t count = FMT_XML_TAG_MAX / strlen(part);
    (void)state;

    assert_int_equal(read_repeated("<a><a b='", part, count - 2, "'/></a>"),
                     ASSAY_OK);
    assert_int_equal(read_repeated("<a b='", part, count, "'/>"),
                     ASSAY_E_LIMIT);
    assert_int_equal(read_repeated("<!--", part, count, "--><a/>"),
                     ASSAY_E_LIMIT);
    assert_int_equal(read_repeated("<a><![CDATA[", part, 2 * count, "]]></a>"),
                     ASSAY_OK);
    assert_int_equal(read_repeated("<a>", "<!--b-->", 2 * count, "</a>"),
                     ASSAY_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(refuses_what_is_cut_off),
        cmocka_unit_test(calls_no_hook_after_a_stop),
        cmocka_unit_test(refuses_definitions_of_entities),
        cmocka_unit_test(knows_only_the_entities_of_xml),
        cmocka_unit_test(limits_depth_and_names),
        cmocka_unit_test(limits_one_tag_but_not_the_document)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
