/* SPDX-License-Identifier: Apache-2.0 */
/*
 * map.h - what the columns and rating words of a file mean: as a person says,
 * or else as they usually do. docs/archives.md describes the lines of a map.
 */
#ifndef ASSAY_CLI_TABLES_MAP_H
#define ASSAY_CLI_TABLES_MAP_H

#include "protocol/kinds/verdict.h"
#include "vocabulary.h"

/* In place of a rating: rows with the word are left out. */
#define CLI_MAP_SKIP (ASSAY_RATING_COUNT + 1)
/* In place of a rating: the map has the line, but no answer. */
#define CLI_MAP_OPEN 255
/* Stands for an empty cell among the words. */
#define CLI_MAP_NO_WORD "(empty)"

enum cli_date_order { CLI_DATES_UNKNOWN, CLI_DATES_DAY, CLI_DATES_MONTH };

struct cli_map {
    struct cli_dictionary
        columns; /* As in vocabulary.h; later lines rank higher. */
    struct cli_dictionary words;
    struct cli_dictionary usual_columns;
    struct cli_dictionary usual_words;
    struct cli_dictionary languages;
    struct assay_buffer own_sites; /* A line for each. */
    size_t column_lines;
    bool is_own;
    enum cli_date_order dates;
};

void cli_map_init(struct cli_map *map);
void cli_map_clear(struct cli_map *map);

/* ASSAY_E_NOMEM if anything could not be added. */
ASSAY_MUST_CHECK
enum assay_err cli_map_err(const struct cli_map *map);

/* Follows one line, which overrides earlier ones. False: remark has the reason.
 */
bool cli_map_read_line(struct cli_map *map, struct assay_bytes line,
                       struct cli_remark *remark);

/* Finds the column of each field in a header, and returns how many it found. */
size_t cli_map_columns(const struct cli_map *map, const struct cli_row *header,
                       size_t columns_out[CLI_FIELD_COUNT]);

/* Takes the column that is full of rating words for the word, if the header
 * names none, or one with numbers. */
void cli_map_find_words(const struct cli_map *map, struct cli_table *table);

#endif
