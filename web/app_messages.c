/* SPDX-License-Identifier: Apache-2.0 */
#include "app_messages.h"

#include "assets.h"

#include <stdio.h>

static json_t *load(const char *folder, const char *lang)
{
    char path[64];

    (void)snprintf(path, sizeof(path), "%s/%s.json", folder, lang);
    const struct web_asset *asset = web_asset_find(path);

    return asset != nullptr ? json_loadb((const char *)asset->bytes.data,
                                         asset->bytes.len, 0, nullptr)
                            : nullptr;
}

json_t *web_app_messages(const char *lang)
{
    json_t *own = lang != nullptr ? load("desk/messages", lang) : nullptr;

    if (own == nullptr) {
        lang = "en";
        own = load("desk/messages", lang);
    }
    json_t *all = load("messages", lang);

    if (json_object_update_new(all, own) != 0) {
        json_decref(all);
        return nullptr;
    }
    return all;
}
