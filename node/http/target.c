/* SPDX-License-Identifier: Apache-2.0 */
#include "target.h"

#include "formats/text/characters.h"
#include "protocol/reading/ascii.h"
#include "protocol/reading/charset.h"
#include "store/url/split.h"

/* As in browsers, a percent sign without two digits stands for itself. */
static bool decode(char *text, char plus)
{
    const struct assay_bytes given = assay_bytes_of(text);
    char *to = text;

    fmt_chars_replace(text, "+", plus);
    for (size_t pos = 0; pos < given.len; to++) {
        *to = (char)store_url_next_byte(given, &pos);
        if (*to == '\0') {
            return false;
        }
    }
    *to = '\0';
    return assay_charset_is_utf8(assay_bytes_of(text));
}

/* Ends the text at a separator, and returns what follows. */
static char *cut(char *text, const char *separator)
{
    char *end = text + strcspn(text, separator);

    if (*end != '\0') {
        *end++ = '\0';
    }
    return end;
}

bool node_target_path(char *path)
{
    const struct assay_bytes encoded = assay_bytes_of(path);

    if (path[0] != '/' || assay_ascii_contains(encoded, "%2f") ||
        !decode(path, '+')) {
        return false;
    }
    for (const char *at = path; *at != '\0'; at++) {
        if (*at < ' ' || *at > '~' || *at == '\\') {
            return false;
        }
        if (*at == '/' && at[1] != '\0' &&
            strspn(at + 1, ".") == strcspn(at + 1, "/")) {
            return false;
        }
    }
    return true;
}

static bool read_fields(char *text, bool is_of_page,
                        struct node_fields *fields_out)
{
    fields_out->count = 0;
    while (*text != '\0') {
        char *name = text;

        text = cut(name, "&");
        if (*name == '\0') {
            continue;
        }
        char *value = cut(name, "=");
        const bool is_text = decode(name, ' ') && decode(value, ' ');

        if (!is_text && is_of_page && strcmp(name, "q") != 0) {
            continue;
        }
        if (!is_text || fields_out->count == NODE_FIELDS_MAX) {
            return false;
        }
        fields_out->list[fields_out->count++] = (struct web_pair){name, value};
    }
    return true;
}

bool node_target_fields(char *text, struct node_fields *fields_out)
{
    return read_fields(text, false, fields_out);
}

bool node_target_page_fields(char *text, struct node_fields *fields_out)
{
    return read_fields(text, true, fields_out);
}
