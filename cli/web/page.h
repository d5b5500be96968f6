/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page.h - captures the page at a web address.
 */
#ifndef ASSAY_CLI_WEB_PAGE_H
#define ASSAY_CLI_WEB_PAGE_H

#include "keep.h"

/* Whether a word of the command line is a web address, not a file. */
bool cli_page_is_address(const char *word);

/* Fetches the page as the options say, and keeps it. */
enum cli_exit cli_page_capture(const struct cli_keeper *keeper,
                               const char *url);

#endif
