/* SPDX-License-Identifier: Apache-2.0 */
#include "ods_styles.h"

#include "protocol/reading/lines.h"

#include <stdlib.h>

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

/* The position is "super", "sub" or a percentage, and then the size. */
static uint8_t height_of(const char *position)
{
    const double shift = strtod(position, nullptr);

    if (shift > 0 || strstr(position, "super") != nullptr) {
        return ASSAY_MARK_RAISED;
    }
    return shift < 0 || strstr(position, "sub") != nullptr ? ASSAY_MARK_LOWERED
                                                           : 0;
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
        set(styles, attributes, "text-position");
    }
}

bool fmt_ods_style_hides(const struct fmt_ods_styles *styles, const char *name)
{
    const char *display = get(styles, name, "display");

    return display != NULL && strcmp(display, "false") == 0;
}

uint8_t fmt_ods_style_marks(const struct fmt_ods_styles *styles,
                            const char *name, uint8_t outer)
{
    const char *line = nullptr;
    const char *position = nullptr;

    for (size_t i = 0; name != NULL && i < PARENTS_MAX; i++) {
        line =
            line != NULL ? line : get(styles, name, "text-line-through-style");
        /* For a part of a cell, LibreOffice writes only the type. */
        line =
            line != NULL ? line : get(styles, name, "text-line-through-type");
        position =
            position != NULL ? position : get(styles, name, "text-position");
        name = get(styles, name, "parent-style-name");
    }
    const bool is_struck = line != NULL ? strcmp(line, "none") != 0
                                        : (outer & ASSAY_MARK_STRUCK) != 0;
    const uint8_t height =
        position != NULL ? height_of(position)
                         : outer & (ASSAY_MARK_RAISED | ASSAY_MARK_LOWERED);

    return is_struck ? height | ASSAY_MARK_STRUCK : height;
}
