/* SPDX-License-Identifier: Apache-2.0 */
/*
 * image_option.h - finds the claims that a picture was saved for. Failures are
 * reported here.
 */
#ifndef ASSAY_CLI_QUERY_IMAGE_OPTION_H
#define ASSAY_CLI_QUERY_IMAGE_OPTION_H

#include "search_options.h"

/* Whether an argument is a capture's id or the name of a picture's file. */
bool cli_image_is_meant(const char *text);

/* Prints the copies of such a picture, and the claims that are like its text.
 */
enum cli_exit cli_image_find(struct cli_search *search, const char *text);

#endif
