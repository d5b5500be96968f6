/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_title.h - the title and date that a fetched page gives itself.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_PAGE_TITLE_H
#define ASSAY_WORKFLOW_CAPTURE_PAGE_TITLE_H

#include "formats/warc/http_exchange.h"
#include "protocol/limits.h"
#include "protocol/reading/charset.h"

/* Each is empty unless the page has one that a record can hold. */
struct capture_page_title {
    char title[ASSAY_TITLE_MAX + 1];
    char day[sizeof("2025-03-14")];
};

/* Only HTML has them. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err capture_page_title_read(const struct fmt_exchange *document,
                                       struct assay_bytes media_type,
                                       struct capture_page_title *out);

/* Whether a record can hold a text as its title. */
bool capture_is_title(struct assay_bytes title);

/* The character set that a media type names; NULL if none. */
const struct assay_charset *capture_charset(struct assay_bytes media_type);

#endif
