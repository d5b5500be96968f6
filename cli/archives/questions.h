/* SPDX-License-Identifier: Apache-2.0 */
/*
 * questions.h - shows and asks an import's questions, on standard error.
 */
#ifndef ASSAY_CLI_ARCHIVES_QUESTIONS_H
#define ASSAY_CLI_ARCHIVES_QUESTIONS_H

#include "import_run.h"

/* Plans, and asks the person at the terminal. The answers go into the map. */
enum cli_exit cli_questions_ask(struct cli_import *import);

/* Asks for the name of an encoding; NULL if the person gives none. */
const struct assay_charset *cli_questions_encoding();

/* Shows a line of a file, and asks whether its letters are right. */
bool cli_questions_is_read_right(const char *line);

/* Shows the questions that rows wait for, and how to answer them. */
void cli_questions_print(const struct cli_import *import);

#endif
