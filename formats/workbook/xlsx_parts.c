/* SPDX-License-Identifier: Apache-2.0 */
#include "xlsx_parts.h"

#include "../text/characters.h"
#include "protocol/reading/ascii.h"
#include "system/array.h"

#include <stdio.h>

#define ESCAPE_LEN (sizeof("_x000D_") - 1)
#define REPLACEMENT 0xfffd

/* About what jansson needs for a member, besides its texts. */
#define MEMBER_SIZE 160

/* Bytes that UTF-8 lacks begin the runs of a text: this one plus the marks of
 * the run's own font, or the one that no font gives. */
#define OWN_FONT 0xf8U
#define CELL_FONT (OWN_FONT | ASSAY_MARK_RAISED | ASSAY_MARK_LOWERED)

#define YEAR_LEN 4
#define MONTH_LEN 7
#define DAY_LEN 10

struct part {
    struct fmt_book *book;
    json_t *names; /* Relationships, or number formats. */
    struct assay_buffer *out;
    struct fmt_xlsx_text text;
    struct assay_buffer fonts; /* A byte for each: its marks. */
    bool is_in_fonts;
    bool is_in_list;
};

/* The unit of UTF-16 in an escape such as "_x000D_"; else -1. */
static int32_t unit_at(struct assay_bytes raw, size_t pos)
{
    if (assay_ascii_at(raw, pos) != '_' ||
        assay_ascii_at(raw, pos + 1) != 'x' ||
        assay_ascii_at(raw, pos + ESCAPE_LEN - 1) != '_') {
        return -1;
    }
    return fmt_chars_hex(raw, pos + 2, ESCAPE_LEN - 3);
}

static size_t add_escape(struct assay_bytes raw, size_t pos,
                         struct assay_buffer *out)
{
    const int32_t unit = unit_at(raw, pos);
    const int32_t low = unit_at(raw, pos + ESCAPE_LEN);

    if (unit >= 0xd800 && unit < 0xdc00 && low >= 0xdc00 && low < 0xe000) {
        assay_buffer_add_char(
            out, (uint32_t)(0x10000 + (unit - 0xd800) * 0x400 + low - 0xdc00));
        return 2 * ESCAPE_LEN;
    }
    const bool is_half = unit >= 0xd800 && unit < 0xe000;
    assay_buffer_add_char(out, is_half ? REPLACEMENT
                                       : (uint32_t)(unit != 0 ? unit : ' '));
    return ESCAPE_LEN;
}

static void put(struct part *part, const char *key, json_t *value)
{
    const size_t size = MEMBER_SIZE + strlen(key) + json_string_length(value);

    if (!fmt_package_spend(&part->book->package, size) ||
        json_object_get(part->names, key) != NULL) {
        json_decref(value);
    } else if (json_object_set_new_nocheck(part->names, key, value) != 0) {
        fmt_package_fail(&part->book->package, ASSAY_E_NOMEM);
    }
}

static void start_relation(void *context, const char *name,
                           const char **attributes)
{
    const char *target = fmt_package_attribute(attributes, "Target");
    const char *type = strrchr(fmt_package_attribute(attributes, "Type"), '/');
    struct part *part = context;

    if (strcmp(name, "Relationship") != 0 || type == NULL) {
        return;
    }
    put(part, fmt_package_attribute(attributes, "Id"),
        json_string_nocheck(target));
    if (json_object_get(part->names, type) == NULL) {
        put(part, type, json_string_nocheck(target));
    }
}

static void start_string(void *context, const char *name,
                         const char **attributes)
{
    struct part *part = context;

    fmt_xlsx_text_start(part->book, &part->text, name, attributes);
}

static void end_string(void *context, const char *name)
{
    struct part *part = context;

    fmt_xlsx_text_end(&part->text, name);
    if (strcmp(name, "si") == 0) {
        const char *text = fmt_xlsx_text_take(part->book, &part->text);

        if (fmt_package_spend(&part->book->package, sizeof(text))) {
            SYSTEM_ARRAY_ADD(part->out, text);
        }
    }
}

static void take_string(void *context, struct assay_bytes piece)
{
    struct part *part = context;

    fmt_xlsx_text_add(part->book, &part->text, piece);
}

/* An "m" beside hours or seconds is a minute, so it proves nothing alone. */
static uint8_t date_len_of_code(struct assay_bytes code)
{
    bool has[UINT8_MAX + 1] = {false};

    for (size_t pos = 0; pos < code.len && code.data[pos] != ';'; pos++) {
        const uint8_t byte = code.data[pos];

        if (byte == '"' || byte == '[') {
            pos = assay_ascii_until(code, pos + 1, byte == '"' ? "\"" : "]");
        } else if (byte == '\\' || byte == '_' || byte == '*') {
            pos++;
        } else {
            has[assay_ascii_lower(byte)] = true;
        }
    }
    if (has['d']) {
        return DAY_LEN;
    }
    if (has['y']) {
        return has['m'] ? MONTH_LEN : YEAR_LEN;
    }
    return 0;
}

/* ECMA-376 numbers these formats itself; from 27 on they are Asian ones. */
static uint8_t date_len_of_id(unsigned long id)
{
    if (id == 17) {
        return MONTH_LEN;
    }
    return (id >= 14 && id <= 16) || id == 22 || (id >= 27 && id <= 31) ||
                   (id >= 34 && id <= 36) || (id >= 50 && id <= 58) ||
                   (id >= 71 && id <= 73) || id == 77 || id == 81
               ? DAY_LEN
               : 0;
}

/* The marks of a font after one more of its properties. */
static uint8_t with_property(uint8_t marks, const char *name,
                             const char **attributes)
{
    const char *value = fmt_package_attribute(attributes, "val");
    const uint8_t level = marks & ASSAY_MARK_STRUCK;

    if (strcmp(name, "strike") == 0 && strpbrk(value, "0f") == NULL) {
        return marks | ASSAY_MARK_STRUCK;
    }
    if (strcmp(name, "vertAlign") != 0) {
        return marks;
    }
    if (strcmp(value, "superscript") == 0) {
        return level | ASSAY_MARK_RAISED;
    }
    return strcmp(value, "subscript") == 0 ? level | ASSAY_MARK_LOWERED : level;
}

static void read_font(struct part *part, const char *name,
                      const char **attributes)
{
    if (strcmp(name, "font") == 0 &&
        fmt_package_spend(&part->book->package, 1)) {
        assay_buffer_add_byte(&part->fonts, 0);
    } else if (part->fonts.len > 0) {
        uint8_t *font = &part->fonts.data[part->fonts.len - 1];

        *font = with_property(*font, name, attributes);
    }
}

static void start_style(void *context, const char *name,
                        const char **attributes)
{
    const char *id = fmt_package_attribute(attributes, "numFmtId");
    struct part *part = context;

    if (part->is_in_fonts) {
        read_font(part, name, attributes);
    } else if (strcmp(name, "fonts") == 0) {
        part->is_in_fonts = true;
    } else if (strcmp(name, "numFmt") == 0) {
        put(part, id,
            json_integer(date_len_of_code(assay_bytes_of(
                fmt_package_attribute(attributes, "formatCode")))));
    } else if (strcmp(name, "cellXfs") == 0) {
        part->is_in_list = true;
    } else if (strcmp(name, "xf") == 0 && part->is_in_list &&
               fmt_package_spend(&part->book->package,
                                 sizeof(struct fmt_xlsx_style))) {
        const json_t *own = json_object_get(part->names, id);
        const size_t font =
            strtoul(fmt_package_attribute(attributes, "fontId"), NULL, 10);
        const struct fmt_xlsx_style style = {
            own != NULL ? (uint8_t)json_integer_value(own)
                        : date_len_of_id(strtoul(id, NULL, 10)),
            font < part->fonts.len ? part->fonts.data[font] : 0};

        SYSTEM_ARRAY_ADD(part->out, style);
    }
}

static void end_style(void *context, const char *name)
{
    struct part *part = context;

    part->is_in_fonts &= strcmp(name, "fonts") != 0;
    part->is_in_list &= strcmp(name, "cellXfs") != 0;
}

static int folder_len(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? (int)(slash - path) + 1 : 0;
}

static const char *keep_unescaped(struct fmt_book *book,
                                  const struct assay_buffer *text)
{
    const struct assay_bytes raw = assay_buffer_bytes(text);
    struct assay_buffer plain = {0};
    size_t done = 0;

    for (size_t pos = 0; pos < raw.len;) {
        if (raw.data[pos] == '_' && unit_at(raw, pos) >= 0) {
            assay_buffer_add(&plain, assay_ascii_slice(raw, done, pos));
            pos += add_escape(raw, pos, &plain);
            done = pos;
        } else {
            pos++;
        }
    }
    if (done > 0) {
        assay_buffer_add(&plain, assay_ascii_slice(raw, done, raw.len));
    }
    const char *kept =
        fmt_book_keep(book, done > 0 ? assay_buffer_bytes(&plain) : raw);
    fmt_package_fail(&book->package, assay_buffer_err(&plain));
    assay_buffer_clear(&plain);
    return kept;
}

static size_t run_len(const char *text)
{
    size_t len = 0;

    while (text[len] != '\0' && (uint8_t)text[len] < OWN_FONT) {
        len++;
    }
    return len;
}

void fmt_xlsx_text_start(struct fmt_book *book, struct fmt_xlsx_text *text,
                         const char *name, const char **attributes)
{
    text->is_phonetic |= strcmp(name, "rPh") == 0;
    text->has_run_font |= strcmp(name, "rPr") == 0;
    text->is_open = !text->is_phonetic &&
                    (strcmp(name, "t") == 0 || strcmp(name, "v") == 0);
    if (text->has_run_font) {
        text->run_marks = with_property(text->run_marks, name, attributes);
    }
    if (text->is_open && (text->has_run_font || text->raw.len > 0)) {
        const uint8_t font =
            text->has_run_font ? OWN_FONT | text->run_marks : CELL_FONT;

        fmt_book_gather(book, &text->raw, (struct assay_bytes){&font, 1});
    }
}

void fmt_xlsx_text_end(struct fmt_xlsx_text *text, const char *name)
{
    text->is_open = false;
    text->is_phonetic &= strcmp(name, "rPh") != 0;
    if (strcmp(name, "r") == 0) {
        text->has_run_font = false;
        text->run_marks = 0;
    }
}

void fmt_xlsx_text_add(struct fmt_book *book, struct fmt_xlsx_text *text,
                       struct assay_bytes piece)
{
    if (text->is_open) {
        fmt_book_gather(book, &text->raw, piece);
    }
}

const char *fmt_xlsx_text_take(struct fmt_book *book,
                               struct fmt_xlsx_text *text)
{
    const char *kept = keep_unescaped(book, &text->raw);

    text->raw.len = 0;
    return kept;
}

void fmt_xlsx_text_show(struct fmt_book *book, struct fmt_cell_text *shown,
                        unsigned marks, struct fmt_workbook_cell *cell)
{
    const char *rest = cell->text;

    if (marks == 0 && rest[run_len(rest)] == '\0') {
        return;
    }
    fmt_cell_text_reset(shown);
    while (*rest != '\0') {
        const unsigned font =
            (uint8_t)*rest >= OWN_FONT ? (uint8_t)*rest++ : CELL_FONT;
        const struct assay_bytes run = {(const uint8_t *)rest, run_len(rest)};

        fmt_cell_text_add(book, shown, run,
                          font == CELL_FONT ? marks : font - OWN_FONT);
        rest += run.len;
    }
    cell->text = fmt_book_keep(book, assay_buffer_bytes(&shown->whole));
    if (shown->has_struck) {
        cell->unstruck =
            fmt_book_keep(book, assay_buffer_bytes(&shown->unstruck));
    }
}

json_t *fmt_xlsx_relations(struct fmt_book *book, const char *path)
{
    struct part part = {.book = book};
    const struct fmt_package_hooks hooks = {.start = start_relation,
                                            .context = &part};
    char name[FMT_XLSX_PATH_MAX + sizeof("_rels/.rels")];
    const int len = folder_len(path);

    (void)snprintf(name, sizeof(name), "%.*s_rels/%s.rels", len, path,
                   path + len);
    if (fmt_package_has(&book->package, name)) {
        part.names = json_object();
        fmt_package_read(&book->package, name, &hooks);
    }
    return part.names;
}

bool fmt_xlsx_target(const json_t *relations, const char *key, const char *base,
                     char path_out[FMT_XLSX_PATH_MAX])
{
    const char *target = json_string_value(json_object_get(relations, key));
    int len = folder_len(base);

    if (target == NULL) {
        return false;
    }
    if (target[0] == '/') {
        len = 0;
        target++;
    }
    for (; strncmp(target, "../", 3) == 0 && len > 0; target += 3) {
        for (len--; len > 0 && base[len - 1] != '/';) {
            len--;
        }
    }
    return snprintf(path_out, FMT_XLSX_PATH_MAX, "%.*s%s", len, base, target) <
           FMT_XLSX_PATH_MAX;
}

void fmt_xlsx_strings(struct fmt_book *book, const char *path,
                      struct assay_buffer *strings)
{
    struct part part = {.book = book, .out = strings};
    const struct fmt_package_hooks hooks = {start_string, end_string,
                                            take_string, &part};

    fmt_package_read(&book->package, path, &hooks);
    fmt_package_fail(&book->package, assay_buffer_err(strings));
    assay_buffer_clear(&part.text.raw);
}

void fmt_xlsx_styles(struct fmt_book *book, const char *path,
                     struct assay_buffer *styles)
{
    struct part part = {.book = book, .names = json_object(), .out = styles};
    const struct fmt_package_hooks hooks = {start_style, end_style, NULL,
                                            &part};

    fmt_package_read(&book->package, path, &hooks);
    assay_buffer_clear_for(&part.fonts, styles);
    fmt_package_fail(&book->package, assay_buffer_err(styles));
    json_decref(part.names);
}
