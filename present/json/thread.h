/* SPDX-License-Identifier: Apache-2.0 */
/*
 * thread.h - a thread with its marks, in the shape "assay-thread/1" of
 * docs/engineers/json.md.
 */
#ifndef ASSAY_PRESENT_JSON_THREAD_H
#define ASSAY_PRESENT_JSON_THREAD_H

#include "formats/text/json_writer.h"
#include "search/marks/marks.h"

/* Failures are noted in doc. */
json_t *present_json_thread(struct fmt_doc *doc,
                            const struct search_marks *marks);

#endif
