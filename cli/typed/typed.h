/* SPDX-License-Identifier: Apache-2.0 */
/*
 * typed.h - turns a value as a person gives it into the strict form of records.
 * Options and manifests both come through here; docs/input.md has the rules.
 */
#ifndef ASSAY_CLI_TYPED_TYPED_H
#define ASSAY_CLI_TYPED_TYPED_H

#include "remark.h"

#include "protocol/err.h"

/* Forms of a value. */
enum cli_option_form {
    CLI_TEXT_LONG,
    CLI_TEXT_EXACT, /* Quoted words: the spaces around them count. */
    CLI_TEXT_NAME,
    CLI_TEXT_TITLE,
    CLI_TEXT_URL,
    CLI_TEXT_LANG,
    CLI_TEXT_DATE,
    CLI_TEXT_TIME,   /* A date, or any number of Unix seconds. */
    CLI_TEXT_CODE,   /* An id, a number, the address of a node. */
    CLI_TEXT_CHOICE, /* One of our words, or a hash: capitals don't count. */
    CLI_TEXT_PAIR,   /* A choice, "=" and a name. */
    CLI_TEXT_PATH    /* A relative path, as any system writes it. */
};

/*
 * Converts a value; the caller frees the result. ASSAY_E_MALFORMED for an
 * address, language, date or time that is wrong or ambiguous, with the reason
 * in remark; ASSAY_E_NOMEM. On success, remark has what was assumed, if
 * anything.
 */
ASSAY_MUST_CHECK
enum assay_err cli_typed_convert(const char *text, enum cli_option_form form,
                                 char **value_out, struct cli_remark *remark);

/* Whether a record can hold a converted value: plain text, neither empty nor
 * too long for its form. This is a step of its own, since a long text can still
 * be shortened in an editor. */
bool cli_typed_fits(const char *value, enum cli_option_form form,
                    struct cli_remark *remark);

#endif
