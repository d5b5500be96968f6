/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A wrong message or file is reported and left out. Messages with unknown names
 * are ignored.
 */
#include "language_files.h"

#include "protocol/text.h"
#include "store/contents.h"
#include "system/files.h"
#include "system/message.h"
#include "value.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <regex.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

/* Twenty times the English file. */
#define FILE_MAX ((size_t)512 << 10)

#define ENDING ".json"
#define NAME_PATTERN                                                           \
    "^[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2}|-[0-9]{3})?\\.json$"

struct loading {
    struct web_languages *set;
    web_language_fault_fn report;
    void *context;
    char path[PATH_MAX];
};

__attribute__((format(printf, 2, 3))) static void
complain(const struct loading *loading, const char *format, ...)
{
    char reason[400];
    va_list values;

    va_start(values, format);
    system_message_format(reason, sizeof(reason), format, values);
    va_end(values);
    loading->report(loading->context, loading->path, reason);
}

static bool has_placeholder(struct assay_bytes pattern, struct assay_bytes name)
{
    while (pattern.len > 0) {
        struct assay_bytes own;

        (void)web_pattern_next(&pattern, &own);
        if (own.data != NULL && assay_bytes_equal(own, name)) {
            return true;
        }
    }
    return false;
}

/* Whether other has each placeholder of pattern, but for a spare one. */
static bool keeps_placeholders(struct assay_bytes pattern,
                               struct assay_bytes other, const char *spare)
{
    while (pattern.len > 0) {
        struct assay_bytes name;

        (void)web_pattern_next(&pattern, &name);
        if (name.data != NULL && !has_placeholder(other, name) &&
            (spare == NULL ||
             !assay_bytes_equal(name, assay_bytes_of(spare)))) {
            return false;
        }
    }
    return true;
}

/* Pages would spell these out, or the verifier take them for its marks. */
static bool has_controls(struct assay_bytes text)
{
    for (size_t at = 0; at < text.len;) {
        const uint32_t c = assay_text_next(text, &at);

        if (web_char_is_spelled_out(c) || (c >= 0xfdd0 && c <= 0xfdef)) {
            return true;
        }
    }
    return false;
}

/* Whether a message is used. Keys of other versions are passed over. */
static bool check_message(const struct loading *loading, const char *key,
                          const json_t *value)
{
    const struct web_language english = web_language_find(NULL);
    const struct assay_bytes stem = {(const uint8_t *)key,
                                     web_message_stem_len(key)};
    const struct assay_bytes model = web_message_find(&english, stem);
    const char *string = json_string_value(value);
    const struct assay_bytes text = assay_bytes_of(string);

    if (model.data == NULL) {
        return false;
    }
    if (string == NULL) {
        complain(loading, "\"%s\" must be a text in quotation marks.", key);
    } else if (text.len == 0) {
        return model.len == 0 || strcmp(key, "number.thousands") == 0;
    } else if (has_controls(text)) {
        complain(loading, "\"%s\" has a control character. Remove it.", key);
    } else if (!keeps_placeholders(text, model, NULL) ||
               !keeps_placeholders(model, text,
                                   key[stem.len] != '\0' ? "count" : NULL)) {
        complain(loading, "\"%s\" must have the same placeholders as: %.*s",
                 key, (int)model.len, (const char *)model.data);
    } else if (strcmp(key, "language.direction") == 0 &&
               strcmp(string, "ltr") != 0 && strcmp(string, "rtl") != 0) {
        complain(loading, "\"%s\" must be \"ltr\" or \"rtl\".", key);
    } else {
        return true;
    }
    return false;
}

static json_t *read_object(const struct loading *loading)
{
    struct assay_buffer content = {0};
    json_error_t error;
    json_t *object = NULL;
    const enum assay_err err =
        system_files_load_path(loading->path, FILE_MAX, &content);
    /* Some editors begin a file with a byte order mark. */
    const size_t from =
        content.len >= 3 && memcmp(content.data, "\xef\xbb\xbf", 3) == 0 ? 3
                                                                         : 0;

    if (err == ASSAY_E_LIMIT) {
        complain(loading, "The file is larger than 512 KiB.");
    } else if (err != ASSAY_OK) {
        complain(loading, "The file cannot be read: %s.",
                 assay_err_phrase(err));
    } else {
        object =
            json_loadb(content.len > 0 ? (const char *)content.data + from : "",
                       content.len - from, JSON_REJECT_DUPLICATES, &error);
        if (object == NULL) {
            complain(loading, "Line %d is not JSON in UTF-8: %s.", error.line,
                     error.text);
        } else if (!json_is_object(object)) {
            complain(loading, "The file must be one object, as en.json is.");
            json_decref(object);
            object = NULL;
        }
    }
    assay_buffer_clear(&content);
    return object;
}

static enum assay_err add_language(const struct loading *loading,
                                   const char *tag, json_t *messages)
{
    for (void *at = json_object_iter(messages); at != NULL;) {
        const char *key = json_object_iter_key(at);
        const json_t *value = json_object_iter_value(at);

        at = json_object_iter_next(messages, at);
        if (!check_message(loading, key, value)) {
            (void)json_object_del(messages, key);
        }
    }
    if (strcmp(web_languages_find(loading->set, tag).tag, tag) != 0 &&
        json_object_get(messages, "language") == NULL) {
        complain(loading, "Add \"language\", the language's own name.");
        return ASSAY_OK;
    }
    const enum assay_err err = web_languages_add(loading->set, tag, messages);

    if (err == ASSAY_E_LIMIT) {
        complain(loading, "A room can have %d languages.", WEB_LANGUAGES_MAX);
        return ASSAY_OK;
    }
    return err;
}

/* The API's folder is no language's. */
static bool is_tag_name(const char *name)
{
    regex_t pattern;

    if (regcomp(&pattern, NAME_PATTERN, REG_EXTENDED | REG_NOSUB) != 0) {
        return false;
    }
    const bool matches = regexec(&pattern, name, 0, NULL, 0) == 0;

    regfree(&pattern);
    return matches && strcmp(name, "api" ENDING) != 0;
}

static enum assay_err load_file(struct loading *loading, const char *name)
{
    char tag[WEB_LANGUAGE_TAG_SIZE];
    struct stat status;

    if (!is_tag_name(name)) {
        complain(loading, "Name the file by its language's tag, such as "
                          "it.json or pt-BR.json.");
        return ASSAY_OK;
    }
    /* A backup copies no links, and a pipe would make the node wait. */
    if (lstat(loading->path, &status) == 0 && !S_ISREG(status.st_mode)) {
        complain(loading, "This must be a plain file, not a link or folder.");
        return ASSAY_OK;
    }
    (void)snprintf(tag, sizeof(tag), "%.*s", (int)strcspn(name, "."), name);
    json_t *messages = read_object(loading);
    const enum assay_err err =
        messages == NULL ? ASSAY_OK : add_language(loading, tag, messages);

    json_decref(messages);
    return err;
}

/* Editors leave hidden files and copies with other endings. */
static int is_json(const struct dirent *entry)
{
    const char *dot = strrchr(entry->d_name, '.');

    return entry->d_name[0] != '.' && dot != NULL && strcmp(dot, ENDING) == 0;
}

enum assay_err web_languages_load(const struct store_ledger *ledger,
                                  web_language_fault_fn report, void *context,
                                  struct web_languages **set_out)
{
    struct loading loading = {web_languages_new(), report, context, ""};
    const char *dir = store_ledger_dir(ledger);
    struct dirent **names = NULL;
    enum assay_err err = loading.set == NULL ? ASSAY_E_NOMEM : ASSAY_OK;

    (void)snprintf(loading.path, PATH_MAX, "%s/" STORE_PATH_LANGUAGES, dir);
    const int count = scandir(loading.path, &names, is_json, alphasort);

    if (count < 0 && errno != ENOENT) {
        complain(&loading, "The folder cannot be read: %s.",
                 assay_err_phrase(system_files_err(errno)));
    }
    for (int i = 0; i < count; i++) {
        (void)snprintf(loading.path, PATH_MAX, "%s/" STORE_PATH_LANGUAGES "/%s",
                       dir, names[i]->d_name);
        if (err == ASSAY_OK) {
            err = load_file(&loading, names[i]->d_name);
        }
        free(names[i]);
    }
    free((void *)names);
    if (err != ASSAY_OK) {
        web_languages_free(loading.set);
        return err;
    }
    *set_out = loading.set;
    return ASSAY_OK;
}
