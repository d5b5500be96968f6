/* SPDX-License-Identifier: Apache-2.0 */
/*
 * archives.h - web archives, and whose page an archived copy is.
 */
#ifndef ASSAY_STORE_URL_ARCHIVES_H
#define ASSAY_STORE_URL_ARCHIVES_H

#include "protocol/bytes.h"

/* The names of one archive. */
#define STORE_URL_ARCHIVE_TODAY                                                \
    "archive.today archive.is archive.ph archive.fo archive.li archive.md "    \
    "archive.vn"

/* Whether an address, or the name of a site, is a web archive's. */
bool store_url_is_archive(struct assay_bytes text);

/* As store_url_site, but for an archived copy the site inside its address.
 * Empty if there is none, as in "https://archive.ph/Ab3". Borrows from the
 * text. */
struct assay_bytes store_url_publisher(struct assay_bytes text);

#endif
