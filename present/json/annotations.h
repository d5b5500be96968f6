/* SPDX-License-Identifier: Apache-2.0 */
/*
 * annotations.h - the marks of a thread as a page of W3C Web Annotations
 * (docs/engineers/json.md).
 */
#ifndef ASSAY_PRESENT_JSON_ANNOTATIONS_H
#define ASSAY_PRESENT_JSON_ANNOTATIONS_H

#include "formats/text/json_writer.h"
#include "search/marks/marks.h"

#define PRESENT_ANNOTATIONS_CONTEXT "http://www.w3.org/ns/anno.jsonld"
#define PRESENT_ANNOTATIONS_TYPE                                               \
    "application/ld+json; profile=\"" PRESENT_ANNOTATIONS_CONTEXT "\""

/* room_url ends in a slash, or is NULL. Failures are noted in doc. */
json_t *present_json_annotations(struct fmt_doc *doc,
                                 const struct search_marks *marks,
                                 const char *room_url);

#endif
