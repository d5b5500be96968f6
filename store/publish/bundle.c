/* SPDX-License-Identifier: Apache-2.0 */
#include "bundle.h"

#include "../desk/stage.h"
#include "../fact_check/wordings.h"
#include "../refs.h"
#include "edited.h"
#include "protocol/rules/trace.h"

struct gathering {
    struct store_view *view;
    const struct assay_id *team;
    const struct assay_record *subject;
    struct store_lsn_set *bundle;
};

/* Adds a record if it has that kind and is the team's to publish. */
static enum assay_err add(const struct gathering *gathering,
                          const struct assay_id *id, uint64_t kind)
{
    struct store_stage stage;
    struct store_row row;
    enum assay_err err = store_stage_find(gathering->view, id, &row, &stage);

    if (err == ASSAY_OK && row.record.payload.kind == kind && stage.waits &&
        !stage.is_dropped &&
        assay_id_equal(&stage.author->team, gathering->team)) {
        err = store_lsn_set_add(gathering->bundle, row.lsn);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Whether all that a link names is public, but for one claim. */
static bool leads_outside(struct store_view *view,
                          const struct assay_payload *link,
                          const struct assay_id *claim)
{
    struct store_stage stage;
    struct store_row row;

    for (size_t i = 0; i < link->about_count; i++) {
        const struct assay_id *id = &link->about[i].id;

        if (!assay_id_equal(id, claim) &&
            link->about[i].relation != ASSAY_REL_EDITED_FROM &&
            link->about[i].relation != ASSAY_REL_DESPITE &&
            (store_stage_find(view, id, &row, &stage) != ASSAY_OK ||
             stage.waits)) {
            return false;
        }
    }
    return true;
}

static bool goes_with(const struct gathering *gathering,
                      const struct assay_record *record,
                      const struct assay_id *id)
{
    switch (record->payload.kind) {
    case ASSAY_KIND_LINK:
        return leads_outside(gathering->view, &record->payload, id);
    case ASSAY_KIND_CAPTURE:
        return assay_record_names(record, ASSAY_REL_BELONGS_TO, id);
    case ASSAY_KIND_SOURCE:
        return assay_record_is_on(record, id) &&
               !store_edited_is_left_over(gathering->view, record,
                                          gathering->subject);
    default:
        return assay_record_is_on(record, id);
    }
}

/* Adds the records of a kind that name id and go with it. */
static enum assay_err add_naming(const struct gathering *gathering,
                                 const struct assay_id *id, uint64_t kind)
{
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_refs_next(gathering->view, id, kind, &cursor, &row);
        if (err == ASSAY_OK && goes_with(gathering, &row.record, id)) {
            err = add(gathering, &row.record.id, kind);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Adds the links that replace drafts. A link from such a draft to a published
 * wording stays inside, with its note. */
static enum assay_err add_rewordings(const struct gathering *gathering,
                                     const struct assay_joined *wordings)
{
    struct store_stage stage;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < wordings->count; i++) {
        const struct assay_joined_claim *claim = &wordings->claims[i];
        uint64_t cursor = 0;

        err = store_stage_find(gathering->view, &claim->id, &row, &stage);
        while (err == ASSAY_OK && stage.waits && stage.is_replaced) {
            err = store_refs_next(gathering->view, &claim->id, ASSAY_KIND_LINK,
                                  &cursor, &row);
            if (err == ASSAY_OK &&
                assay_record_names(&row.record, ASSAY_REL_REPLACES,
                                   &claim->id)) {
                err = add(gathering, &row.record.id, ASSAY_KIND_LINK);
            }
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    return err;
}

static bool is_others_draft(const struct gathering *gathering,
                            const struct assay_id *claim)
{
    struct store_stage stage;
    struct store_row row;

    return store_stage_find(gathering->view, claim, &row, &stage) == ASSAY_OK &&
           stage.waits && !assay_id_equal(&stage.author->team, gathering->team);
}

/* The current wording takes along the sources on the earlier ones. Readers find
 * these by the links, without the words of a draft that was replaced. */
static enum assay_err add_earlier(const struct gathering *gathering,
                                  const struct assay_id *claim)
{
    const size_t count = gathering->bundle->count;
    struct store_wordings wordings;
    enum assay_err err =
        store_wordings_find(gathering->view, claim, STORE_FOR_DESK, &wordings);

    if (err != ASSAY_OK || !assay_id_equal(&wordings.current, claim)) {
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    for (size_t i = 1; err == ASSAY_OK && i < wordings.all.count; i++) {
        const struct assay_id *earlier = &wordings.all.claims[i].id;

        if (!is_others_draft(gathering, earlier)) {
            err = add_naming(gathering, earlier, ASSAY_KIND_SOURCE);
        }
    }
    return err == ASSAY_OK && gathering->bundle->count > count
               ? add_rewordings(gathering, &wordings.all)
               : err;
}

static enum assay_err add_claim(const struct gathering *gathering,
                                const struct assay_id *claim)
{
    enum assay_err err = add(gathering, claim, ASSAY_KIND_CLAIM);

    if (err == ASSAY_OK) {
        err = add_naming(gathering, claim, ASSAY_KIND_SOURCE);
    }
    if (err == ASSAY_OK) {
        err = add_naming(gathering, claim, ASSAY_KIND_LINK);
    }
    if (err != ASSAY_OK || is_others_draft(gathering, claim)) {
        return err;
    }
    return add_earlier(gathering, claim);
}

static bool is_going_out(const struct gathering *gathering,
                         const struct assay_id *id, struct store_row *row_out)
{
    struct store_stage stage;

    return store_stage_find(gathering->view, id, row_out, &stage) == ASSAY_OK &&
           (!stage.waits || store_lsn_set_has(gathering->bundle, row_out->lsn));
}

/* A trace goes with the last of its two sources, but not with another check. */
static bool is_due(const struct gathering *gathering,
                   const struct assay_record *trace)
{
    struct store_row source;
    struct store_row basis;

    if (assay_trace_basis(trace) == NULL ||
        !is_going_out(gathering, assay_trace_basis(trace), &basis) ||
        !is_going_out(gathering, assay_record_about(trace, ASSAY_REL_ON),
                      &source)) {
        return false;
    }
    const struct assay_id *claim =
        assay_record_about(&source.record, ASSAY_REL_ON);
    return store_lsn_set_has(gathering->bundle, source.lsn) ||
           (claim != NULL && assay_record_is_on(&basis.record, claim));
}

static enum assay_err add_traces(const struct gathering *gathering,
                                 const struct assay_id *source)
{
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_refs_next(gathering->view, source, ASSAY_KIND_CARRY,
                              &cursor, &row);
        if (err == ASSAY_OK && is_due(gathering, &row.record)) {
            err = add(gathering, &row.record.id, ASSAY_KIND_CARRY);
        }
    }
    return assay_allow_not_found(err);
}

/* Adds what a record of the bundle cites and quotes, and its parts. */
static enum assay_err add_parts(const struct gathering *gathering,
                                const struct assay_record *record)
{
    enum assay_err err = ASSAY_OK;

    if (record->payload.kind == ASSAY_KIND_CAPTURE) {
        err = add_naming(gathering, &record->id, ASSAY_KIND_CAPTURE);
    } else if (record->payload.kind == ASSAY_KIND_VERDICT) {
        err = add_naming(gathering, &record->id, ASSAY_KIND_ENDORSE);
    } else if (record->payload.kind == ASSAY_KIND_SOURCE) {
        err = add_traces(gathering, &record->id);
    }
    for (size_t i = 0; err == ASSAY_OK && i < record->payload.about_count;
         i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (about->relation == ASSAY_REL_CAPTURE ||
            (about->relation == ASSAY_REL_POST_OF &&
             record->payload.kind == ASSAY_KIND_CAPTURE)) {
            err = add(gathering, &about->id, ASSAY_KIND_CAPTURE);
        } else if (about->relation == ASSAY_REL_CITES) {
            err = add(gathering, &about->id, ASSAY_KIND_SOURCE);
        }
    }
    return err;
}

enum assay_err store_bundle_gather(struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_record *subject,
                                   struct store_lsn_set *bundle)
{
    const struct gathering gathering = {view, team, subject, bundle};
    const struct assay_id *on = assay_record_about(subject, ASSAY_REL_ON);
    const uint64_t kind = subject->payload.kind;
    struct store_row row;
    enum assay_err err = kind == ASSAY_KIND_CLAIM
                             ? add_claim(&gathering, &subject->id)
                             : add(&gathering, &subject->id, kind);

    if (err == ASSAY_OK && kind == ASSAY_KIND_VERDICT && on != NULL) {
        err = add_claim(&gathering, on);
    }
    for (size_t at = 0; err == ASSAY_OK && at < bundle->count; at++) {
        err = store_view_by_lsn(view, bundle->list[at], &row);
        if (err == ASSAY_OK) {
            err = add_parts(&gathering, &row.record);
        }
    }
    return err;
}
