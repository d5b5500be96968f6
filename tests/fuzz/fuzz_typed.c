/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_typed.c - whatever is typed or saved comes out in the strict form, or is
 * refused with a reason. What is strict already stays the same. For an address,
 * that includes having no user name or password.
 */
#include "cli/terminal/spelling.h"
#include "formats/input/sniff.h"
#include "formats/input/typed_value.h"
#include "formats/text/encoding.h"
#include "formats/url/clean.h"
#include "protocol/check.h"
#include "protocol/text.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

static bool is_url_without_user(struct assay_bytes text)
{
    return assay_text_is_url(text) && !fmt_url_has_private(text);
}

static void check_form(const char *text, enum fmt_option_form form,
                       bool (*is_strict)(struct assay_bytes))
{
    const bool was_strict = is_strict(assay_bytes_of(text));
    struct fmt_remark remark;
    char *value = NULL;

    if (fmt_typed_convert(text, form, &value, &remark) != ASSAY_OK) {
        ASSAY_CHECK(!was_strict && remark.words[0] != '\0');
        return;
    }
    ASSAY_CHECK(is_strict(assay_bytes_of(value)));
    ASSAY_CHECK(fmt_typed_fits(value, form, &remark));
    ASSAY_CHECK(!was_strict || strcmp(value, text) == 0);
    free(value);
}

static void check_file(struct assay_bytes bytes)
{
    struct fmt_remark remark;
    char *text = NULL;

    if (fmt_encoding_decode(bytes, NULL, &text, &remark) == ASSAY_OK) {
        ASSAY_CHECK(assay_charset_is_utf8(assay_bytes_of(text)));
        free(text);
    } else {
        ASSAY_CHECK(remark.words[0] != '\0');
    }
    ASSAY_CHECK(fmt_sniff_binary(bytes) != NULL ||
                fmt_sniff_text(bytes) != NULL);
    for (size_t pos = 0; pos < bytes.len; pos++) {
        ASSAY_CHECK(!cli_spelling_needs(bytes, pos) || pos > 0);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    char *text = calloc(data_len + 1, 1);

    ASSAY_CHECK(text != NULL);
    if (data_len > 0) {
        memcpy(text, data, data_len);
    }
    check_form(text, FMT_TEXT_DATE, assay_text_is_date);
    check_form(text, FMT_TEXT_URL, is_url_without_user);
    check_form(text, FMT_TEXT_LANG, assay_text_is_lang);
    free(text);
    check_file((struct assay_bytes){data, data_len});
    return 0;
}
