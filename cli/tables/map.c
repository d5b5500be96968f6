/* SPDX-License-Identifier: Apache-2.0 */
#include "map.h"

#include "../typed/characters.h"
#include "protocol/reading/ascii.h"

/* Rows that show what a column has. */
#define SAMPLE_ROWS 200

/* Ranks below this are those of a map's lines; a map has fewer bytes. */
#define RANK_GUESSED ((size_t)1 << 24)

static bool read_column(struct cli_map *map, struct assay_bytes name,
                        struct assay_bytes value, struct cli_remark *remark)
{
    size_t field = 0;

    while (field < CLI_FIELD_COUNT &&
           !assay_ascii_is(value, cli_field_name((enum cli_field)field))) {
        field++;
    }
    if (assay_ascii_is(value, "rating")) {
        field = CLI_FIELD_WORD;
    }
    if (field == CLI_FIELD_COUNT && !assay_ascii_is(value, "skip")) {
        return cli_remark_set(
            remark, "has an unknown field. Use claim, word, url, published, "
                    "desk, speaker, said, appearances, title, rationale, "
                    "sources, topics, language or skip.");
    }
    const size_t rank = RANK_GUESSED - ++map->column_lines;
    cli_dictionary_put(&map->columns, name, field + rank * CLI_RANK_STEP);
    return true;
}

static bool read_word(struct cli_map *map, struct assay_bytes word,
                      struct assay_bytes value, struct cli_remark *remark)
{
    size_t rating = cli_dictionary_find(&map->usual_words, value);

    if (assay_ascii_is(value, "skip")) {
        rating = CLI_MAP_SKIP;
    } else if (value.len == 0 || assay_ascii_is(value, "?")) {
        rating = CLI_MAP_OPEN;
    }
    if (rating == 0) {
        return cli_remark_set(
            remark,
            "has an unknown rating. Use true, mostly-true, mixed, misleading, "
            "mostly-false, false, unproven, satire, outdated or skip.");
    }
    cli_dictionary_put(&map->words, word, rating);
    return true;
}

static bool read_own(struct cli_map *map, struct assay_bytes value,
                     struct cli_remark *remark)
{
    if (assay_ascii_is(value, "yes") || assay_ascii_is(value, "no")) {
        map->is_own = assay_ascii_is(value, "yes");
        return true;
    }
    assay_buffer_add(&map->own_sites, value);
    assay_buffer_add_byte(&map->own_sites, '\n');
    return assay_ascii_until(value, 0, ".") < value.len ||
           cli_remark_set(remark,
                          "needs yes, no, or a site such as desk.example.");
}

static bool read_dates(struct cli_map *map, struct assay_bytes value,
                       struct cli_remark *remark)
{
    const bool is_day = assay_ascii_is(value, "day-first");

    map->dates = is_day ? CLI_DATES_DAY : CLI_DATES_MONTH;
    return is_day || assay_ascii_is(value, "month-first") ||
           cli_remark_set(remark, "needs day-first or month-first.");
}

/* A column's field and rank; 0 if its name is unknown. */
static size_t meaning_of(const struct cli_map *map, struct assay_bytes name)
{
    size_t value = cli_dictionary_find(&map->columns, name);

    if (value != 0) {
        return value;
    }
    value = cli_dictionary_find(&map->usual_columns, name);
    if (value != 0) {
        return value + RANK_GUESSED * CLI_RANK_STEP;
    }
    /* "Date (DD/MM/YYYY)". But "Reason (internal)" must not go out by a guess.
     */
    value = cli_dictionary_find(
        &map->usual_columns,
        assay_ascii_slice(name, 0, assay_ascii_until(name, 0, "([\n")));
    return value == 0 || value % CLI_RANK_STEP > CLI_FIELD_PUBLISHED
               ? 0
               : value + 2 * RANK_GUESSED * CLI_RANK_STEP;
}

static bool has_words(const struct cli_map *map, const struct cli_table *table,
                      size_t index)
{
    size_t filled = 0;
    size_t known = 0;
    size_t boolean = 0;

    for (size_t i = 0; i < table->row_count && i < SAMPLE_ROWS; i++) {
        const struct cli_row *row = &table->rows[i];
        const char *cell = index < row->count ? row->cells[index] : "";

        filled += cell[0] != '\0';
        known +=
            cli_dictionary_find(&map->usual_words, assay_bytes_of(cell)) != 0;
        /* A spreadsheet writes its tick boxes in capitals: TRUE, FALSCH. */
        boolean += cell[0] != '\0' &&
                   cell[strspn(cell, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")] == '\0';
    }
    return 2 * known > filled && boolean < filled;
}

static bool has_only_numbers(const struct cli_table *table)
{
    for (size_t i = 0; i < table->row_count && i < SAMPLE_ROWS; i++) {
        const char *cell =
            cli_table_cell(table, &table->rows[i], CLI_FIELD_WORD);

        if (cell[strspn(cell, "0123456789.,/- ")] != '\0') {
            return false;
        }
    }
    return true;
}

static bool is_given(const struct cli_map *map, const struct cli_table *table,
                     size_t index)
{
    return cli_dictionary_find(&map->columns,
                               assay_bytes_of(table->header.cells[index])) != 0;
}

void cli_map_init(struct cli_map *map)
{
    *map = (struct cli_map){.is_own = false};
    cli_vocabulary_columns(&map->usual_columns);
    cli_vocabulary_words(&map->usual_words);
    cli_vocabulary_languages(&map->languages);
}

void cli_map_clear(struct cli_map *map)
{
    cli_dictionary_clear(&map->columns);
    cli_dictionary_clear(&map->words);
    cli_dictionary_clear(&map->usual_columns);
    cli_dictionary_clear(&map->usual_words);
    cli_dictionary_clear(&map->languages);
    assay_buffer_clear(&map->own_sites);
}

enum assay_err cli_map_err(const struct cli_map *map)
{
    return map->columns.has_failed || map->words.has_failed ||
                   map->usual_columns.has_failed ||
                   map->usual_words.has_failed || map->languages.has_failed
               ? ASSAY_E_NOMEM
               : assay_buffer_err(&map->own_sites);
}

bool cli_map_read_line(struct cli_map *map, struct assay_bytes line,
                       struct cli_remark *remark)
{
    line = cli_chars_trimmed(line);
    if (line.len == 0 || line.data[0] == '#') {
        return true;
    }
    size_t sign = line.len - 1;
    while (sign > 0 && line.data[sign] != '=') {
        sign--;
    }
    const struct assay_bytes left = assay_ascii_slice(line, 0, sign);
    const size_t gap = assay_ascii_until(left, 0, " \t");
    const struct assay_bytes kind = assay_ascii_slice(left, 0, gap);
    const struct assay_bytes name =
        cli_chars_trimmed(assay_ascii_slice(left, gap, left.len));
    const struct assay_bytes value =
        cli_chars_trimmed(assay_ascii_slice(line, sign + 1, line.len));

    if (assay_ascii_is(kind, "column") && name.len > 0) {
        return read_column(map, name, value, remark);
    }
    if (assay_ascii_is(kind, "word") && name.len > 0) {
        return read_word(map, name, value, remark);
    }
    if (assay_ascii_is(kind, "own")) {
        return read_own(map, value, remark);
    }
    return assay_ascii_is(kind, "dates")
               ? read_dates(map, value, remark)
               : cli_remark_set(remark, "is unclear. Write \"column NAME = "
                                        "FIELD\" or \"word WORD = RATING\".");
}

size_t cli_map_columns(const struct cli_map *map, const struct cli_row *header,
                       size_t columns_out[CLI_FIELD_COUNT])
{
    size_t best[CLI_FIELD_COUNT] = {0};
    size_t count = 0;

    memset(columns_out, 0, sizeof(best));
    for (size_t i = 0; i < header->count; i++) {
        const size_t value = meaning_of(map, assay_bytes_of(header->cells[i]));
        const size_t field = value % CLI_RANK_STEP;

        if (value != 0 && field < CLI_FIELD_COUNT &&
            (best[field] == 0 || value < best[field])) {
            count += best[field] == 0;
            best[field] = value;
            columns_out[field] = i + 1;
        }
    }
    return count;
}

void cli_map_find_words(const struct cli_map *map, struct cli_table *table)
{
    const size_t named = table->columns[CLI_FIELD_WORD];
    size_t found = 0;
    size_t count = 0;

    if (table->columns[CLI_FIELD_RATING] != 0 || !has_only_numbers(table) ||
        (named != 0 && is_given(map, table, named - 1))) {
        return;
    }
    for (size_t i = 0; i < table->header.count; i++) {
        if (!is_given(map, table, i) && has_words(map, table, i)) {
            found = i + 1;
            count++;
        }
    }
    if (count != 1) {
        return;
    }
    for (size_t field = 0; field < CLI_FIELD_COUNT; field++) {
        if (table->columns[field] == found) {
            table->columns[field] = 0;
        }
    }
    table->columns[CLI_FIELD_WORD] = found;
}
