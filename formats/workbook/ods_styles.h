/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ods_styles.h - the styles of an .ods that hide a sheet, or strike out, raise
 * or lower text.
 */
#ifndef ASSAY_FORMATS_WORKBOOK_ODS_STYLES_H
#define ASSAY_FORMATS_WORKBOOK_ODS_STYLES_H

#include "package.h"

#include <jansson.h>

/* The owner makes and frees by_name, a JSON object. */
struct fmt_ods_styles {
    struct fmt_package *package;
    json_t *by_name;
    json_t *open; /* The style that is being read; or NULL. */
};

/* Takes a start tag outside the sheets. The context is the struct above. */
void fmt_ods_styles_read(void *context, const char *name,
                         const char **attributes);

bool fmt_ods_style_hides(const struct fmt_ods_styles *styles, const char *name);

/* The marks of a style's font (enum assay_mark). Those of outer count where
 * neither the style nor its parents decide. */
uint8_t fmt_ods_style_marks(const struct fmt_ods_styles *styles,
                            const char *name, uint8_t outer);

#endif
