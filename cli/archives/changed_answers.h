/* SPDX-License-Identifier: Apache-2.0 */
/*
 * changed_answers.h - lets a person take back the "skip" that has settled an
 * article of a website.
 */
#ifndef ASSAY_CLI_ARCHIVES_CHANGED_ANSWERS_H
#define ASSAY_CLI_ARCHIVES_CHANGED_ANSWERS_H

#include "../command.h"
#include "inputs.h"

/* Notes which answers could bring back the rows that the plan leaves out. */
void cli_answers_remember(const struct cli_inputs *inputs);

/* Before a visit: reopens the articles for which the map has such an answer. */
enum cli_exit cli_answers_reopen(const struct cli_inputs *inputs);

/* Names each --answer with a code whose question the plan doesn't have. */
void cli_answers_note_unused(const struct import_job *job,
                             const struct cli_args *args);

#endif
