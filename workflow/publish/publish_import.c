/* SPDX-License-Identifier: Apache-2.0 */
#include "publish_import.h"

#include "gone_articles.h"
#include "store/desk/imports.h"
#include "store/handle.h"
#include "store/publish/release.h"
#include "store/refs.h"
#include "system/array.h"

struct walk {
    struct store_view *view;
    const struct assay_authority *by;
    struct store_release *plan;
    struct assay_buffer *to_approve;
    struct assay_buffer gone; /* Of struct publish_gone_article. */
    size_t gone_count;        /* Those that the walk has passed. */
    struct assay_id claim;    /* Of the check at hand, if that goes out. */
    enum assay_err err;
};

/* Whether a look-up has found something. Finding nothing is not an error. */
static bool has_found(struct walk *walk, enum assay_err err)
{
    if (walk->err == ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        walk->err = err;
    }
    return err == ASSAY_OK && walk->err == ASSAY_OK;
}

static void add_draft(struct walk *walk, const struct assay_id *id)
{
    struct store_stage stage;
    struct store_row row;

    if (has_found(walk, store_stage_find(walk->view, id, &row, &stage)) &&
        stage.waits && !stage.is_dropped &&
        assay_id_equal(&stage.author->team, &walk->by->team)) {
        walk->plan->is_incomplete |= row.record.body.data == NULL;
        (void)has_found(walk, store_lsn_set_add(&walk->plan->records, row.lsn));
    }
}

static bool is_approved(struct walk *walk, const struct assay_record *record,
                        const struct assay_authority *author)
{
    struct store_approvals approvals = {.lacking = 0};

    if (record->payload.kind == ASSAY_KIND_VERDICT) {
        (void)has_found(walk, store_stage_approvals(walk->view, &record->id,
                                                    author, &approvals));
    }
    if (approvals.lacking > 0 && !store_approvals_have(&approvals, walk->by)) {
        SYSTEM_ARRAY_ADD(walk->to_approve, record->id);
    }
    store_release_refuse_if(walk->plan, approvals.lacking > 0,
                            STORE_REFUSAL_NEEDS_SIGNOFF, record);
    return approvals.lacking == 0;
}

/* A source takes along the page that it names, and that page its parts. */
static void add_part(struct walk *walk, const struct assay_record *record)
{
    const struct assay_id *page = assay_record_about(record, ASSAY_REL_CAPTURE);
    struct store_row row;
    uint64_t cursor = 0;

    add_draft(walk, &record->id);
    if (page == NULL) {
        return;
    }
    add_draft(walk, page);
    while (has_found(walk, store_refs_next(walk->view, page, ASSAY_KIND_CAPTURE,
                                           &cursor, &row))) {
        if (assay_record_names(&row.record, ASSAY_REL_BELONGS_TO, page)) {
            add_draft(walk, &row.record.id);
        }
    }
}

static void add_finding(struct walk *walk, const struct assay_record *record)
{
    struct store_row row;
    uint64_t cursor = 0;

    add_draft(walk, &record->id);
    for (size_t i = 0; i < record->payload.about_count; i++) {
        if (record->payload.about[i].relation <= ASSAY_REL_CITES) {
            add_draft(walk, &record->payload.about[i].id);
        }
    }
    while (
        has_found(walk, store_refs_next(walk->view, &record->id,
                                        ASSAY_KIND_ENDORSE, &cursor, &row))) {
        add_draft(walk, &row.record.id);
    }
}

/* An earlier import that still waits may have signed the wording. */
static void add_rewording(struct walk *walk, const struct assay_id *claim)
{
    struct store_row link;
    uint64_t cursor = 0;

    while (has_found(walk, store_refs_next(walk->view, claim, ASSAY_KIND_LINK,
                                           &cursor, &link))) {
        if (assay_record_is_on(&link.record, claim) &&
            assay_record_about(&link.record, ASSAY_REL_REPLACES) != NULL) {
            add_draft(walk, &link.record.id);
        }
    }
}

/* The list is in the order of the walk. */
static bool is_gone(struct walk *walk, const struct assay_id *check)
{
    const struct publish_gone_article *gone = system_array_items(&walk->gone);
    const bool is = walk->gone_count < walk->gone.len / sizeof(*gone) &&
                    assay_id_equal(&gone[walk->gone_count].check, check);

    walk->gone_count += is;
    return is;
}

/* Backwards, a check's finding comes just before its sources and link. */
static void look_at(struct walk *walk, const struct assay_record *record,
                    const struct store_stage *stage)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    const uint64_t kind = record->payload.kind;
    struct store_stage of_claim;
    struct store_row claim;

    walk->plan->is_incomplete |=
        !stage->is_dropped && record->body.data == NULL;
    if (!store_import_is_check(record)) {
        if ((kind == ASSAY_KIND_SOURCE || kind == ASSAY_KIND_LINK) &&
            !stage->is_dropped && assay_record_is_on(record, &walk->claim)) {
            add_part(walk, record);
        }
        return;
    }
    walk->claim = (struct assay_id){{0}};
    if (!is_gone(walk, &record->id) && !stage->is_dropped && on != NULL &&
        has_found(walk, store_stage_find(walk->view, on, &claim, &of_claim)) &&
        !of_claim.is_dropped && is_approved(walk, record, stage->author)) {
        add_finding(walk, record);
        if (of_claim.waits) {
            add_rewording(walk, on);
        }
        walk->claim = *on;
    }
}

enum assay_err publish_import(struct store_view *view,
                              const struct assay_authority *by,
                              const struct assay_id *import,
                              struct store_release *plan,
                              struct assay_buffer *to_approve)
{
    struct walk walk = {
        .view = view, .by = by, .plan = plan, .to_approve = to_approve};
    struct store_stage stage;
    struct store_row last;
    enum assay_err err = store_view_by_id(view, import, &last);

    if (err != ASSAY_OK) {
        return err;
    }
    walk.err = store_lsn_set_init(&plan->records, store_view_last_lsn(view));
    (void)has_found(&walk, publish_gone_articles(store_view_ledger(view), view,
                                                 import, &walk.gone));
    struct store_row row = last;
    while (has_found(&walk, store_import_step(view, &last.record, &row)) &&
           has_found(&walk, store_stage_of(view, &row, &stage))) {
        look_at(&walk, &row.record, &stage);
    }
    assay_buffer_clear(&walk.gone);
    if (walk.err == ASSAY_OK) {
        walk.err = store_release_check_stale(view, &by->team, plan);
    }
    plan->reason =
        plan->is_incomplete ? STORE_REFUSAL_TEXT_MISSING : plan->reason;
    return walk.err == ASSAY_OK ? assay_buffer_err(to_approve) : walk.err;
}
