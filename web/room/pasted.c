/* SPDX-License-Identifier: Apache-2.0 */
#include "pasted.h"

#include "formats/threads/sandboxed.h"
#include "protocol/reading/ascii.h"
#include "search.h"
#include "store/reads.h"

enum assay_err web_pasted_mark(struct web_pasted *pasted,
                               struct present_visit *visit,
                               const struct fmt_thread_file *file)
{
    /* A small archive can hold far more than a reader may send. */
    if (assay_ascii_has(file->bytes, 0, "pk\x03\x04")) {
        pasted->thread.problem =
            "This is a ZIP file. Unpack it, and send the text in it.";
        return ASSAY_E_MALFORMED;
    }
    struct fmt_thread_file watched = *file;

    watched.is_abandoned = store_reads_cancellation();
    const enum assay_err err =
        fmt_sandboxed_thread_read(&watched, &pasted->thread);

    if (err != ASSAY_OK) {
        return err == ASSAY_E_NOMEM || err == ASSAY_E_STOPPED
                   ? err
                   : ASSAY_E_MALFORMED;
    }
    pasted->marks =
        (struct search_marks){.view = visit->view,
                              .asker = web_visit_asker(visit),
                              .thread = &pasted->thread,
                              .sentences_max = WEB_PASTED_SENTENCES_MAX};
    return search_marks_find(&pasted->marks);
}

void web_pasted_clear(struct web_pasted *pasted)
{
    search_marks_clear(&pasted->marks);
    fmt_thread_clear(&pasted->thread);
}
