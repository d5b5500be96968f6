/* SPDX-License-Identifier: Apache-2.0 */
#include "formats/text/encoding.h"

#include "testing.h"

#include <stdlib.h>

#define SAVED(text)                                                            \
    ((struct assay_bytes){(const uint8_t *)(text), sizeof(text) - 1})

static struct fmt_remark remark;

static void gives(const char *label, struct assay_bytes bytes, const char *want)
{
    const struct assay_charset *charset =
        assay_charset_find(assay_bytes_of(label));
    char *text = NULL;

    assert_int_equal(fmt_encoding_decode(bytes, charset, &text, &remark),
                     ASSAY_OK);
    assert_string_equal(text, want);
    free(text);
}

static void refuses(struct assay_bytes bytes, const char *why)
{
    char *text = NULL;

    assert_int_equal(fmt_encoding_decode(bytes, NULL, &text, &remark),
                     ASSAY_E_MALFORMED);
    assert_non_null(strstr(remark.words, why));
}

static void unicode_needs_no_name(void **state)
{
    (void)state;
    gives("", SAVED(""), "");
    gives("", SAVED("\ufeffné \ufffd\x1a"), "né \ufffd");
    gives("", SAVED("\xff\xfen\0\xe9\0"), "né");
    gives("koi8-r", SAVED("\xfe\xff\0n\0\xe9"), "né");
}

static void other_encodings_must_be_named(void **state)
{
    (void)state;
    gives("windows-1251", SAVED("\xec\xee\xf1\xf2"), "мост");
    gives("windows-1252", SAVED("na\xe7\xe3o \x80"), "nação €");
    gives("utf-16le", SAVED("n\0o\0"), "no");
    gives("iso-2022-jp", SAVED("\x1b$B66\x1b(B"), "橋");
    refuses(SAVED("\n\xec\xee\xf1\xf2"), "not valid UTF-8 in line 2");
    refuses(SAVED("na\xe7\xe3o"), "not valid UTF-8");
    refuses(SAVED("n\0o\0"), "UTF-16 without a byte-order mark");
}

static void a_name_never_garbles_utf8(void **state)
{
    (void)state;
    gives("windows-1252", SAVED("daně"), "daně");
    gives("utf-16le", SAVED("no"), "no");
    assert_false(fmt_encoding_needs_name(SAVED("мост \xe9")));
}

static void a_few_words_in_gbk_are_not_taken_for_utf8(void **state)
{
    char *text = NULL;

    (void)state;
    gives("gbk", SAVED("\xd2\xbd\xd4\xba\xd1\xa7\xd0\xa3\xd1\xa7\xc9\xfa"),
          "医院学校学生");
    gives("gbk", SAVED("医院"), "医院");
    assert_int_equal(
        fmt_encoding_decode(SAVED("\xce\xaa\xca\xb2\xc3\xb4"),
                            assay_charset_find(assay_bytes_of("gbk")), &text,
                            &remark),
        ASSAY_E_MALFORMED);
    assert_non_null(strstr(remark.words, "may be gbk or UTF-8"));
}

static void damaged_text_is_refused(void **state)
{
    (void)state;
    refuses(SAVED("one\0"), "zero byte");
    refuses(SAVED("\xff\xfen\0o"), "not valid utf-16le in line 1");
    refuses(SAVED("\ufeff\n\xe9"), "not valid UTF-8 in line 2");
}

static void the_sample_has_the_most_different_letters(void **state)
{
    (void)state;
    assert_true(assay_bytes_equal(
        fmt_encoding_sample(SAVED("A\r\n\xe1\xe1\xe1\r\nob\xe8 \xec\r\nZ")),
        SAVED("ob\xe8 \xec")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(unicode_needs_no_name),
        cmocka_unit_test(other_encodings_must_be_named),
        cmocka_unit_test(a_name_never_garbles_utf8),
        cmocka_unit_test(a_few_words_in_gbk_are_not_taken_for_utf8),
        cmocka_unit_test(damaged_text_is_refused),
        cmocka_unit_test(the_sample_has_the_most_different_letters),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
