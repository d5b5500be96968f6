/* SPDX-License-Identifier: Apache-2.0 */
/*
 * save_option.h - --save and --capture FILE, with which a claim or source
 * captures its page first.
 */
#ifndef ASSAY_CLI_CAPTURE_SAVE_OPTION_H
#define ASSAY_CLI_CAPTURE_SAVE_OPTION_H

#include "../write/statement.h"

/* clang-format off */
#define CLI_SAVE_OPTIONS \
    {"save", NULL, "fetch the page at --url, and keep a copy", false, false}, \
    {"allow-private", NULL, \
     "with --save: fetch from private networks, too", false, false}, \
    CLI_YES_OPTION
/* clang-format on */

/* Whether --capture names a file, and not a capture. */
bool cli_save_option_has_file(const struct cli_args *args);

/* Fits prepare of a statement's form. */
enum cli_exit cli_save_option_run(struct cli_statement *statement);

/* The same, but a file that another claim quotes keeps its capture, unless
 * --apart is given. A source's file never does: that would tell readers that
 * two checks rest on one private document. */
enum cli_exit cli_save_option_run_for_claim(struct cli_statement *statement);

#endif
