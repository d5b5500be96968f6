/* SPDX-License-Identifier: Apache-2.0 */
/*
 * typed_value.h - turns a value as a person gives it into the strict form of
 * records. Options and manifests both come through here;
 * docs/reference/formats.md has the rules.
 */
#ifndef ASSAY_FORMATS_INPUT_TYPED_VALUE_H
#define ASSAY_FORMATS_INPUT_TYPED_VALUE_H

#include "../text/remark.h"

#include "protocol/err.h"

/* Forms of a value. */
enum fmt_option_form {
    FMT_TEXT_LONG,
    FMT_TEXT_EXACT, /* Quoted words: the spaces around them count. */
    FMT_TEXT_NAME,
    FMT_TEXT_TITLE,
    FMT_TEXT_URL,
    FMT_TEXT_LANG,
    FMT_TEXT_DATE,
    FMT_TEXT_TIME,   /* A date, or any number of Unix seconds. */
    FMT_TEXT_CODE,   /* An id, a number, the address of a node. */
    FMT_TEXT_CHOICE, /* One of our words, or a hash: capitals don't count. */
    FMT_TEXT_PAIR,   /* A choice, "=" and a name. */
    FMT_TEXT_PATH    /* A relative path, as any system writes it. */
};

/*
 * Converts a value; the caller frees the result. ASSAY_E_MALFORMED for an
 * address, language, date or time that is wrong or ambiguous, with the reason
 * in remark; ASSAY_E_NOMEM. On success, remark has what was assumed, if
 * anything.
 */
ASSAY_MUST_CHECK
enum assay_err fmt_typed_convert(const char *text, enum fmt_option_form form,
                                 char **value_out, struct fmt_remark *remark);

/* Whether a record can hold a converted value: plain text, neither empty nor
 * too long for its form. This is a step of its own, since a long text can still
 * be shortened in an editor. */
bool fmt_typed_fits(const char *value, enum fmt_option_form form,
                    struct fmt_remark *remark);

#endif
