/* SPDX-License-Identifier: Apache-2.0 */
#include "messages.h"

#include "../assets.h"

#include <pthread.h>

bool web_language_at(size_t index, struct web_language *language_out)
{
    static struct web_language languages[] = {
        {.tag = "en", .folder = "", .asset = "messages/en.json"},
        {.tag = "de", .folder = "de/", .asset = "messages/de.json"},
    };
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

    if (index >= sizeof(languages) / sizeof(languages[0])) {
        return false;
    }
    (void)pthread_mutex_lock(&lock);
    if (languages[index].messages == NULL) {
        struct assay_bytes file = web_asset_find(languages[index].asset)->bytes;
        languages[index].messages =
            json_loadb((const char *)file.data, file.len, 0, NULL);
    }
    *language_out = languages[index];
    (void)pthread_mutex_unlock(&lock);
    return true;
}

struct web_language web_language_find(const char *tag)
{
    struct web_language language;
    for (size_t i = 1; tag != NULL && web_language_at(i, &language); i++) {
        if (strcmp(language.tag, tag) == 0) {
            return language;
        }
    }
    (void)web_language_at(0, &language);
    return language;
}

struct assay_bytes web_message_find(const struct web_language *language,
                                    struct assay_bytes key)
{
    return assay_bytes_of(json_string_value(
        json_object_getn(language->messages, (const char *)key.data, key.len)));
}
