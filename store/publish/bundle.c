/* SPDX-License-Identifier: Apache-2.0 */
#include "bundle.h"

#include "../chain/withheld.h"
#include "../chain/wordings.h"
#include "../desk/stage.h"
#include "../fact_check/belonging.h"
#include "../public/cover.h"
#include "edited.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/trace.h"

/* Only the claim of the record that was named brings these. */
#define OF_CLAIM                                                               \
    (STORE_BOND(SOURCES) | STORE_BOND(LINKS) | STORE_BOND(WORDINGS))

struct gathering {
    const struct assay_id *team;
    const struct assay_record *subject;
    const struct store_kept_hour *kept; /* Or NULL. */
};

static bool find(struct store_walk *walk, const struct assay_id *id,
                 struct store_row *row_out, struct store_stage *stage_out)
{
    return store_walk_ok(walk,
                         store_stage_find(walk->view, id, row_out, stage_out));
}

static bool is_ours(const struct store_walk *walk,
                    const struct store_stage *stage)
{
    const struct gathering *gathering = walk->context;

    return stage->author != NULL &&
           assay_id_equal(&stage->author->team, gathering->team);
}

/* Adds a record if it is the team's to publish. */
static void take(struct store_walk *walk, struct store_row *row)
{
    struct store_stage stage;

    if (store_walk_ok(walk, store_stage_of(walk->view, row, &stage)) &&
        stage.waits && !stage.is_dropped && is_ours(walk, &stage)) {
        store_walk_ok(walk, store_lsn_set_add(walk->found, row->lsn));
    }
}

static bool was_planned(struct store_walk *walk, const struct assay_id *id)
{
    const struct gathering *gathering = walk->context;

    return store_schedule_releases(walk->view, &gathering->kept->schedule, id);
}

/* Whether the schedule had a link to or from a claim. */
static bool had_link(struct store_walk *walk, const struct assay_id *claim)
{
    struct store_row link;
    uint64_t lsn = 0;

    while (store_walk_next(walk, claim, ASSAY_KIND_LINK, &lsn, &link)) {
        if (was_planned(walk, &link.record.id)) {
            return true;
        }
    }
    return false;
}

/* Whether a record that the edit has written is new, or the next version of one
 * that was planned or published. A new wording may get copies of links.
 */
static bool follows_plan(struct store_walk *walk,
                         const struct assay_record *record)
{
    const bool is_link = record->payload.kind == ASSAY_KIND_LINK;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (is_link && (about->relation == ASSAY_REL_REPLACES ||
                        (!assay_holding_is_relation(about->relation) &&
                         had_link(walk, &about->id)))) {
            return true;
        }
        if (about->relation == ASSAY_REL_EDIT_OF &&
            (was_planned(walk, &about->id) ||
             store_is_published(walk->view, &about->id))) {
            return true;
        }
    }
    return !is_link && assay_record_about(record, ASSAY_REL_EDIT_OF) == nullptr;
}

/* Nobody has chosen a kept hour for what was added after the schedule. */
static bool is_chosen(struct store_walk *walk, const struct store_row *row)
{
    const struct gathering *gathering = walk->context;
    const struct assay_id *id = &row->record.id;

    return gathering->kept == nullptr || was_planned(walk, id) ||
           assay_record_names(gathering->subject, ASSAY_REL_CITES, id) ||
           (row->lsn > gathering->kept->edit_lsn &&
            follows_plan(walk, &row->record));
}

static bool is_not_left_over(struct store_walk *walk,
                             const struct assay_record *claim,
                             struct store_row *source)
{
    const struct gathering *gathering = walk->context;

    (void)claim;
    return is_chosen(walk, source) &&
           !store_edited_is_left_over(walk->view, &source->record,
                                      gathering->subject);
}

/* Whether all that a link names is public, but for the claim. */
static bool leads_outside(struct store_walk *walk,
                          const struct assay_record *claim,
                          struct store_row *link)
{
    const struct assay_payload *payload = &link->record.payload;

    for (size_t i = 0; i < payload->about_count; i++) {
        const struct assay_about *about = &payload->about[i];

        if (!assay_id_equal(&about->id, &claim->id) &&
            about->relation != ASSAY_REL_EDITED_FROM &&
            about->relation != ASSAY_REL_DESPITE &&
            !store_is_published(walk->view, &about->id)) {
            return false;
        }
    }
    return is_chosen(walk, link);
}

static bool is_going_out(struct store_walk *walk, const struct assay_id *id,
                         struct store_row *row_out)
{
    struct store_stage stage;

    return id != NULL && find(walk, id, row_out, &stage) &&
           (!stage.waits || store_lsn_set_has(walk->found, row_out->lsn));
}

/* A trace goes with the last of its two sources, but not with another check. */
static bool is_due_trace(struct store_walk *walk,
                         const struct assay_record *from,
                         struct store_row *trace)
{
    struct store_row source;
    struct store_row basis;

    if (from->payload.kind != ASSAY_KIND_SOURCE || !is_chosen(walk, trace) ||
        !is_going_out(walk, assay_trace_basis(&trace->record), &basis) ||
        !is_going_out(walk, assay_record_about(&trace->record, ASSAY_REL_ON),
                      &source)) {
        return false;
    }
    const struct assay_id *claim =
        assay_record_about(&source.record, ASSAY_REL_ON);
    return store_lsn_set_has(walk->found, source.lsn) ||
           (claim != NULL && assay_record_is_on(&basis.record, claim));
}

/* Adds the links that replace drafts. A link from such a draft to a published
 * wording stays inside, with its note. */
static void add_rewordings(struct store_walk *walk,
                           const struct assay_joined *wordings)
{
    struct store_stage stage;
    struct store_row row;

    for (size_t i = 0; i < wordings->count; i++) {
        const struct assay_id *claim = &wordings->claims[i].id;
        const bool is_replaced_draft =
            find(walk, claim, &row, &stage) && stage.waits && stage.is_replaced;
        uint64_t lsn = 0;

        while (is_replaced_draft &&
               store_walk_next(walk, claim, ASSAY_KIND_LINK, &lsn, &row)) {
            if (assay_record_names(&row.record, ASSAY_REL_REPLACES, claim)) {
                take(walk, &row);
            }
        }
    }
}

/* False for another team's draft. */
static bool find_claim(struct store_walk *walk, const struct assay_id *claim,
                       struct store_row *row_out)
{
    struct store_stage stage;

    return find(walk, claim, row_out, &stage) &&
           (!stage.waits || is_ours(walk, &stage));
}

/* The current wording takes along the sources on the earlier ones. Readers find
 * these by the links, without the words of a draft that was replaced. An order
 * to hide such a draft needs the links, too. */
static void find_earlier(struct store_walk *walk,
                         const struct assay_record *claim)
{
    const size_t count = walk->found->count;
    struct store_wordings wordings;
    struct store_row row;
    bool has_hidden = false;

    if (!find_claim(walk, &claim->id, &row) ||
        !store_walk_ok(walk, store_wordings_find(walk->view, &claim->id,
                                                 STORE_FOR_DESK, &wordings)) ||
        !assay_id_equal(&wordings.current, &claim->id)) {
        return;
    }
    for (size_t i = 1; i < wordings.all.count; i++) {
        if (find_claim(walk, &wordings.all.claims[i].id, &row)) {
            store_walk_step(walk, &row.record, STORE_BOND(SOURCES));
            has_hidden |=
                store_is_draft(walk->view, &row.record.id) &&
                store_cover_of(walk->view, NULL, &row.record.id).is_hidden;
        }
    }
    if (walk->found->count > count || has_hidden) {
        add_rewordings(walk, &wordings.all);
    }
}

/* A verdict's claim brings its drafts even if it is published itself. */
static void find_rated(struct store_walk *walk, const struct assay_record *from)
{
    const struct assay_id *on = assay_record_about(from, ASSAY_REL_ON);
    struct store_row claim;

    if (from->payload.kind == ASSAY_KIND_VERDICT && on != NULL &&
        store_walk_ok(walk, store_view_by_id(walk->view, on, &claim)) &&
        claim.record.payload.kind == ASSAY_KIND_CLAIM) {
        take(walk, &claim);
        store_walk_step(walk, &claim.record, OF_CLAIM);
    }
}

static const struct store_walk_rules rules = {
    .take = take,
    .only_if = {[STORE_BOND_SOURCES] = is_not_left_over,
                [STORE_BOND_LINKS] = leads_outside,
                [STORE_BOND_CARRIES] = is_due_trace},
    .find = {[STORE_BOND_SUBJECT] = find_rated,
             [STORE_BOND_WORDINGS] = find_earlier}};

enum assay_err store_bundle_gather(struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_record *subject,
                                   struct store_lsn_set *bundle)
{
    return store_bundle_gather_kept(view, team, subject, nullptr, bundle);
}

enum assay_err store_bundle_gather_kept(struct store_view *view,
                                        const struct assay_id *team,
                                        const struct assay_record *subject,
                                        const struct store_kept_hour *kept,
                                        struct store_lsn_set *bundle)
{
    struct gathering gathering = {team, subject, kept};
    struct store_walk walk = {.view = view,
                              .purpose = STORE_TO_PUBLISH,
                              .rules = &rules,
                              .context = &gathering,
                              .found = bundle};
    const bool is_claim = subject->payload.kind == ASSAY_KIND_CLAIM;

    store_walk_take_id(&walk, &subject->id);
    store_walk_step(&walk, subject, is_claim ? OF_CLAIM : STORE_BOND(SUBJECT));
    store_walk_on(&walk, ~(OF_CLAIM | STORE_BOND(SUBJECT)));
    return walk.err;
}
