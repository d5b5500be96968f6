/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pasted.h - marks a text that a reader has sent. It is not stored, and no
 * address in it is opened.
 */
#ifndef ASSAY_WEB_ROOM_PASTED_H
#define ASSAY_WEB_ROOM_PASTED_H

#include "present/readers/visit.h"
#include "search/marks/marks.h"

/* About 30,000 words, and a second or two of work. */
#define WEB_PASTED_SENTENCES_MAX 2000

/* Begin with zeros; it must not move. */
struct web_pasted {
    struct fmt_thread thread;
    struct search_marks marks;
};

/* Clear it in any case. ASSAY_E_MALFORMED with the thread's problem,
 * ASSAY_E_LIMIT for too many sentences, and the errors of a search. */
ASSAY_MUST_CHECK
enum assay_err web_pasted_mark(struct web_pasted *pasted,
                               struct present_visit *visit,
                               const struct fmt_thread_file *file);
void web_pasted_clear(struct web_pasted *pasted);

#endif
