/* SPDX-License-Identifier: Apache-2.0 */
#include "messages.h"

#include "../assets.h"

static const struct {
    const char *tag;
    const char *folder;
    const char *asset;
} languages[] = {
    {"en", "", "messages/en.json"},
    {"de", "de/", "messages/de.json"},
};

/* The next string of a message file; empty at its end. */
static struct assay_bytes next_string(const uint8_t *from, const uint8_t *end)
{
    const uint8_t *open = memchr(from, '"', (size_t)(end - from));
    if (open == NULL) {
        return (struct assay_bytes){end, 0};
    }
    const uint8_t *close = memchr(open + 1, '"', (size_t)(end - open - 1));
    return (struct assay_bytes){open + 1, (size_t)(close - open - 1)};
}

static int compare(struct assay_bytes a, struct assay_bytes b)
{
    int order = memcmp(a.data, b.data, a.len < b.len ? a.len : b.len);
    return order != 0 ? order : (a.len > b.len) - (a.len < b.len);
}

bool web_language_at(size_t index, struct web_language *language_out)
{
    if (index >= sizeof(languages) / sizeof(languages[0])) {
        return false;
    }
    *language_out = (struct web_language){
        .tag = languages[index].tag,
        .folder = languages[index].folder,
        .messages = web_asset_find(languages[index].asset)->bytes,
    };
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
    const uint8_t *low = language->messages.data;
    const uint8_t *end = low + language->messages.len;
    const uint8_t *high = end;
    while (low < high) {
        const uint8_t *middle = low + (high - low) / 2;
        const uint8_t *line = memchr(middle, '\n', (size_t)(end - middle));
        struct assay_bytes found = next_string(line != NULL ? line : end, end);
        int order = found.len == 0 ? -1 : compare(key, found);
        if (order == 0) {
            return next_string(found.data + found.len + 1, end);
        }
        if (order < 0) {
            high = middle;
        } else {
            low = found.data;
        }
    }
    return ASSAY_BYTES_NONE;
}
