/* SPDX-License-Identifier: Apache-2.0 */
/*
 * thread_json.h - the member "work", which only a desk's assay-thread/1 has.
 */
#ifndef ASSAY_PRESENT_DESK_THREAD_JSON_H
#define ASSAY_PRESENT_DESK_THREAD_JSON_H

#include "formats/text/json_writer.h"
#include "search/marks/marks.h"
#include "thread_work.h"

/* url is that of the thread's page; may be none. Failures are noted in doc. */
json_t *present_thread_work_json(struct fmt_doc *doc,
                                 const struct present_desk *desk,
                                 const struct present_thread_work *work,
                                 const struct search_marks *marks,
                                 struct assay_bytes url);

#endif
