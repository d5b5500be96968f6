/* SPDX-License-Identifier: Apache-2.0 */
#include "draft.h"

#include "../report.h"
#include "input.h"

#include "protocol/text.h"

static const char *form_wrong(struct assay_bytes text,
                              enum cli_option_form form)
{
    switch (form) {
    case CLI_TEXT_LONG:
        return text.len > ASSAY_TEXT_MAX ? "longer than 16384 bytes" : NULL;
    case CLI_TEXT_NAME:
        return text.len > ASSAY_NAME_MAX ? "longer than 256 bytes" : NULL;
    case CLI_TEXT_TITLE:
        return text.len > ASSAY_TITLE_MAX ? "longer than 2048 bytes" : NULL;
    case CLI_TEXT_URL:
        return assay_text_is_url(text)
                   ? NULL
                   : "not an http or https URL of at most 2048 bytes";
    case CLI_TEXT_LANG:
        return assay_text_is_lang(text) ? NULL
                                        : "not a language tag such as \"en\"";
    case CLI_TEXT_DATE:
        return assay_text_is_date(text)
                   ? NULL
                   : "not a date: YYYY, YYYY-MM, YYYY-MM-DD or "
                     "YYYY-MM-DDThh:mm:ssZ";
    }
    return NULL;
}

const char *cli_draft_text_wrong(const char *text, enum cli_option_form form)
{
    struct assay_bytes bytes = assay_bytes_of(text);
    struct assay_fault fault = {0, NULL};

    if (bytes.len == 0) {
        return "empty";
    }
    if (assay_text_check(bytes, &fault) != ASSAY_OK) {
        return "not plain text (it has control characters or is not UTF-8)";
    }
    return form_wrong(bytes, form);
}

enum cli_exit cli_draft_option(const struct cli_args *args, const char *name,
                               enum cli_option_form form,
                               struct assay_bytes *text_out)
{
    const char *value = NULL;
    enum cli_exit exit_code = cli_input_value(args, name, &value);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    if (value != NULL) {
        const char *wrong = cli_draft_text_wrong(value, form);

        if (wrong != NULL) {
            cli_report("--%s is %s", name, wrong);
            return CLI_USAGE;
        }
    }
    *text_out = assay_bytes_of(value);
    return CLI_DONE;
}
