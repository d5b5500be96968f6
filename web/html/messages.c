/* SPDX-License-Identifier: Apache-2.0 */
#include "messages.h"

#include "../assets.h"
#include "plural.h"
#include "protocol/check.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

/* Plural rules repeat with each hundred after the first. */
#define PLURALS_COUNT 200

struct entry {
    char tag[WEB_LANGUAGE_TAG_SIZE];
    char folder[WEB_LANGUAGE_TAG_SIZE + 1];
    json_t *messages;
};

struct web_languages {
    struct entry list[WEB_LANGUAGES_MAX];
    size_t count;
};

static struct web_languages built_in;
static struct web_languages only_english;

static size_t index_of(const struct web_languages *set, const char *tag)
{
    size_t i = 0;

    while (i < set->count && strcmp(set->list[i].tag, tag) != 0) {
        i++;
    }
    return i;
}

/* "One check" must not stand for 21 in Russian, or for 0 in French. */
static bool counts_like_english(const char *tag)
{
    char category[WEB_PLURAL_SIZE];
    bool is_like = true;

    for (size_t count = 0; is_like && count < PLURALS_COUNT; count++) {
        web_plural_category(tag, count, category);
        is_like = (strcmp(category, "one") == 0) == (count == 1);
    }
    return is_like;
}

/* English for the gaps of a language's own messages. */
static json_t *fallback_of(json_t *english, const char *tag, const json_t *own)
{
    const bool has_forms = json_object_size(own) < json_object_size(english) &&
                           counts_like_english(tag);
    json_t *messages = json_object();

    for (void *at = json_object_iter(english); at != NULL;
         at = json_object_iter_next(english, at)) {
        const char *key = json_object_iter_key(at);
        const size_t stem_len = web_message_stem_len(key);

        if ((key[stem_len] == '\0' ||
             (has_forms && json_object_getn(own, key, stem_len) == NULL)) &&
            json_object_set(messages, key, json_object_iter_value(at)) != 0) {
            json_decref(messages);
            return NULL;
        }
    }
    return messages;
}

static bool add_asset(struct web_languages *set, const struct web_asset *asset)
{
    const char *name = asset->path + strlen(WEB_MESSAGES_FOLDER);
    char tag[WEB_LANGUAGE_TAG_SIZE];
    json_t *messages =
        json_loadb((const char *)asset->bytes.data, asset->bytes.len, 0, NULL);

    (void)snprintf(tag, sizeof(tag), "%.*s", (int)strcspn(name, "."), name);
    const enum assay_err err = web_languages_add(set, tag, messages);

    json_decref(messages);
    return err == ASSAY_OK;
}

static bool add_built_in(struct web_languages *set)
{
    const struct web_asset *english =
        web_asset_find(WEB_MESSAGES_FOLDER "en.json");
    bool is_whole = add_asset(set, english);

    for (const struct web_asset *asset = web_assets; asset->path != NULL;
         asset++) {
        if (asset != english && strncmp(asset->path, WEB_MESSAGES_FOLDER,
                                        strlen(WEB_MESSAGES_FOLDER)) == 0) {
            is_whole = add_asset(set, asset) && is_whole;
        }
    }
    return is_whole;
}

static void load_built_in(void)
{
    (void)add_built_in(&built_in);
}

static const struct web_languages *or_built_in(const struct web_languages *set)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    if (set != NULL) {
        return set;
    }
    (void)pthread_once(&once, load_built_in);
    return &built_in;
}

/* A browser may have other rules than ICU here, or none for this language, and
 * the verifier must choose the forms that the page has. */
static json_t *plurals_of(const char *tag)
{
    char letters[PLURALS_COUNT];
    char category[WEB_PLURAL_SIZE];

    for (size_t count = 0; count < PLURALS_COUNT; count++) {
        web_plural_category(tag, count, category);
        letters[count] = category[0];
        if (strcmp(category, "other") == 0) {
            letters[count] = '-';
        }
    }
    return json_stringn(letters, sizeof(letters));
}

static int add_escaped(const char *json, size_t len, void *out)
{
    for (size_t i = 0; i < len; i++) {
        if (json[i] == '<') {
            assay_buffer_add(out, assay_bytes_of("\\u003c"));
        } else {
            assay_buffer_add_byte(out, (uint8_t)json[i]);
        }
    }
    return 0;
}

struct web_languages *web_languages_new(void)
{
    struct web_languages *set = calloc(1, sizeof(*set));

    if (set != NULL && !add_built_in(set)) {
        web_languages_free(set);
        return NULL;
    }
    return set;
}

void web_languages_free(struct web_languages *set)
{
    for (size_t i = 0; set != NULL && i < set->count; i++) {
        json_decref(set->list[i].messages);
    }
    free(set);
}

enum assay_err web_languages_add(struct web_languages *set, const char *tag,
                                 json_t *messages)
{
    const size_t index = index_of(set, tag);

    if (index == WEB_LANGUAGES_MAX) {
        return ASSAY_E_LIMIT;
    }
    struct entry *entry = &set->list[index];

    if (index == set->count) {
        *entry = (struct entry){
            .messages = fallback_of(set->list[0].messages, tag, messages)};
        (void)snprintf(entry->tag, sizeof(entry->tag), "%s", tag);
        if (set->count++ > 0) {
            (void)snprintf(entry->folder, sizeof(entry->folder), "%s/", tag);
        }
    }
    return json_object_update(entry->messages, messages) == 0 ? ASSAY_OK
                                                              : ASSAY_E_NOMEM;
}

void web_languages_remove(struct web_languages *set, size_t index)
{
    ASSAY_CHECK(index > 0 && index < set->count);
    json_decref(set->list[index].messages);
    set->count--;
    memmove(&set->list[index], &set->list[index + 1],
            (set->count - index) * sizeof(set->list[0]));
}

bool web_languages_equal(const struct web_languages *a,
                         const struct web_languages *b)
{
    a = or_built_in(a);
    b = or_built_in(b);
    for (size_t i = 0; i < a->count && i < b->count; i++) {
        if (strcmp(a->list[i].tag, b->list[i].tag) != 0 ||
            !json_equal(a->list[i].messages, b->list[i].messages)) {
            return false;
        }
    }
    return a->count == b->count;
}

bool web_languages_at(const struct web_languages *set, size_t index,
                      struct web_language *language_out)
{
    set = or_built_in(set);
    if (index >= set->count) {
        return false;
    }
    const struct entry *entry = &set->list[index];

    *language_out =
        (struct web_language){entry->tag, entry->folder, entry->messages};
    return true;
}

struct web_language web_languages_find(const struct web_languages *set,
                                       const char *tag)
{
    struct web_language language = {"en", "", NULL};

    set = or_built_in(set);
    if (tag == NULL || !web_languages_at(set, index_of(set, tag), &language)) {
        (void)web_languages_at(set, 0, &language);
    }
    return language;
}

static void load_english(void)
{
    (void)add_asset(&only_english,
                    web_asset_find(WEB_MESSAGES_FOLDER "en.json"));
}

/* Reading all languages would take a third of a short command's time. */
struct web_language web_language_find(const char *tag)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    if (tag != NULL) {
        return web_languages_find(NULL, tag);
    }
    (void)pthread_once(&once, load_english);
    return web_languages_find(&only_english, NULL);
}

struct web_language web_languages_of_path(const struct web_languages *set,
                                          struct assay_bytes path)
{
    struct web_language language;

    for (size_t i = 1; web_languages_at(set, i, &language); i++) {
        const size_t len = strlen(language.folder);

        if (path.len >= len && memcmp(path.data, language.folder, len) == 0) {
            return language;
        }
    }
    return web_languages_find(set, NULL);
}

struct assay_bytes web_message_find(const struct web_language *language,
                                    struct assay_bytes key)
{
    return assay_bytes_of(json_string_value(
        json_object_getn(language->messages, (const char *)key.data, key.len)));
}

size_t web_message_stem_len(const char *key)
{
    static const char *const forms[] = {".zero", ".one", ".two", ".few",
                                        ".many"};
    const char *dot = strrchr(key, '.');

    for (size_t i = 0; dot != NULL && i < sizeof(forms) / sizeof(*forms); i++) {
        if (strcmp(dot, forms[i]) == 0) {
            return (size_t)(dot - key);
        }
    }
    return strlen(key);
}

void web_language_write(const struct web_language *language,
                        struct assay_buffer *out)
{
    json_t *all = json_deep_copy(language->messages);

    if (json_object_set_new(all, "language.plurals",
                            plurals_of(language->tag)) != 0 ||
        json_dump_callback(all, add_escaped, out,
                           JSON_INDENT(1) | JSON_SORT_KEYS) != 0) {
        out->has_failed = true;
    }
    assay_buffer_add_byte(out, '\n');
    json_decref(all);
}
