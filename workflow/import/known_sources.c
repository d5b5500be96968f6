/* SPDX-License-Identifier: Apache-2.0 */
#include "known_sources.h"

#include "../signed_article.h"
#include "formats/url/clean.h"
#include "identity.h"
#include "store/desk/stage.h"
#include "store/refs.h"

/* A source that went because its row dropped it comes back with it. */
static bool is_cited_again(struct import_job *job, struct store_view *view,
                           const struct store_row *source)
{
    struct store_row row = *source;
    struct store_item item;

    return import_job_has_found(job,
                                store_item_fill(view, &row, false, &item)) &&
           workflow_article_has_dropped(&item);
}

static enum import_source_state state_of(struct import_job *job,
                                         struct store_view *view,
                                         const struct store_row *row,
                                         bool is_imported)
{
    struct store_stage stage;

    if (!import_job_has_found(job, store_stage_of(view, row, &stage))) {
        return IMPORT_SOURCE_GONE;
    }
    if (!stage.is_dropped) {
        return stage.waits && !is_imported ? IMPORT_SOURCE_DRAFT
                                           : IMPORT_SOURCE_HELD;
    }
    const bool is_undone =
        !row->is_erased &&
        (job->is_forced || store_lsn_set_has(&job->undone, row->lsn) ||
         is_cited_again(job, view, row));
    const bool is_ours =
        stage.author != NULL && assay_id_equal(&stage.author->team, &job->team);
    return is_undone || !is_ours ? IMPORT_SOURCE_NEW : IMPORT_SOURCE_GONE;
}

static enum import_source_state source_on(struct import_job *job,
                                          struct store_view *view,
                                          const struct assay_id *claim,
                                          const struct fmt_check_source *given,
                                          struct assay_id *id_out)
{
    enum import_source_state state = IMPORT_SOURCE_NEW;
    struct store_mark_value mark;
    struct assay_source source;
    struct store_row row;
    uint64_t cursor = 0;

    /* An old mark was made with the cell's password or sender. */
    const struct assay_bytes urls[] = {given->url, given->url_as_given};
    const unsigned url_count = given->url_as_given.len > 0 ? 2 : 1;

    for (unsigned i = 0; i < IMPORT_FORM_COUNT * url_count; i++) {
        const struct assay_id key = import_identity_of_source(
            claim, urls[i / IMPORT_FORM_COUNT], i % IMPORT_FORM_COUNT);

        if (import_job_has_found(job,
                                 store_import_find_mark(view, &key, &mark)) &&
            import_job_has_found(job,
                                 store_view_by_id(view, &mark.record, &row))) {
            *id_out = mark.record;
            state = state_of(job, view, &row, true);
            break;
        }
    }
    while (state == IMPORT_SOURCE_NEW &&
           import_job_has_found(job,
                                store_refs_next(view, claim, ASSAY_KIND_SOURCE,
                                                &cursor, &row))) {
        if (row.record.body.data != NULL &&
            assay_source_read(row.record.body, &source, NULL) == ASSAY_OK &&
            store_url_is_same(given->url,
                              workflow_check_address(view, &source.place))) {
            *id_out = row.record.id;
            state = state_of(job, view, &row, false);
        }
    }
    return state;
}

enum import_source_state
import_known_source(struct import_job *job, const struct assay_id *claim,
                    const struct fmt_check_source *given,
                    struct assay_id *id_out)
{
    struct store_view *view = job->room.view;
    enum import_source_state state = source_on(job, view, claim, given, id_out);
    struct store_wordings wordings;

    /* A correction by hand leaves the sources on the earlier wording. */
    if (state != IMPORT_SOURCE_NEW ||
        !assay_id_equal(claim, &job->held.claim_id) ||
        !import_job_has_found(
            job,
            store_wordings_find(view, claim, STORE_FOR_PUBLIC, &wordings))) {
        return state;
    }
    for (size_t i = 1; state == IMPORT_SOURCE_NEW && i < wordings.all.count;
         i++) {
        state = source_on(job, view, &wordings.all.claims[i].id, given, id_out);
    }
    return state;
}
