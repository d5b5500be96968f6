/* SPDX-License-Identifier: Apache-2.0 */
#include "app_messages.h"

#include "assets.h"

#include <pthread.h>
#include <stdio.h>

static const struct web_asset *find(const char *folder, const char *lang)
{
    char path[64];

    (void)snprintf(path, sizeof(path), "%s/%s.json", folder, lang);
    return web_asset_find(path);
}

static json_t *load(const struct web_asset *asset)
{
    return asset != nullptr ? json_loadb((const char *)asset->bytes.data,
                                         asset->bytes.len, 0, nullptr)
                            : nullptr;
}

static json_t *load_both(const char *lang)
{
    json_t *all = load(find("messages", lang));

    if (json_object_update_new(all, load(find("desk/messages", lang))) != 0) {
        json_decref(all);
        return nullptr;
    }
    return all;
}

/* Parsing takes longer than a whole inbox, so each language is loaded once. */
const json_t *web_app_messages(const char *lang)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    static json_t *loaded;

    if (lang == nullptr || find("desk/messages", lang) == nullptr) {
        lang = "en";
    }
    (void)pthread_mutex_lock(&lock);
    if (loaded == nullptr) {
        loaded = json_object();
    }
    if (json_object_get(loaded, lang) == nullptr) {
        (void)json_object_set_new(loaded, lang, load_both(lang));
    }
    const json_t *messages = json_object_get(loaded, lang);

    (void)pthread_mutex_unlock(&lock);
    return messages;
}
