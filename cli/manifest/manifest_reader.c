/* SPDX-License-Identifier: Apache-2.0 */
#include "manifest_reader.h"

#include "../options.h"
#include "formats/text/characters.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

/* A name from the file in a path: what is longer is cut. */
#define NAME_SHOWN_MAX 40

/* Room for any integer of JSON. */
#define DIGITS_MAX 24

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
    (void)vsnprintf(reader->fault->why, sizeof(reader->fault->why), format,
                    arguments);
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
        if (!json_is_boolean(value)) {
            cli_manifest_fail(reader, ASSAY_E_MALFORMED,
                              "it must be true or false");
        }
        *(bool *)at = json_is_true(value);
        break;
    case CLI_MANIFEST_NESTED:
        break;
    }
}

static const struct cli_manifest_field *
find_field(const struct cli_manifest_field *fields, const char *name)
{
    for (; fields->name != NULL; fields++) {
        if (strcmp(fields->name, name) == 0) {
            return fields;
        }
    }
    return NULL;
}

static void refuse_field(struct cli_manifest_reader *reader,
                         const struct cli_manifest_field *fields,
                         const char *name)
{
    char typed[NAME_SHOWN_MAX];
    char why[96] = "there is no such field. Remove it.";
    size_t best = CLI_NO_TYPO;

    (void)snprintf(typed, sizeof(typed), "%s", name);
    fmt_chars_narrow(typed);
    fmt_chars_lower(typed);
    for (; fields->name != NULL; fields++) {
        size_t distance = cli_options_typo(typed, fields->name);

        if (distance < best) {
            best = distance;
            (void)snprintf(why, sizeof(why),
                           "there is no such field. Did you mean \"%s\"?",
                           fields->name);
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
            cli_manifest_fail(reader, ASSAY_E_MALFORMED,
                              "the value is %s. This field is required.",
                              value == NULL ? "missing" : "empty");
        }
        cli_manifest_leave(reader, mark);
    }
}

void cli_manifest_object(struct cli_manifest_reader *reader,
                         const json_t *object,
                         const struct cli_manifest_field *fields, void *entry)
{
    if (!json_is_object(object)) {
        cli_manifest_fail(reader, ASSAY_E_MALFORMED, "it must be an object");
        return;
    }
    /* jansson's iterators do not change the object, but are not const. */
    /* NOLINTNEXTLINE(performance-no-int-to-ptr): it was a pointer before. */
    json_t *walked = (json_t *)(uintptr_t)object;
    for (void *at = json_object_iter(walked); at != NULL;
         at = json_object_iter_next(walked, at)) {
        const char *name = json_object_iter_key(at);

        if (find_field(fields, name) == NULL) {
            refuse_field(reader, fields, name);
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
