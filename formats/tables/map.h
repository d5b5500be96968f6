/* SPDX-License-Identifier: Apache-2.0 */
/*
 * map.h - what the columns and rating words of a file mean: as a person says,
 * or else as they usually do. docs/fact-checkers/importing.md describes the
 * lines of a map.
 */
#ifndef ASSAY_FORMATS_TABLES_MAP_H
#define ASSAY_FORMATS_TABLES_MAP_H

#include "protocol/kinds/verdict.h"
#include "protocol/reading/charset.h"
#include "vocabulary.h"

/* In place of a rating: rows with the word are left out. */
#define FMT_MAP_SKIP (ASSAY_RATING_COUNT + 1)
/* In place of a rating: the map has the line, but no answer. */
#define FMT_MAP_OPEN 255
/* Stands for an empty cell among the words. */
#define FMT_MAP_NO_WORD "(empty)"

/* Ranks below this are those of a map's lines; a map has fewer bytes. */
#define FMT_RANK_GUESSED ((size_t)1 << 24)

enum fmt_date_order { FMT_DATES_UNKNOWN, FMT_DATES_DAY, FMT_DATES_MONTH };

struct fmt_map {
    struct fmt_dictionary
        columns; /* As in vocabulary.h; later lines rank higher. */
    struct fmt_dictionary words;
    struct fmt_dictionary usual_columns;
    struct fmt_dictionary usual_words;
    struct fmt_dictionary languages;
    struct assay_buffer own_sites; /* A line for each. */
    json_t *said;                  /* The lines that fmt_map_said finds. */
    bool has_failed;
    size_t column_lines;
    bool is_from_before; /* A person kept it before imports asked questions. */
    bool keeps_sheet; /* Its file has the answer on a sheet, and its columns. */
    bool is_own;
    enum fmt_date_order dates;
    const struct assay_charset *charset; /* Of files that need one; or NULL. */
};

void fmt_map_init(struct fmt_map *map);
void fmt_map_clear(struct fmt_map *map);

/* ASSAY_E_NOMEM if anything could not be added. */
ASSAY_MUST_CHECK
enum assay_err fmt_map_err(const struct fmt_map *map);

/* Follows one line, which overrides earlier ones. False: remark has the reason.
 */
bool fmt_map_read_line(struct fmt_map *map, struct assay_bytes line,
                       struct fmt_remark *remark);

/* The value of the last line "KIND NAME = VALUE", where the kind is answer,
 * rows, claim, rating, link or note; NULL if there is none. */
const char *fmt_map_said(const struct fmt_map *map, const char *kind,
                         struct assay_bytes name);

/* What a column's name means if nobody says otherwise; or FMT_FIELD_COUNT. */
enum fmt_field fmt_map_usual_field(const struct fmt_map *map, const char *name);

#endif
