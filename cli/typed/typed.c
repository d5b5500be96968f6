/* SPDX-License-Identifier: Apache-2.0 */
#include "typed.h"

#include "address.h"
#include "characters.h"
#include "date.h"

#include "protocol/text.h"

#include <stdlib.h>
#include <unistr.h>

#define REPLACEMENT 0xfffd

/* Takes the name of a locale, too: "pt_BR.UTF-8", "de_DE@euro". */
static bool convert_lang(char *tag, struct cli_remark *remark)
{
    cli_chars_narrow(tag);
    if (strpbrk(tag, ",;/") != NULL) {
        return cli_remark_set(remark, "is a list, not a language tag. Give one "
                                      "tag, such as en or pt-BR.");
    }
    if (strcspn(tag, "_") < strcspn(tag, ".@")) {
        tag[strcspn(tag, ".@")] = '\0';
    }
    cli_chars_replace(tag, "_", '-');
    return assay_text_is_lang(assay_bytes_of(tag)) ||
           cli_remark_set(remark, "is not a language tag. Use the code of the "
                                  "language, such as en, hi or pt-BR.");
}

static void convert_choice(char *word)
{
    cli_chars_narrow(word);
    cli_chars_lower(word);
    cli_chars_replace(word, " _", '-');
}

static void convert_pair(char *pair)
{
    char *name = strchr(pair, '=');

    if (name == NULL) {
        return;
    }
    *name++ = '\0';
    convert_choice(pair);
    cli_chars_trim(name);
    size_t len = strlen(pair);
    pair[len] = '=';
    memmove(pair + len + 1, name, strlen(name) + 1);
}

static void convert_path(char *path)
{
    cli_chars_trim(path);
    cli_chars_replace(path, "\\", '/');
    if (strncmp(path, "./", 2) == 0) {
        memmove(path, path + 2, strlen(path + 2) + 1);
    }
}

/* Converts text in place, or into grown where the result can be longer. */
static bool convert(char *text, enum cli_option_form form,
                    char grown[ASSAY_URL_MAX + 1], struct cli_remark *remark)
{
    switch (form) {
    case CLI_TEXT_LONG:
    case CLI_TEXT_NAME:
    case CLI_TEXT_TITLE:
        cli_chars_trim(text);
        cli_chars_unify_lines(text);
        break;
    case CLI_TEXT_EXACT:
        cli_chars_unify_lines(text);
        break;
    case CLI_TEXT_URL:
        return cli_address_read(text, grown, remark);
    case CLI_TEXT_LANG:
        return convert_lang(text, remark);
    case CLI_TEXT_DATE:
    case CLI_TEXT_TIME:
        /* Only the strict form in ASCII is Gregorian whatever its year. */
        cli_chars_trim(text);
        if (assay_text_is_date(assay_bytes_of(text))) {
            break;
        }
        cli_chars_narrow(text);
        return (form == CLI_TEXT_TIME && cli_date_is_seconds(text)) ||
               cli_date_read(text, grown, remark);
    case CLI_TEXT_CODE:
        cli_chars_narrow(text);
        break;
    case CLI_TEXT_CHOICE:
        convert_choice(text);
        break;
    case CLI_TEXT_PAIR:
        convert_pair(text);
        break;
    case CLI_TEXT_PATH:
        convert_path(text);
        break;
    }
    return true;
}

static size_t len_max_of(enum cli_option_form form)
{
    if (form == CLI_TEXT_LONG || form == CLI_TEXT_EXACT ||
        form == CLI_TEXT_PATH) {
        return ASSAY_TEXT_MAX;
    }
    if (form == CLI_TEXT_URL) {
        return ASSAY_URL_MAX;
    }
    return form == CLI_TEXT_TITLE ? ASSAY_TITLE_MAX : ASSAY_NAME_MAX;
}

static bool is_plain(struct assay_bytes text, struct cli_remark *remark)
{
    struct assay_fault fault = {0, NULL};

    if (assay_text_check(text, &fault) == ASSAY_OK) {
        return true;
    }
    size_t number = u8_mbsnlen(text.data, fault.offset) + 1;
    uint32_t code_point = assay_text_next(text, &fault.offset);
    if (code_point == REPLACEMENT) {
        return cli_remark_set(remark,
                              "is not UTF-8 at character %zu. Set your "
                              "terminal or script to UTF-8.",
                              number);
    }
    return cli_remark_set(remark,
                          "has the control character U+%04X at character %zu. "
                          "Remove that character.",
                          (unsigned)code_point, number);
}

enum assay_err cli_typed_convert(const char *text, enum cli_option_form form,
                                 char **value_out, struct cli_remark *remark)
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

bool cli_typed_fits(const char *value, enum cli_option_form form,
                    struct cli_remark *remark)
{
    const struct assay_bytes text = assay_bytes_of(value);
    const size_t len_max = len_max_of(form);

    if (text.len == 0) {
        return cli_remark_set(remark, "is empty. Give a value.");
    }
    if (!is_plain(text, remark)) {
        return false;
    }
    /* The byte after the limit is of the first character that doesn't fit. */
    return text.len <= len_max ||
           cli_remark_set(remark,
                          "is longer than %zu bytes. Shorten it from %zu "
                          "characters to %zu.",
                          len_max, u8_mbsnlen(text.data, text.len),
                          u8_mbsnlen(text.data, len_max + 1) - 1);
}
