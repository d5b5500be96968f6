/* SPDX-License-Identifier: Apache-2.0 */
#include "manifest_reader.h"

#include "../options.h"
#include "formats/fields/body_values.h"
#include "formats/text/characters.h"
#include "protocol/check.h"
#include "store/url/senders.h"
#include "system/message.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

/* A name from the file in a path: what is longer is cut. */
#define NAME_SHOWN_MAX 40

/* Room for any integer of JSON. */
#define DIGITS_MAX 24

/* More fields than any entry has. */
#define NAMES_MAX 48

struct names {
    const char *items[NAMES_MAX];
    size_t count;
};

size_t cli_manifest_enter(struct cli_manifest_reader *reader, const char *name,
                          size_t index)
{
    size_t mark = reader->path_len;
    size_t room = sizeof(reader->path) - mark;
    int len =
        snprintf(reader->path + mark, room, "%s%.*s",
                 mark > 0 && name[0] != '\0' ? "." : "", NAME_SHOWN_MAX, name);

    if (index != CLI_MANIFEST_NONE && len >= 0 && (size_t)len < room) {
        int more = snprintf(reader->path + mark + len, room - (size_t)len,
                            "[%zu]", index);
        len = more < 0 ? len : len + more;
    }
    reader->path_len = mark + (len < 0 ? 0U : (size_t)len);
    if (reader->path_len >= sizeof(reader->path)) {
        reader->path_len = sizeof(reader->path) - 1;
    }
    return mark;
}

void cli_manifest_leave(struct cli_manifest_reader *reader, size_t mark)
{
    reader->path_len = mark;
    reader->path[mark] = '\0';
}

void cli_manifest_fail(struct cli_manifest_reader *reader, enum assay_err err,
                       const char *format, ...)
{
    va_list arguments;

    if (reader->err != ASSAY_OK) {
        return;
    }
    reader->err = err;
    (void)snprintf(reader->fault->where, sizeof(reader->fault->where), "%s",
                   reader->path_len > 0 ? reader->path : "the manifest");
    va_start(arguments, format);
    system_message_format(reader->fault->why, sizeof(reader->fault->why),
                          format, arguments);
    va_end(arguments);
}

void cli_manifest_fail_at(struct cli_manifest_reader *reader, const char *name,
                          const char *why)
{
    size_t mark = cli_manifest_enter(reader, name, CLI_MANIFEST_NONE);

    cli_manifest_fail(reader, ASSAY_E_MALFORMED, "%s", why);
    cli_manifest_leave(reader, mark);
}

/* What exports of spreadsheets have for an empty cell. */
static bool is_blank(const json_t *value, enum fmt_option_form form)
{
    struct assay_bytes text = assay_bytes_of(json_string_value(value));

    if (!json_is_string(value)) {
        return value == NULL || json_is_null(value);
    }
    return (form == FMT_TEXT_EXACT ? text : fmt_chars_trimmed(text)).len == 0;
}

/* Exports write the rating "false", a year or a key as JSON's own values. NULL
 * for what can't be meant as a text of that form. */
static const char *spell(const json_t *value, enum fmt_option_form form,
                         char digits[DIGITS_MAX])
{
    if (json_is_boolean(value) &&
        (form == FMT_TEXT_CHOICE || form == FMT_TEXT_NAME)) {
        return json_is_true(value) ? "true" : "false";
    }
    if (json_is_integer(value) && form != FMT_TEXT_LONG) {
        (void)snprintf(digits, DIGITS_MAX, "%" JSON_INTEGER_FORMAT,
                       json_integer_value(value));
        return digits;
    }
    return json_string_value(value);
}

/* The converted text of value, in memory that the manifest owns. */
static const char *keep(struct cli_manifest_reader *reader, const json_t *value,
                        const char *text)
{
    if (json_is_string(value) && strcmp(json_string_value(value), text) == 0) {
        return json_string_value(value);
    }
    json_t *kept = json_string(text);
    if (json_array_append_new(reader->manifest->converted, kept) != 0) {
        cli_manifest_fail(reader, ASSAY_E_NOMEM, "out of memory");
        return NULL;
    }
    return json_string_value(kept);
}

static void note_assumed(struct cli_manifest_reader *reader,
                         const struct fmt_remark *remark)
{
    struct cli_manifest_fault *first = &reader->manifest->assumed;

    if (remark->words[0] != '\0' && reader->manifest->assumed_count++ == 0) {
        (void)snprintf(first->where, sizeof(first->where), "%s", reader->path);
        (void)snprintf(first->why, sizeof(first->why), "%s", remark->words);
    }
}

/* A text of a form; NULL after a failure. */
static const char *read_text(struct cli_manifest_reader *reader,
                             const json_t *value, enum fmt_option_form form)
{
    char digits[DIGITS_MAX];
    const char *typed = spell(value, form, digits);
    const char *text = NULL;
    char *converted = NULL;
    struct fmt_remark remark;

    if (typed == NULL) {
        cli_manifest_fail(reader, ASSAY_E_MALFORMED, "it must be a string");
        return NULL;
    }
    enum assay_err err = fmt_typed_convert(typed, form, &converted, &remark);
    if (err == ASSAY_E_NOMEM) {
        cli_manifest_fail(reader, err, "out of memory");
    } else if (err != ASSAY_OK || !fmt_typed_fits(converted, form, &remark)) {
        cli_manifest_fail(reader, ASSAY_E_MALFORMED, "the value %s",
                          remark.words);
    } else {
        if (form == FMT_TEXT_LONG || form == FMT_TEXT_TITLE) {
            store_sender_drop_in_text(converted);
        }
        note_assumed(reader, &remark);
        text = keep(reader, value, converted);
    }
    free(converted);
    return text;
}

static void read_list(struct cli_manifest_reader *reader, const json_t *value,
                      enum fmt_option_form form, struct cli_manifest_list *list)
{
    if (!json_is_array(value)) {
        cli_manifest_fail(reader, ASSAY_E_MALFORMED, "it must be an array");
        return;
    }
    size_t count = json_array_size(value);
    if (count > ASSAY_LIST_MAX) {
        cli_manifest_fail(reader, ASSAY_E_LIMIT, "it has more than %d elements",
                          ASSAY_LIST_MAX);
        return;
    }
    if (count == 0) {
        return;
    }
    list->items = calloc(count, sizeof(list->items[0]));
    if (list->items == NULL) {
        cli_manifest_fail(reader, ASSAY_E_NOMEM, "out of memory");
        return;
    }
    for (size_t index = 0; index < count; index++) {
        size_t mark = cli_manifest_enter(reader, "", index);
        const json_t *item = json_array_get(value, index);

        if (!is_blank(item, form)) {
            list->items[list->count++] = (struct cli_manifest_ref){
                read_text(reader, item, form), CLI_MANIFEST_NONE};
        }
        cli_manifest_leave(reader, mark);
    }
}

static bool read_flag(struct cli_manifest_reader *reader, const json_t *value)
{
    if (!json_is_boolean(value)) {
        cli_manifest_fail(reader, ASSAY_E_MALFORMED,
                          "it must be true or false");
    }
    return json_is_true(value);
}

static void read_field(struct cli_manifest_reader *reader, const json_t *value,
                       const struct cli_manifest_field *field, void *entry)
{
    void *at = (char *)entry + field->offset;

    switch (field->type) {
    case CLI_MANIFEST_TEXT:
        *(const char **)at = read_text(reader, value, field->form);
        break;
    case CLI_MANIFEST_REF:
        ((struct cli_manifest_ref *)at)->key =
            read_text(reader, value, field->form);
        break;
    case CLI_MANIFEST_LIST:
        read_list(reader, value, field->form, at);
        break;
    case CLI_MANIFEST_FLAG:
        *(bool *)at = read_flag(reader, value);
        break;
    case CLI_MANIFEST_BODY:
    case CLI_MANIFEST_NESTED:
        break;
    }
}

static void read_body_list(struct cli_manifest_reader *reader,
                           const json_t *value,
                           const struct fmt_body_field *field, void *body)
{
    struct cli_manifest_list list = {NULL, 0};

    read_list(reader, value, field->form, &list);
    for (size_t i = 0; i < list.count; i++) {
        fmt_body_set_text(field, body, assay_bytes_of(list.items[i].key));
    }
    free(list.items);
}

static void read_body_number(struct cli_manifest_reader *reader,
                             const json_t *value,
                             const struct fmt_body_field *field, void *body)
{
    const char *text = read_text(reader, value, field->form);
    struct fmt_remark remark;
    uint32_t number = 0;

    if (text == NULL) {
        return;
    }
    if (fmt_body_parse(field->type, text, &number, &remark)) {
        fmt_body_set_number(field, body, number);
    } else {
        cli_manifest_fail(reader, ASSAY_E_MALFORMED, "it %s", remark.words);
    }
}

static void read_body_field(struct cli_manifest_reader *reader,
                            const json_t *value,
                            const struct fmt_body_field *field, void *body)
{
    if (field->type == FMT_BODY_TEXT) {
        fmt_body_set_text(
            field, body, assay_bytes_of(read_text(reader, value, field->form)));
    } else if (field->type == FMT_BODY_TEXTS) {
        read_body_list(reader, value, field, body);
    } else if (field->type == FMT_BODY_MARKDOWN) {
        fmt_body_set_number(field, body, read_flag(reader, value));
    } else {
        read_body_number(reader, value, field, body);
    }
}

/* Captures, places and the cause of a change need more than their own value.
 * The entry's table has them. */
static bool is_plain_value(const struct fmt_body_field *field)
{
    return field->manifest.name != NULL && field->type != FMT_BODY_CAPTURE &&
           field->type != FMT_BODY_PLACE && field->type != FMT_BODY_PLACES &&
           field->type != FMT_BODY_CAUSE;
}

static void refuse_blank(struct cli_manifest_reader *reader,
                         const json_t *value)
{
    cli_manifest_fail(reader, ASSAY_E_MALFORMED,
                      "the value is %s. This field is required.",
                      value == NULL ? "missing" : "empty");
}

static void read_body(struct cli_manifest_reader *reader, const json_t *object,
                      const struct fmt_body_field *fields, void *body)
{
    for (; fields->name != NULL; fields++) {
        if (!is_plain_value(fields)) {
            continue;
        }
        const char *name = fields->manifest.name;
        const json_t *value = json_object_get(object, name);
        size_t mark = cli_manifest_enter(reader, name, CLI_MANIFEST_NONE);

        if (!is_blank(value, fields->form)) {
            read_body_field(reader, value, fields, body);
        } else if (fields->is_required) {
            refuse_blank(reader, value);
        }
        cli_manifest_leave(reader, mark);
    }
}

static void add_name(struct names *names, const char *name)
{
    ASSAY_CHECK(names->count < NAMES_MAX);
    names->items[names->count++] = name;
}

static void list_names(const struct cli_manifest_field *fields,
                       struct names *names)
{
    for (; fields->name != NULL; fields++) {
        if (fields->type != CLI_MANIFEST_BODY) {
            add_name(names, fields->name);
            continue;
        }
        for (const struct fmt_body_field *row = fields->body; row->name != NULL;
             row++) {
            if (is_plain_value(row)) {
                add_name(names, row->manifest.name);
            }
        }
    }
}

static bool has_name(const struct names *names, const char *name)
{
    for (size_t i = 0; i < names->count; i++) {
        if (strcmp(names->items[i], name) == 0) {
            return true;
        }
    }
    return false;
}

static void refuse_field(struct cli_manifest_reader *reader,
                         const struct names *names, const char *name)
{
    char typed[NAME_SHOWN_MAX];
    char why[96] = "there is no such field. Remove it.";
    size_t best = CLI_NO_TYPO;

    (void)snprintf(typed, sizeof(typed), "%s", name);
    fmt_chars_narrow(typed);
    fmt_chars_lower(typed);
    for (size_t i = 0; i < names->count; i++) {
        size_t distance = cli_options_typo(typed, names->items[i]);

        if (distance < best) {
            best = distance;
            (void)snprintf(why, sizeof(why),
                           "there is no such field. Did you mean \"%s\"?",
                           names->items[i]);
        }
    }
    cli_manifest_fail_at(reader, name, why);
}

/* The values in a table's order: what is reported first does not depend on
 * how the library orders an object. */
static void read_known(struct cli_manifest_reader *reader, const json_t *object,
                       const struct cli_manifest_field *fields, void *entry)
{
    for (; fields->name != NULL; fields++) {
        if (fields->type == CLI_MANIFEST_BODY) {
            read_body(reader, object, fields->body,
                      (char *)entry + fields->offset);
            continue;
        }
        const json_t *value = json_object_get(object, fields->name);
        size_t mark =
            cli_manifest_enter(reader, fields->name, CLI_MANIFEST_NONE);

        if (fields->type == CLI_MANIFEST_REF) {
            ((struct cli_manifest_ref *)(void *)((char *)entry +
                                                 fields->offset))
                ->index = CLI_MANIFEST_NONE;
        }
        if (!is_blank(value, fields->form)) {
            read_field(reader, value, fields, entry);
        } else if (fields->is_required) {
            refuse_blank(reader, value);
        }
        cli_manifest_leave(reader, mark);
    }
}

void cli_manifest_object(struct cli_manifest_reader *reader,
                         const json_t *object,
                         const struct cli_manifest_field *fields, void *entry)
{
    struct names names = {.count = 0};

    if (!json_is_object(object)) {
        cli_manifest_fail(reader, ASSAY_E_MALFORMED, "it must be an object");
        return;
    }
    list_names(fields, &names);
    /* jansson's iterators do not change the object, but are not const. */
    /* NOLINTNEXTLINE(performance-no-int-to-ptr): it was a pointer before. */
    json_t *walked = (json_t *)(uintptr_t)object;
    for (void *at = json_object_iter(walked); at != NULL;
         at = json_object_iter_next(walked, at)) {
        const char *name = json_object_iter_key(at);

        if (!has_name(&names, name)) {
            refuse_field(reader, &names, name);
        }
    }
    read_known(reader, object, fields, entry);
}

size_t cli_manifest_array(struct cli_manifest_reader *reader,
                          const json_t *object, const char *name, size_t max)
{
    const json_t *array = json_object_get(object, name);
    size_t mark = cli_manifest_enter(reader, name, CLI_MANIFEST_NONE);
    size_t count = 0;

    if (!is_blank(array, FMT_TEXT_NAME) && !json_is_array(array)) {
        cli_manifest_fail(reader, ASSAY_E_MALFORMED, "it must be an array");
    } else if (array != NULL && json_array_size(array) > max) {
        cli_manifest_fail(reader, ASSAY_E_LIMIT,
                          "it has more than %zu elements", max);
    } else if (array != NULL) {
        count = json_array_size(array);
    }
    cli_manifest_leave(reader, mark);
    return count;
}
