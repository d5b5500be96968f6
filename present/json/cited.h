/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cited.h - the verdicts that rest on a page, in the shape "assay-cited/1" of
 * docs/engineers/json.md.
 */
#ifndef ASSAY_PRESENT_JSON_CITED_H
#define ASSAY_PRESENT_JSON_CITED_H

#include "formats/text/json_writer.h"
#include "search/cited/cited.h"

struct present_cited {
    struct fmt_doc *doc;
    struct store_view *view;
    size_t limit;
    json_t *document; /* Out: the caller takes it, also after a failure. */
    bool is_behind;   /* Out. */
};

/* Makes the document. The errors of search_cited_each. */
ASSAY_MUST_CHECK
enum assay_err present_cited_json(struct present_cited *page,
                                  const struct search_asker *asker,
                                  const struct search_cited *cited);

#endif
