/* SPDX-License-Identifier: Apache-2.0 */
/*
 * For some headings, the column's contents decide. Status is the rating if it
 * has rating words and no other column is the rating. State or Stage is the
 * status if a cell has a word such as "Draft". Published, Approved and the like
 * are the status if they have only yes and no. Evidence is the rationale if it
 * has prose without addresses and no other column is the rationale.
 *
 * Without a header, the first column of sentences is the claim. A column of
 * rating words, addresses or dates is recognised if it is the only one of its
 * kind.
 */
#include "guess_columns.h"

#include "cell_kinds.h"
#include "known_exports.h"
#include "protocol/reading/ascii.h"
#include "store/url/split.h"

/* Rows that show what a column has. */
#define SAMPLE_ROWS 200

#define GUESSED (FMT_RANK_GUESSED * FMT_RANK_STEP)

/* Programs put a record's fields inside these, and a value inside those. */
static const char wrappers[] =
    "fields|node|attributes|acf|meta|data|properties";
static const char text_keys[] = "name|rendered|text|label|value|title";
static const char address_keys[] = "url|href|link";

/* What the first cells of a column are. */
struct sample {
    size_t kinds[FMT_CELL_KIND_COUNT];
    size_t filled;
    size_t words;     /* Usual rating words. */
    size_t capitals;  /* A spreadsheet writes its tick boxes so: TRUE. */
    size_t flags;     /* Yes, no, true or false. */
    unsigned ratings; /* A bit for each that occurs. */
};

static bool has_addresses(size_t field)
{
    return field == FMT_FIELD_URL || field == FMT_FIELD_APPEARANCES ||
           field == FMT_FIELD_SOURCES;
}

/* For the names of nested JSON: "fields.Claim", "speaker.name". */
static size_t dotted_meaning(const struct fmt_map *map, struct assay_bytes name)
{
    struct assay_bytes rest = name;

    while (fmt_dictionary_is_among(wrappers, store_url_cut(&rest, ".")) &&
           rest.len > 0) {
        name = rest;
    }
    size_t value = fmt_dictionary_find(&map->usual_columns, name);
    size_t dot = name.len;
    while (dot > 0 && name.data[--dot] != '.') {
    }
    if (value != 0 || dot == 0) {
        return value;
    }
    value = fmt_dictionary_find(&map->usual_columns,
                                assay_ascii_slice(name, 0, dot));
    return fmt_dictionary_is_among(
               has_addresses(value % FMT_RANK_STEP) ? address_keys : text_keys,
               assay_ascii_slice(name, dot + 1, name.len))
               ? value
               : 0;
}

/* A column's field and rank; 0 if its name is unknown. */
static size_t meaning_of(const struct fmt_map *map, struct assay_bytes name)
{
    size_t value = fmt_dictionary_find(&map->columns, name);

    if (value != 0) {
        return value;
    }
    /* In ClaimReview, that is the desk. An "Author name" is a byline. */
    if (assay_ascii_is(name, "author.name")) {
        return FMT_FIELD_DESK + 3 * GUESSED;
    }
    value = fmt_dictionary_find(&map->usual_columns, name);
    if (value != 0) {
        return value + GUESSED;
    }
    value = assay_ascii_until(name, 0, ".") < name.len
                ? dotted_meaning(map, name)
                : 0;
    if (value != 0) {
        return value + 2 * GUESSED;
    }
    /* "Date (DD/MM/YYYY)". But "Reason (internal)" must not go out by a guess.
     */
    value = fmt_dictionary_find(
        &map->usual_columns,
        assay_ascii_slice(name, 0, assay_ascii_until(name, 0, "([\n")));
    return value == 0 || value % FMT_RANK_STEP > FMT_FIELD_PUBLISHED
               ? 0
               : value + 2 * GUESSED;
}

static struct assay_bytes name_at(const struct fmt_table *table, size_t index)
{
    return assay_bytes_of(table->header.cells[index]);
}

static bool is_given(const struct fmt_map *map, const struct fmt_table *table,
                     size_t index)
{
    return fmt_dictionary_find(&map->columns, name_at(table, index)) != 0;
}

static bool is_guessed(const struct fmt_map *map, const struct fmt_table *table,
                       enum fmt_field field)
{
    return table->columns[field] != 0 &&
           !is_given(map, table, table->columns[field] - 1);
}

static struct sample sample_of(const struct fmt_map *map,
                               const struct fmt_table *table, size_t index)
{
    const size_t word_len_max = 64;
    struct sample sample = {.filled = 0};

    for (size_t i = 0; i < table->row_count && i < SAMPLE_ROWS; i++) {
        const struct fmt_row *row = &table->rows[i];
        const char *cell = index < row->count ? row->cells[index] : "";
        const struct assay_bytes text = assay_bytes_of(cell);

        if (text.len == 0) {
            continue;
        }
        sample.filled++;
        sample.kinds[fmt_cell_kind(map, cell)]++;
        if (text.len <= word_len_max) {
            const size_t rating = fmt_dictionary_find(&map->usual_words, text);

            sample.words += rating != 0;
            sample.ratings |= rating != 0 ? 1U << rating : 0;
            sample.capitals +=
                cell[strspn(cell, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")] == '\0';
            sample.flags += fmt_dictionary_is_among("yes|no|true|false", text);
        }
    }
    return sample;
}

static bool is_mostly(const struct sample *sample, enum fmt_cell_kind kind)
{
    return 2 * sample->kinds[kind] > sample->filled;
}

static bool has_only_numbers(const struct fmt_table *table)
{
    for (size_t i = 0; i < table->row_count && i < SAMPLE_ROWS; i++) {
        const char *cell =
            fmt_table_cell(table, &table->rows[i], FMT_FIELD_WORD);

        if (cell[strspn(cell, "0123456789.,/- ")] != '\0') {
            return false;
        }
    }
    return true;
}

/* Gives a column to a field, and takes it from any other. */
static void assign(struct fmt_table *table, enum fmt_field field, size_t column)
{
    const enum fmt_field old = fmt_table_field(table, column - 1);

    if (old != FMT_FIELD_COUNT) {
        table->columns[old] = 0;
    }
    table->columns[field] = column;
}

/* Replaces a field's column by the best one with a less sure name. */
static void take_next(const struct fmt_map *map, struct fmt_table *table,
                      enum fmt_field field, size_t column)
{
    const size_t last = meaning_of(map, name_at(table, column - 1));
    size_t best = SIZE_MAX;

    table->columns[field] = 0;
    for (size_t i = 0; i < table->header.count; i++) {
        const size_t value = meaning_of(map, name_at(table, i));

        if (value % FMT_RANK_STEP == field && value > last && value < best &&
            fmt_table_field(table, i) == FMT_FIELD_COUNT) {
            best = value;
            table->columns[field] = i + 1;
        }
    }
}

/* In Meedan Check, an item's status is "In progress" until it is a rating. */
static bool status_has_ratings(const struct fmt_map *map,
                               const struct fmt_table *table)
{
    const struct sample sample =
        sample_of(map, table, table->columns[FMT_FIELD_STATUS] - 1);

    return (sample.ratings & (sample.ratings - 1)) != 0 ||
           (sample.words > 0 && fmt_exports_is_check(table));
}

static bool is_yes_or_no(const struct fmt_map *map,
                         const struct fmt_table *table, size_t index)
{
    const struct sample sample = sample_of(map, table, index);

    return sample.words == sample.filled &&
           (sample.ratings &
            ~(1U << ASSAY_RATING_TRUE | 1U << ASSAY_RATING_FALSE)) == 0;
}

/* Returns whether it has taken a column that may say anything: "Imported?". */
static bool guess_rating(const struct fmt_map *map, struct fmt_table *table)
{
    const size_t named = table->columns[FMT_FIELD_WORD];
    const size_t status = table->columns[FMT_FIELD_STATUS];
    size_t found = 0;
    size_t count = 0;

    if (table->columns[FMT_FIELD_RATING] != 0 || !has_only_numbers(table) ||
        (named != 0 && is_given(map, table, named - 1))) {
        return false;
    }
    for (size_t i = 0; i < table->header.count; i++) {
        const struct sample sample = sample_of(map, table, i);

        if (!is_given(map, table, i) && 2 * sample.words > sample.filled &&
            (sample.capitals < sample.filled ||
             (table->has_no_header && sample.flags < sample.filled))) {
            found = i + 1;
            count++;
        }
    }
    if (count != 1 && is_guessed(map, table, FMT_FIELD_STATUS) &&
        (count == 0 || fmt_exports_is_check(table)) &&
        status_has_ratings(map, table)) {
        found = status;
        count = 1;
    }
    if (count == 1) {
        assign(table, FMT_FIELD_WORD, found);
    }
    if (count == 1 && found == status) {
        take_next(map, table, FMT_FIELD_STATUS, status);
    }
    return count == 1 && !fmt_exports_is_check(table) &&
           is_yes_or_no(map, table, found - 1);
}

static bool has_stage(const struct fmt_table *table)
{
    struct fmt_dictionary stages = {.entries = NULL};
    bool is_found = false;

    fmt_vocabulary_stages(&stages);
    for (size_t i = 0; i < table->row_count && !is_found; i++) {
        is_found =
            fmt_dictionary_find(
                &stages, assay_bytes_of(fmt_table_cell(table, &table->rows[i],
                                                       FMT_FIELD_STATUS))) != 0;
    }
    is_found |= stages.has_failed;
    fmt_dictionary_clear(&stages);
    return is_found;
}

/* A "State" may be Texas, and a second rating is no status either. */
static void check_status(const struct fmt_map *map, struct fmt_table *table)
{
    while (is_guessed(map, table, FMT_FIELD_STATUS) && !has_stage(table)) {
        const size_t column = table->columns[FMT_FIELD_STATUS];
        const struct sample sample = sample_of(map, table, column - 1);

        if (!fmt_dictionary_is_among(fmt_vocabulary_states,
                                     name_at(table, column - 1)) &&
            (2 * sample.words <= sample.filled ||
             sample.flags == sample.filled)) {
            return;
        }
        take_next(map, table, FMT_FIELD_STATUS, column);
    }
}

/* "Published" may be a tick box. */
static void check_published(const struct fmt_map *map, struct fmt_table *table)
{
    const size_t column = table->columns[FMT_FIELD_PUBLISHED];

    if (!is_guessed(map, table, FMT_FIELD_PUBLISHED)) {
        return;
    }
    const struct sample sample = sample_of(map, table, column - 1);
    if (sample.filled > 0 && sample.flags == sample.filled) {
        take_next(map, table, FMT_FIELD_PUBLISHED, column);
        if (table->columns[FMT_FIELD_STATUS] == 0) {
            table->columns[FMT_FIELD_STATUS] = column;
        }
    }
}

static void check_ticks(const struct fmt_map *map, struct fmt_table *table)
{
    for (size_t i = 0;
         i < table->header.count && table->columns[FMT_FIELD_STATUS] == 0;
         i++) {
        if (fmt_dictionary_is_among(fmt_vocabulary_ticks, name_at(table, i)) &&
            !is_given(map, table, i) &&
            fmt_table_field(table, i) == FMT_FIELD_COUNT) {
            const struct sample sample = sample_of(map, table, i);

            table->columns[FMT_FIELD_STATUS] =
                sample.filled > 0 && sample.flags == sample.filled ? i + 1 : 0;
        }
    }
}

/* Rows of several files end up under one header. */
static void note_in_rows(struct fmt_table *table, bool is_doubtful)
{
    const char **names = fmt_table_spread(table, FMT_FIELD_COUNT);

    for (size_t i = 0; names != NULL && i < FMT_FIELD_COUNT; i++) {
        names[i] = fmt_table_cell(table, &table->header, (enum fmt_field)i);
    }
    for (size_t i = 0; i < table->row_count; i++) {
        table->rows[i].is_guessed = is_doubtful;
        table->rows[i].names = names;
    }
}

/* "Evidence" is a list of links at one desk, and an argument at another. */
static void check_evidence(const struct fmt_map *map, struct fmt_table *table)
{
    const size_t column = table->columns[FMT_FIELD_SOURCES];
    size_t filled = 0;
    size_t prose = 0;

    if (!is_guessed(map, table, FMT_FIELD_SOURCES) ||
        table->columns[FMT_FIELD_RATIONALE] != 0 ||
        !fmt_dictionary_is_among("evidence", name_at(table, column - 1))) {
        return;
    }
    for (size_t i = 0; i < table->row_count && i < SAMPLE_ROWS; i++) {
        const char *cell =
            fmt_table_cell(table, &table->rows[i], FMT_FIELD_SOURCES);

        if (strstr(cell, "://") != NULL) {
            return;
        }
        filled += cell[0] != '\0';
        prose += fmt_cell_kind(map, cell) == FMT_CELL_SENTENCE;
    }
    if (2 * prose > filled) {
        table->columns[FMT_FIELD_RATIONALE] = column;
        take_next(map, table, FMT_FIELD_SOURCES, column);
    }
}

/* Takes the first free column of a kind; if is_alone, only a single one. */
static void guess_unnamed(const struct fmt_map *map, struct fmt_table *table,
                          enum fmt_field field, enum fmt_cell_kind kind,
                          bool is_alone)
{
    size_t first = 0;
    size_t count = 0;

    for (size_t i = 0; i < table->header.count; i++) {
        const struct sample sample = sample_of(map, table, i);

        if (is_mostly(&sample, kind) && !is_given(map, table, i) &&
            fmt_table_field(table, i) == FMT_FIELD_COUNT && count++ == 0) {
            first = i + 1;
        }
    }
    if (table->columns[field] == 0 && (count == 1 || !is_alone)) {
        table->columns[field] = first;
    }
}

enum fmt_field fmt_guess_field(const struct fmt_map *map,
                               struct assay_bytes name)
{
    const size_t value = meaning_of(map, name);

    return value == 0 ? FMT_FIELD_COUNT
                      : (enum fmt_field)(value % FMT_RANK_STEP);
}

size_t fmt_guess_columns(const struct fmt_map *map,
                         const struct fmt_row *header,
                         size_t columns_out[FMT_FIELD_COUNT])
{
    size_t best[FMT_FIELD_COUNT] = {0};
    size_t count = 0;

    memset(columns_out, 0, sizeof(best));
    for (size_t i = 0; i < header->count; i++) {
        const size_t value = meaning_of(map, assay_bytes_of(header->cells[i]));
        const size_t field = value % FMT_RANK_STEP;

        if (value != 0 && field < FMT_FIELD_COUNT &&
            (best[field] == 0 || value < best[field])) {
            count += best[field] == 0;
            best[field] = value;
            columns_out[field] = i + 1;
        }
    }
    return count;
}

void fmt_guess_by_names(const struct fmt_map *map, struct fmt_table *table)
{
    fmt_exports_reshape(table);
    (void)fmt_guess_columns(map, &table->header, table->columns);
    /* Far columns have names such as "WHO" and "URL". */
    for (size_t field = 0; table->has_no_header && field < FMT_FIELD_COUNT;
         field++) {
        if (is_guessed(map, table, (enum fmt_field)field)) {
            table->columns[field] = 0;
        }
    }
}

void fmt_guess_by_cells(const struct fmt_map *map, struct fmt_table *table)
{
    bool is_doubtful = guess_rating(map, table);

    check_status(map, table);
    check_published(map, table);
    check_ticks(map, table);
    check_evidence(map, table);
    /* Other texts may be notes or names that are not for the public. */
    if (table->has_no_header) {
        guess_unnamed(map, table, FMT_FIELD_CLAIM, FMT_CELL_SENTENCE, false);
        guess_unnamed(map, table, FMT_FIELD_URL, FMT_CELL_ADDRESS, true);
        guess_unnamed(map, table, FMT_FIELD_PUBLISHED, FMT_CELL_DATE, true);
        is_doubtful = is_guessed(map, table, FMT_FIELD_CLAIM) ||
                      is_guessed(map, table, FMT_FIELD_WORD);
    }
    note_in_rows(table, is_doubtful);
}
