/* SPDX-License-Identifier: Apache-2.0 */
#include "thread_json.h"

static json_t *progress_json(struct fmt_doc *doc,
                             const struct present_progress *progress)
{
    json_t *object = fmt_doc_object(doc);
    json_t *names = fmt_doc_list(doc);

    for (size_t i = 0; i < progress->name_count; i++) {
        fmt_doc_add_text(doc, names, progress->names[i]);
    }
    fmt_doc_put_id(doc, object, "claim", ASSAY_ID_CLAIM, progress->claim.hash);
    fmt_doc_put_word(doc, object, "step", present_step_name(progress->step));
    fmt_doc_put_bool(doc, object, "is_change", progress->is_change);
    fmt_doc_put(doc, object, "names", names);
    if (progress->step == PRESENT_STEP_SCHEDULED) {
        fmt_doc_put_time(doc, object, "publish_at", progress->at_s);
    } else {
        fmt_doc_put_null(doc, object, "publish_at");
    }
    return object;
}

/* The unfinished checks that have a mark, but don't quote this thread. */
static json_t *others_json(struct fmt_doc *doc, const struct present_desk *desk,
                           const struct present_thread_work *work,
                           const struct search_marks *marks)
{
    json_t *others = fmt_doc_list(doc);
    json_t *seen = fmt_doc_object(doc);
    char id[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < marks->count; i++) {
        const struct search_claim_mark *mark = &marks->list[i];
        const struct search_hit *hit = nullptr;
        struct present_progress progress;

        assay_id_format(ASSAY_ID_CLAIM, mark->claim.hash, id);
        if (!search_degree_shows_rating(mark->degree) ||
            json_object_get(seen, id) != nullptr ||
            present_thread_work_of(work, &mark->claim) != nullptr) {
            continue;
        }
        fmt_doc_put_null(doc, seen, id);
        if (search_marks_hit(marks, mark, &hit) != ASSAY_OK ||
            present_progress_of(desk, hit->check, &progress) != ASSAY_OK) {
            doc->has_failed = true;
        } else if (progress.step < PRESENT_STEP_PUBLISHED) {
            fmt_doc_add(doc, others, progress_json(doc, &progress));
        }
    }
    json_decref(seen);
    return others;
}

json_t *present_thread_work_json(struct fmt_doc *doc,
                                 const struct present_desk *desk,
                                 const struct present_thread_work *work,
                                 const struct search_marks *marks,
                                 struct assay_bytes url)
{
    json_t *object = fmt_doc_object(doc);
    json_t *claims = fmt_doc_list(doc);
    json_t *counts = fmt_doc_object(doc);

    for (size_t i = 0; i < work->count; i++) {
        fmt_doc_add(doc, claims, progress_json(doc, &work->claims[i]));
    }
    for (enum present_step step = 0; step < PRESENT_STEPS; step++) {
        fmt_doc_put_number(doc, counts, present_step_name(step),
                           work->counts[step]);
    }
    fmt_doc_put(doc, object, "claims", claims);
    fmt_doc_put(doc, object, "others", others_json(doc, desk, work, marks));
    fmt_doc_put(doc, object, "counts", counts);
    fmt_doc_put_id(doc, object, "page", ASSAY_ID_CAPTURE,
                   work->has_page ? work->page.hash : nullptr);
    fmt_doc_put_bool(doc, object, "is_page_public", work->is_page_public);
    fmt_doc_put_text(doc, object, "url", url);
    return object;
}
