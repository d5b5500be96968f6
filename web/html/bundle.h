/* SPDX-License-Identifier: Apache-2.0 */
/*
 * bundle.h - joins built-in ES modules into one. A page on a disk can't
 * import modules.
 */
#ifndef ASSAY_WEB_HTML_BUNDLE_H
#define ASSAY_WEB_HTML_BUNDLE_H

#include "protocol/buffer.h"

/*
 * Adds the module at path, joined with all that it imports. Import
 * and export statements must begin a line and have one of these forms:
 *
 *   import { a, b } from "./x.js";      export { a, b };
 *   import * as x from "./x.js";        export const|class|function a
 */
void web_bundle(const char *path, struct assay_buffer *out);

#endif
