/* SPDX-License-Identifier: Apache-2.0 */
/*
 * live_page.h - captures the page at a web address.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_LIVE_PAGE_H
#define ASSAY_WORKFLOW_CAPTURE_LIVE_PAGE_H

#include "save_page.h"

/* Whether a word of the command line is a web address, not a file. */
bool capture_page_is_address(const char *word);

/* Fetches the page as the options say, and keeps it. */
enum cli_exit capture_page_capture(const struct capture_keeper *keeper,
                                   const char *url);

#endif
