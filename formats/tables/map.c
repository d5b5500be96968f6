/* SPDX-License-Identifier: Apache-2.0 */
#include "map.h"

#include "../text/characters.h"
#include "protocol/kinds/ratings.h"
#include "protocol/reading/ascii.h"

#define KEY_SIZE 128

static const char *const said_kinds[] = {"answer", "rows", "claim", "rating",
                                         "link",   "note", "update"};
#define SAID_KIND_COUNT (sizeof(said_kinds) / sizeof(said_kinds[0]))

static bool read_column(struct fmt_map *map, struct assay_bytes name,
                        struct assay_bytes value, struct fmt_remark *remark)
{
    size_t field = 0;

    while (field < FMT_FIELD_COUNT &&
           !assay_ascii_is(value, fmt_field_name((enum fmt_field)field))) {
        field++;
    }
    if (assay_ascii_is(value, "rating")) {
        field = FMT_FIELD_WORD;
    }
    if (field == FMT_FIELD_COUNT && !assay_ascii_is(value, "skip")) {
        return fmt_remark_set(
            remark, "has an unknown field. Use claim, word, url, published, "
                    "desk, speaker, said, appearances, title, rationale, "
                    "sources, topics, language, status or skip.");
    }
    const size_t rank = FMT_RANK_GUESSED - ++map->column_lines;
    fmt_dictionary_put(&map->columns, name, field + rank * FMT_RANK_STEP);
    return true;
}

static bool read_word(struct fmt_map *map, struct assay_bytes word,
                      struct assay_bytes value, struct fmt_remark *remark)
{
    size_t rating = fmt_dictionary_find(&map->usual_words, value);

    if (assay_ascii_is(value, "skip")) {
        rating = FMT_MAP_SKIP;
    } else if (value.len == 0 || assay_ascii_is(value, "?")) {
        rating = FMT_MAP_OPEN;
    }
    if (rating == 0) {
        return fmt_remark_set(remark,
                              "has an unknown rating. Use " ASSAY_RATING_NAMES
                              "; or skip.");
    }
    fmt_dictionary_put(&map->words, word, rating);
    return true;
}

static bool read_own(struct fmt_map *map, struct assay_bytes value,
                     struct fmt_remark *remark)
{
    if (assay_ascii_is(value, "yes") || assay_ascii_is(value, "no")) {
        map->is_own = assay_ascii_is(value, "yes");
        return true;
    }
    assay_buffer_add(&map->own_sites, value);
    assay_buffer_add_byte(&map->own_sites, '\n');
    return assay_ascii_until(value, 0, ".") < value.len ||
           fmt_remark_set(remark,
                          "needs yes, no, or a site such as desk.example.");
}

static bool read_dates(struct fmt_map *map, struct assay_bytes value,
                       struct fmt_remark *remark)
{
    const bool is_day = assay_ascii_is(value, "day-first");

    map->dates = is_day ? FMT_DATES_DAY : FMT_DATES_MONTH;
    return is_day || assay_ascii_is(value, "month-first") ||
           fmt_remark_set(remark, "needs day-first or month-first.");
}

/* Capitals count in an address, but not in the name of a question. */
static struct assay_bytes key_of(const char *kind, struct assay_bytes name,
                                 char room[KEY_SIZE])
{
    if (strcmp(kind, "answer") != 0 || name.len == 0 || name.len >= KEY_SIZE) {
        return name;
    }
    memcpy(room, name.data, name.len);
    room[name.len] = '\0';
    fmt_chars_lower(room);
    return assay_bytes_of(room);
}

/* Its value may have an equals sign, and so may an address, but not between
 * spaces. */
static bool read_said(struct fmt_map *map, const char *kind,
                      struct assay_bytes rest, struct fmt_remark *remark)
{
    size_t sign = assay_ascii_find(rest, 0, " =");

    sign = sign < rest.len ? sign + 1 : assay_ascii_until(rest, 0, "=");
    const struct assay_bytes name =
        fmt_chars_trimmed(assay_ascii_slice(rest, 0, sign));
    const struct assay_bytes value =
        fmt_chars_trimmed(assay_ascii_slice(rest, sign + 1, rest.len));
    json_t *lines = json_object_get(map->said, kind);

    if (name.len == 0 || value.len == 0) {
        return fmt_remark_set(remark, "is unclear. Write \"%s NAME = VALUE\".",
                              kind);
    }
    char room[KEY_SIZE];
    const struct assay_bytes key = key_of(kind, name, room);
    /* An article has one note, so the later of these two lines counts. */
    if (strcmp(kind, "note") == 0 || strcmp(kind, "update") == 0) {
        const char *other = strcmp(kind, "note") == 0 ? "update" : "note";

        (void)json_object_deln(json_object_get(map->said, other),
                               (const char *)key.data, key.len);
    }
    map->has_failed |=
        json_object_setn_new_nocheck(
            lines, (const char *)key.data, key.len,
            json_stringn_nocheck((const char *)value.data, value.len)) != 0;
    return true;
}

void fmt_map_init(struct fmt_map *map)
{
    *map = (struct fmt_map){.said = json_object()};
    for (size_t i = 0; i < SAID_KIND_COUNT; i++) {
        map->has_failed |=
            json_object_set_new(map->said, said_kinds[i], json_object()) != 0;
    }
    fmt_vocabulary_columns(&map->usual_columns);
    fmt_vocabulary_words(&map->usual_words);
    fmt_vocabulary_languages(&map->languages);
}

void fmt_map_clear(struct fmt_map *map)
{
    fmt_dictionary_clear(&map->columns);
    fmt_dictionary_clear(&map->words);
    fmt_dictionary_clear(&map->usual_columns);
    fmt_dictionary_clear(&map->usual_words);
    fmt_dictionary_clear(&map->languages);
    assay_buffer_clear(&map->own_sites);
    json_decref(map->said);
    map->said = NULL;
}

enum assay_err fmt_map_err(const struct fmt_map *map)
{
    return map->has_failed || map->columns.has_failed ||
                   map->words.has_failed || map->usual_columns.has_failed ||
                   map->usual_words.has_failed || map->languages.has_failed
               ? ASSAY_E_NOMEM
               : assay_buffer_err(&map->own_sites);
}

bool fmt_map_read_line(struct fmt_map *map, struct assay_bytes line,
                       struct fmt_remark *remark)
{
    line = fmt_chars_trimmed(line);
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
        fmt_chars_trimmed(assay_ascii_slice(left, gap, left.len));
    const struct assay_bytes value =
        fmt_chars_trimmed(assay_ascii_slice(line, sign + 1, line.len));

    for (size_t i = 0; i < SAID_KIND_COUNT; i++) {
        if (assay_ascii_is(kind, said_kinds[i])) {
            return read_said(map, said_kinds[i],
                             assay_ascii_slice(line, gap, line.len), remark);
        }
    }
    if (assay_ascii_is(kind, "column") && name.len > 0) {
        return read_column(map, name, value, remark);
    }
    if (assay_ascii_is(kind, "word") && name.len > 0) {
        return read_word(map, name, value, remark);
    }
    if (assay_ascii_is(kind, "own")) {
        /* An address may have an equals sign. */
        sign = assay_ascii_until(line, 0, "=");
        return read_own(
            map, fmt_chars_trimmed(assay_ascii_slice(line, sign + 1, line.len)),
            remark);
    }
    if (assay_ascii_is(kind, "encoding")) {
        map->charset = assay_charset_find(value);
        return map->charset != nullptr ||
               fmt_remark_set(remark, "has an unknown encoding. Use a name "
                                      "such as windows-1250 or shift_jis.");
    }
    return assay_ascii_is(kind, "dates")
               ? read_dates(map, value, remark)
               : fmt_remark_set(remark, "is unclear. Write \"column NAME = "
                                        "FIELD\" or \"word WORD = RATING\".");
}

const char *fmt_map_said(const struct fmt_map *map, const char *kind,
                         struct assay_bytes name)
{
    char room[KEY_SIZE];

    name = key_of(kind, name, room);
    return name.len == 0 ? NULL
                         : json_string_value(json_object_getn(
                               json_object_get(map->said, kind),
                               (const char *)name.data, name.len));
}

enum fmt_field fmt_map_usual_field(const struct fmt_map *map, const char *name)
{
    const size_t value =
        fmt_dictionary_find(&map->usual_columns, assay_bytes_of(name));

    return value != 0 ? (enum fmt_field)(value % FMT_RANK_STEP)
                      : FMT_FIELD_COUNT;
}
