/* SPDX-License-Identifier: Apache-2.0 */
#include "json_list.h"

#include "../text/characters.h"
#include "cell_kinds.h"
#include "guess_columns.h"
#include "lenient_json.h"
#include "protocol/reading/ascii.h"
#include "system/array.h"

#include <stdlib.h>

/* Of a name with its dots; what lies deeper is left out. */
#define NAME_MAX_LEN 256
/* Lists in one file that may hold the rows. */
#define LISTS_MAX 32
/* Objects of each list that show its keys. */
#define SAMPLE_COUNT 20

/* As a spreadsheet writes them. Cells are compared with these by address. */
static const char yes[] = "TRUE";
static const char no[] = "FALSE";

/* Objects that may be the rows: those at the top, or those of a list. */
struct list {
    char name[NAME_MAX_LEN];
    size_t count;
    bool has_claim;
    bool has_word;
};

struct value {
    size_t column;
    size_t order;
    const char *text;
};

struct reader {
    struct fmt_table *table;
    const struct fmt_map *map;
    struct assay_buffer path; /* The keys down to here, each after a dot. */
    size_t path_lens[FMT_LENIENT_JSON_DEPTH_MAX + 1];
    size_t list_depth; /* Of the outermost open list; 0 if there is none. */
    size_t depth;
    struct list lists[LISTS_MAX];
    size_t list_count;
    struct list *outer; /* Has the open object at the top; or NULL. */
    struct list *inner; /* Has the open object of a list; or NULL. */
    const struct list *chosen;
    size_t row_depth; /* 0 outside a row. */
    json_t *columns;  /* Their indexes, by name. */
    struct assay_buffer values;
    struct assay_buffer cell;
};

static struct assay_bytes path_from(const struct reader *reader, size_t depth)
{
    return assay_ascii_slice(assay_buffer_bytes(&reader->path),
                             reader->path_lens[depth] + 1, reader->path.len);
}

/* The list of an object that has just been opened, if it may be a row. */
static struct list *list_here(struct reader *reader)
{
    const struct assay_bytes name = assay_buffer_bytes(&reader->path);

    if (reader->depth != reader->list_depth + 1 && reader->depth != 1) {
        return NULL;
    }
    for (size_t i = 0; i < reader->list_count; i++) {
        if (assay_bytes_equal(assay_bytes_of(reader->lists[i].name), name)) {
            return &reader->lists[i];
        }
    }
    if (reader->list_count == LISTS_MAX || name.len >= NAME_MAX_LEN) {
        return NULL;
    }
    memcpy(reader->lists[reader->list_count].name, name.data, name.len);
    return &reader->lists[reader->list_count++];
}

/* Keeps the path and the depths up to date. */
static void follow(struct reader *reader, const struct fmt_json_event *event)
{
    if (event->type == FMT_JSON_OBJECT || event->type == FMT_JSON_LIST) {
        reader->path_lens[++reader->depth] = reader->path.len;
        if (event->type == FMT_JSON_LIST && reader->list_depth == 0) {
            reader->list_depth = reader->depth;
        }
    } else if (event->type == FMT_JSON_END) {
        reader->path.len = reader->path_lens[reader->depth];
        if (reader->list_depth == reader->depth--) {
            reader->list_depth = 0;
        }
    } else if (event->type == FMT_JSON_KEY) {
        reader->path.len = reader->path_lens[reader->depth];
        assay_buffer_add_byte(&reader->path, '.');
        assay_buffer_add(&reader->path, event->text);
    }
}

static void survey_key(const struct reader *reader, struct list *list,
                       size_t depth)
{
    if (list != NULL && list->count <= SAMPLE_COUNT &&
        reader->path.len < NAME_MAX_LEN) {
        const enum fmt_field field =
            fmt_guess_field(reader->map, path_from(reader, depth));

        list->has_claim |= field == FMT_FIELD_CLAIM;
        list->has_word |= field == FMT_FIELD_WORD;
    }
}

static bool survey(void *context, const struct fmt_json_event *event)
{
    struct reader *reader = context;

    follow(reader, event);
    if (event->type == FMT_JSON_OBJECT &&
        (reader->depth == 1 || reader->depth == reader->list_depth + 1)) {
        struct list *list = list_here(reader);

        *(reader->depth == 1 ? &reader->outer : &reader->inner) = list;
        if (list != NULL) {
            list->count++;
        }
    } else if (event->type == FMT_JSON_TEXT && reader->list_depth == 0) {
        survey_key(reader, reader->outer, 1);
    } else if (event->type == FMT_JSON_TEXT &&
               reader->depth > reader->list_depth) {
        survey_key(reader, reader->inner, reader->list_depth + 1);
    }
    return true;
}

/* Known keys decide. Without any, several objects at the top are the rows, and
 * else the longest list has them. */
static size_t score_of(const struct list *list)
{
    const size_t step = (size_t)FMT_TABLE_FILE_MIB << 20;

    return step * (4U * list->has_claim + 2U * list->has_word +
                   (list->name[0] == '\0' && list->count > 1)) +
           2 * list->count + (list->name[0] != '\0');
}

static size_t column_of(struct reader *reader, struct assay_bytes name)
{
    const char *key = (const char *)name.data;
    const json_t *known = json_object_getn(reader->columns, key, name.len);

    if (known != NULL) {
        return (size_t)json_integer_value(known);
    }
    const size_t column = fmt_table_add_column(reader->table, name) - 1;
    if (json_object_setn_new_nocheck(reader->columns, key, name.len,
                                     json_integer((json_int_t)column)) != 0) {
        fmt_table_fail(reader->table, ASSAY_E_NOMEM);
    }
    return column;
}

static void add_value(struct reader *reader, const struct fmt_json_event *event)
{
    const struct assay_bytes name = path_from(reader, reader->row_depth);
    const bool is_bare = event->type == FMT_JSON_BARE;
    struct value value = {.order = reader->values.len};

    if (name.len > NAME_MAX_LEN) {
        return;
    }
    value.column = column_of(reader, name);
    if (is_bare && assay_ascii_is(event->text, "true")) {
        value.text = yes;
    } else if (is_bare && assay_ascii_is(event->text, "false")) {
        value.text = no;
    } else if (fmt_chars_trimmed(event->text).len > 0) {
        value.text = fmt_table_keep(reader->table, event->text);
    } else {
        return;
    }
    SYSTEM_ARRAY_ADD(&reader->values, value);
    /* Each counts as a cell, so that one long list can't fill the memory. */
    (void)fmt_table_spend(reader->table, 1);
}

static int compare_values(const void *a, const void *b)
{
    const struct value *first = a;
    const struct value *second = b;

    return first->column != second->column
               ? system_array_order(first->column, second->column)
               : system_array_order(first->order, second->order);
}

static const char *lines_of(struct reader *reader, const struct value *values,
                            size_t count)
{
    reader->cell.len = 0;
    for (size_t i = 0; count > 1 && i < count; i++) {
        assay_buffer_add(&reader->cell, assay_bytes_of(i > 0 ? "\n" : ""));
        assay_buffer_add(&reader->cell, assay_bytes_of(values[i].text));
    }
    return count == 1 ? values->text
                      : fmt_table_keep(reader->table,
                                       assay_buffer_bytes(&reader->cell));
}

static void add_row(struct reader *reader, bool is_broken)
{
    struct value *values = system_array_items(&reader->values);
    const size_t count = reader->values.len / sizeof(*values);
    struct fmt_row row = {.number = reader->table->row_count + 1};

    if (count > 0) {
        qsort(values, count, sizeof(*values), compare_values);
        row.count = values[count - 1].column + 1;
    }
    row.cells = fmt_table_spread(reader->table, row.count);
    for (size_t i = 0, end = 0; row.cells != NULL && i < count; i = end) {
        while (end < count && values[end].column == values[i].column) {
            end++;
        }
        row.cells[values[i].column] = lines_of(reader, values + i, end - i);
    }
    if (is_broken) {
        row.problem = "The JSON of this object is broken. Check its quotation "
                      "marks, brackets and values.";
    }
    fmt_table_add(reader->table, &row);
    reader->values.len = 0;
}

static bool take(void *context, const struct fmt_json_event *event)
{
    struct reader *reader = context;

    follow(reader, event);
    if (reader->row_depth == 0) {
        if (event->type == FMT_JSON_OBJECT &&
            list_here(reader) == reader->chosen) {
            reader->row_depth = reader->depth;
        }
    } else if (reader->depth < reader->row_depth) {
        add_row(reader, event->is_broken);
        reader->row_depth = 0;
    } else if (event->type == FMT_JSON_TEXT || event->type == FMT_JSON_BARE) {
        add_value(reader, event);
    }
    return reader->table->err == ASSAY_OK;
}

static void walk(struct reader *reader, struct assay_bytes json,
                 fmt_json_event_fn event)
{
    const struct fmt_lenient_json_hooks hooks = {.event = event,
                                                 .context = reader};

    fmt_table_fail(reader->table, fmt_lenient_json_read(json, &hooks));
    fmt_table_fail(reader->table, assay_buffer_err(&reader->path));
}

static bool has_yes(const struct fmt_table *table, enum fmt_field field)
{
    for (size_t i = 0; i < table->row_count; i++) {
        if (fmt_table_cell(table, &table->rows[i], field) == yes) {
            return true;
        }
    }
    return false;
}

/* Programs write false or 0 where they have no text. A rating may be false,
 * but then another one is true. */
static void drop_fillers(struct fmt_table *table, enum fmt_field field)
{
    const bool keeps_flags = field == FMT_FIELD_STATUS ||
                             (field == FMT_FIELD_WORD && has_yes(table, field));
    const bool is_prose = field == FMT_FIELD_TITLE ||
                          field == FMT_FIELD_RATIONALE ||
                          field == FMT_FIELD_SPEAKER;

    for (size_t i = 0; i < table->row_count; i++) {
        const char *cell = fmt_table_cell(table, &table->rows[i], field);

        if (((cell == yes || cell == no) && !keeps_flags) ||
            (is_prose && fmt_cell_is_number(assay_bytes_of(cell)))) {
            table->rows[i].cells[table->columns[field] - 1] = "";
        }
    }
}

void fmt_json_list_read(struct fmt_table *table, struct assay_bytes json,
                        const struct fmt_map *map)
{
    struct reader reader = {
        .table = table, .map = map, .columns = json_object()};

    walk(&reader, json, survey);
    for (size_t i = 0; i < reader.list_count; i++) {
        if (i == 0 || score_of(&reader.lists[i]) > score_of(reader.chosen)) {
            reader.chosen = &reader.lists[i];
        }
    }
    if (reader.chosen != NULL && table->err == ASSAY_OK) {
        walk(&reader, json, take);
    }
    table->format = "JSON";
    table->separator = ',';
    table->header.number = 1;
    assay_buffer_clear_for(&reader.values, &reader.cell);
    fmt_table_fail(table, assay_buffer_err(&reader.cell));
    assay_buffer_clear(&reader.cell);
    assay_buffer_clear(&reader.path);
    json_decref(reader.columns);
    if (table->err == ASSAY_OK) {
        fmt_guess_by_names(map, table);
        fmt_guess_by_cells(map, table);
    }
    for (size_t field = 0; field < FMT_FIELD_COUNT; field++) {
        drop_fillers(table, (enum fmt_field)field);
    }
}
