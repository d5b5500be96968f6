/* SPDX-License-Identifier: Apache-2.0 */
#include "ods_styles.h"

/* About what jansson needs for a member, besides its texts. */
#define MEMBER_SIZE 160
/* Real styles have a few. The limit ends a circle of parents. */
#define PARENTS_MAX 16

/* Takes the value, and lends it back; NULL after an error. */
static json_t *put(struct fmt_package *package, json_t *object, const char *key,
                   json_t *value)
{
    if (!fmt_package_spend(package, MEMBER_SIZE + strlen(key) +
                                        json_string_length(value))) {
        json_decref(value);
        return NULL;
    }
    if (json_object_set_new_nocheck(object, key, value) != 0) {
        fmt_package_fail(package, ASSAY_E_NOMEM);
        return NULL;
    }
    return value;
}

static void set(struct fmt_ods_styles *styles, const char **attributes,
                const char *key)
{
    const char *value = fmt_package_attribute(attributes, key);

    if (styles->open != NULL && value[0] != '\0') {
        (void)put(styles->package, styles->open, key,
                  json_string_nocheck(value));
    }
}

static const char *get(const struct fmt_ods_styles *styles, const char *name,
                       const char *key)
{
    return json_string_value(
        json_object_get(json_object_get(styles->by_name, name), key));
}

void fmt_ods_styles_read(void *context, const char *name,
                         const char **attributes)
{
    struct fmt_ods_styles *styles = context;

    /* A style for drawings may have the name of one for cells. */
    if (strcmp(name, "style") == 0 &&
        strcmp(fmt_package_attribute(attributes, "family"), "graphic") != 0) {
        styles->open =
            put(styles->package, styles->by_name,
                fmt_package_attribute(attributes, "name"), json_object());
        set(styles, attributes, "parent-style-name");
    } else if (strstr(name, "style") != NULL) {
        styles->open = NULL;
    } else if (strcmp(name, "table-properties") == 0) {
        set(styles, attributes, "display");
    } else if (strcmp(name, "text-properties") == 0) {
        set(styles, attributes, "text-line-through-style");
        set(styles, attributes, "text-line-through-type");
    }
}

bool fmt_ods_style_hides(const struct fmt_ods_styles *styles, const char *name)
{
    const char *display = get(styles, name, "display");

    return display != NULL && strcmp(display, "false") == 0;
}

bool fmt_ods_style_strikes(const struct fmt_ods_styles *styles,
                           const char *name, bool fallback)
{
    for (size_t i = 0; name != NULL && i < PARENTS_MAX; i++) {
        const char *line = get(styles, name, "text-line-through-style");

        /* For a part of a cell, LibreOffice writes only the type. */
        if (line == NULL) {
            line = get(styles, name, "text-line-through-type");
        }
        if (line != NULL) {
            return strcmp(line, "none") != 0;
        }
        name = get(styles, name, "parent-style-name");
    }
    return fallback;
}
