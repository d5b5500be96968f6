/* SPDX-License-Identifier: Apache-2.0 */
#include "typed_value.h"

#include "../text/characters.h"
#include "../url/clean.h"
#include "date.h"

#include "protocol/text.h"

#include <stdlib.h>
#include <unistr.h>

#define REPLACEMENT 0xfffd

/* Takes the name of a locale, too: "pt_BR.UTF-8", "de_DE@euro". */
static bool convert_lang(char *tag, struct fmt_remark *remark)
{
    fmt_chars_narrow(tag);
    if (strpbrk(tag, ",;/") != NULL) {
        return fmt_remark_set(remark, "is a list, not a language tag. Give one "
                                      "tag, such as en or pt-BR.");
    }
    if (strcspn(tag, "_") < strcspn(tag, ".@")) {
        tag[strcspn(tag, ".@")] = '\0';
    }
    fmt_chars_replace(tag, "_", '-');
    return assay_text_is_lang(assay_bytes_of(tag)) ||
           fmt_remark_set(remark, "is not a language tag. Use the code of the "
                                  "language, such as en, hi or pt-BR.");
}

static void convert_choice(char *word)
{
    fmt_chars_narrow(word);
    fmt_chars_lower(word);
    fmt_chars_replace(word, " _", '-');
}

static void convert_pair(char *pair)
{
    char *name = strchr(pair, '=');

    if (name == NULL) {
        return;
    }
    *name++ = '\0';
    convert_choice(pair);
    fmt_chars_trim(name);
    size_t len = strlen(pair);
    pair[len] = '=';
    memmove(pair + len + 1, name, strlen(name) + 1);
}

static void convert_path(char *path)
{
    fmt_chars_trim(path);
    fmt_chars_replace(path, "\\", '/');
    if (strncmp(path, "./", 2) == 0) {
        memmove(path, path + 2, strlen(path + 2) + 1);
    }
}

/* Converts text in place, or into grown where the result can be longer. */
static bool convert(char *text, enum fmt_option_form form,
                    char grown[ASSAY_URL_MAX + 1], struct fmt_remark *remark)
{
    switch (form) {
    case FMT_TEXT_LONG:
    case FMT_TEXT_NAME:
    case FMT_TEXT_TITLE:
        fmt_chars_trim(text);
        fmt_chars_unify_lines(text);
        break;
    case FMT_TEXT_EXACT:
        fmt_chars_unify_lines(text);
        break;
    case FMT_TEXT_URL:
        return fmt_url_clean(text, grown, remark);
    case FMT_TEXT_LANG:
        return convert_lang(text, remark);
    case FMT_TEXT_DATE:
    case FMT_TEXT_TIME:
        /* Only the strict form in ASCII is Gregorian whatever its year. */
        fmt_chars_trim(text);
        if (assay_text_is_date(assay_bytes_of(text))) {
            break;
        }
        fmt_chars_narrow(text);
        return (form == FMT_TEXT_TIME && fmt_date_is_seconds(text)) ||
               fmt_date_read(text, grown, remark);
    case FMT_TEXT_CODE:
        fmt_chars_narrow(text);
        break;
    case FMT_TEXT_CHOICE:
        convert_choice(text);
        break;
    case FMT_TEXT_PAIR:
        convert_pair(text);
        break;
    case FMT_TEXT_PATH:
        convert_path(text);
        break;
    }
    return true;
}

static size_t len_max_of(enum fmt_option_form form)
{
    if (form == FMT_TEXT_LONG || form == FMT_TEXT_EXACT ||
        form == FMT_TEXT_PATH) {
        return ASSAY_TEXT_MAX;
    }
    if (form == FMT_TEXT_URL) {
        return ASSAY_URL_MAX;
    }
    return form == FMT_TEXT_TITLE ? ASSAY_TITLE_MAX : ASSAY_NAME_MAX;
}

static bool is_plain(struct assay_bytes text, struct fmt_remark *remark)
{
    struct assay_fault fault = {0, NULL};

    if (assay_text_check(text, &fault) == ASSAY_OK) {
        return true;
    }
    size_t number = u8_mbsnlen(text.data, fault.offset) + 1;
    uint32_t code_point = assay_text_next(text, &fault.offset);
    if (code_point == REPLACEMENT) {
        return fmt_remark_set(remark,
                              "is not UTF-8 at character %zu. Set your "
                              "terminal or script to UTF-8.",
                              number);
    }
    return fmt_remark_set(remark,
                          "has the control character U+%04X at character %zu. "
                          "Remove that character.",
                          (unsigned)code_point, number);
}

enum assay_err fmt_typed_convert(const char *text, enum fmt_option_form form,
                                 char **value_out, struct fmt_remark *remark)
{
    char grown[ASSAY_URL_MAX + 1] = "";
    char *value = strdup(text);

    remark->words[0] = '\0';
    if (value != NULL && !convert(value, form, grown, remark)) {
        free(value);
        return ASSAY_E_MALFORMED;
    }
    if (grown[0] != '\0') {
        free(value);
        value = strdup(grown);
    }
    if (value == NULL) {
        return ASSAY_E_NOMEM;
    }
    *value_out = value;
    return ASSAY_OK;
}

bool fmt_typed_fits(const char *value, enum fmt_option_form form,
                    struct fmt_remark *remark)
{
    const struct assay_bytes text = assay_bytes_of(value);
    const size_t len_max = len_max_of(form);

    if (text.len == 0) {
        return fmt_remark_set(remark, "is empty. Give a value.");
    }
    if (!is_plain(text, remark)) {
        return false;
    }
    /* The byte after the limit is of the first character that doesn't fit. */
    return text.len <= len_max ||
           fmt_remark_set(remark,
                          "is longer than %zu bytes. Shorten it from %zu "
                          "characters to %zu.",
                          len_max, u8_mbsnlen(text.data, text.len),
                          u8_mbsnlen(text.data, len_max + 1) - 1);
}
