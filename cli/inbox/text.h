/* SPDX-License-Identifier: Apache-2.0 */
/*
 * text.h - the inbox for people.
 */
#ifndef ASSAY_CLI_INBOX_TEXT_H
#define ASSAY_CLI_INBOX_TEXT_H

#include <jansson.h>

/* Prints what a document of the form assay-inbox/1 says. */
void cli_inbox_print(const json_t *document);

#endif
