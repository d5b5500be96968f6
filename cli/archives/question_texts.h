/* SPDX-License-Identifier: Apache-2.0 */
/*
 * question_texts.h - an import's questions and their answers in words.
 */
#ifndef ASSAY_CLI_ARCHIVES_QUESTION_TEXTS_H
#define ASSAY_CLI_ARCHIVES_QUESTION_TEXTS_H

#include "import_run.h"

/* The question as a sentence or two, which the table keeps. */
const char *cli_question_text(struct import_job *job,
                              const struct import_question *question);

/* What an answer to the question means. */
const char *cli_question_meaning(const struct import_question *question,
                                 enum import_answer answer);

#endif
