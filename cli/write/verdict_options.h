/* SPDX-License-Identifier: Apache-2.0 */
/*
 * verdict_options.h - the options that give a verdict's fields. What is not
 * given stays as it is. Whatever is wrong is reported.
 */
#ifndef ASSAY_CLI_WRITE_VERDICT_OPTIONS_H
#define ASSAY_CLI_WRITE_VERDICT_OPTIONS_H

#include "record_builder.h"

enum cli_exit cli_verdict_rating(const struct cli_args *args,
                                 enum assay_rating *rating);

/* --markdown, --headline, --label, --lang, --review-url and --published. */
enum cli_exit cli_verdict_options(const struct cli_args *args,
                                  struct assay_verdict *verdict);

/* --correction or --update. */
enum cli_exit cli_verdict_change(const struct cli_args *args,
                                 struct assay_change *change);

/* The text of an option for a field. */
struct cli_field_option {
    const char *option;
    enum fmt_option_form form;
    struct assay_bytes *text;
};

/* Reads those that were given. The list ends with zeros. */
enum cli_exit cli_field_options(const struct cli_args *args,
                                const struct cli_field_option *fields);

#endif
