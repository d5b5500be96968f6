/* SPDX-License-Identifier: Apache-2.0 */
/*
 * json.h - prints the JSON document of a command.
 */
#ifndef ASSAY_CLI_RENDER_JSON_H
#define ASSAY_CLI_RENDER_JSON_H

#include "../command.h"
#include "formats/text/json_writer.h"

/* Writes a document to standard output and frees it. Reports a failure. */
enum cli_exit cli_doc_print(struct fmt_doc *doc, json_t *document);

/* The same in one line, for documents that follow each other. */
enum cli_exit cli_doc_print_line(struct fmt_doc *doc, json_t *document);

#endif
