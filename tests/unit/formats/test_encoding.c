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

static void unicode_is_read_with_or_without_its_mark(void **state)
{
    (void)state;
    gives("", SAVED(""), "");
    gives("", SAVED("\ufeffné \ufffd\x1a"), "né \ufffd");
    gives("", SAVED("\xff\xfen\0\xe9\0"), "né");
    gives("", SAVED("n\0\xe9\0"), "né");
    gives("", SAVED("\0n\0\xe9"), "né");
    gives("koi8-r", SAVED("\xfe\xff\0n\0\xe9"), "né");
    assert_string_equal(remark.words, "");
}

static void western_text_is_read_with_a_remark(void **state)
{
    (void)state;
    gives("", SAVED("A na\xe7\xe3o \x93l\x92\xc9tat\x94 \x80"),
          "A nação “l’État” €");
    assert_non_null(strstr(remark.words, "windows-1252, as in \"nação\""));
}

static void other_code_pages_must_be_named(void **state)
{
    (void)state;
    gives("windows-1251", SAVED("\xec\xee\xf1\xf2"), "мост");
    refuses(SAVED("\n\xec\xee\xf1\xf2"), "line 2, and its encoding is unclear");
    refuses(SAVED("by\xb3o"), "unclear");      /* Polish. */
    refuses(SAVED("caf\x8e"), "unclear");      /* A Mac's. */
    refuses(SAVED("été, caf\xe9"), "unclear"); /* Partly UTF-8. */
}

static void damaged_text_is_refused(void **state)
{
    (void)state;
    refuses(SAVED("one\0"), "zero byte");
    refuses(SAVED("\xff\xfen\0o"), "not valid utf-16le in line 1");
    refuses(SAVED("\ufeff\n\xe9"), "not valid utf-8 in line 2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(unicode_is_read_with_or_without_its_mark),
        cmocka_unit_test(western_text_is_read_with_a_remark),
        cmocka_unit_test(other_code_pages_must_be_named),
        cmocka_unit_test(damaged_text_is_refused),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
