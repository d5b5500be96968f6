/* SPDX-License-Identifier: Apache-2.0 */
/*
 * vocabulary.h - what desks call their columns, ratings and languages.
 */
#ifndef ASSAY_CLI_TABLES_VOCABULARY_H
#define ASSAY_CLI_TABLES_VOCABULARY_H

#include "dictionary.h"
#include "table.h"

/* A column's value is its field plus its rank times this. The lower the rank,
 * which begins at 1, the surer the name. */
#define CLI_RANK_STEP (CLI_FIELD_COUNT + 1)

/* Our name for a field, in maps and in the headers that we write. */
const char *cli_field_name(enum cli_field field);

void cli_vocabulary_columns(struct cli_dictionary *columns);

/* The values are ratings. */
void cli_vocabulary_words(struct cli_dictionary *words);

/* Names of languages, and the tag for one of their values. */
void cli_vocabulary_languages(struct cli_dictionary *languages);
struct assay_bytes cli_vocabulary_tag(size_t value);

#endif
