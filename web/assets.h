/* SPDX-License-Identifier: Apache-2.0 */
/*
 * assets.h - the files of web/assets/, which are built into the programs.
 * web/CMakeLists.txt names the scripts that come bundled with their imports.
 */
#ifndef ASSAY_WEB_ASSETS_H
#define ASSAY_WEB_ASSETS_H

#include "protocol/bytes.h"

struct web_asset {
    const char *path; /* Below web/assets/: "verify/cbor.js". */
    struct assay_bytes bytes;
    const char *sha256_hex;
};

/* All files. The list ends with a path of NULL. */
extern const struct web_asset web_assets[];

/* NULL if there is no such file. */
const struct web_asset *web_asset_find(const char *path);

#endif
