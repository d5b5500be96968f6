/* SPDX-License-Identifier: Apache-2.0 */
#include "bundle.h"

#include "../chain/chain.h"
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
#define OF_ANY (~(OF_CLAIM | STORE_BOND(SUBJECT)))

struct gathering {
    const struct assay_id *team;
    const struct assay_record *subject;
    const struct store_schedule *kept; /* Or NULL. */
    /* Whose sources go out uncited; or NULL. */
    const struct assay_authority *author;
    bool has_source; /* The last step has met one that goes out. */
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

/* Whether the schedule had a draft, or an earlier version of it. */
static bool was_planned(struct store_walk *walk,
                        const struct assay_record *draft)
{
    const struct gathering *gathering = walk->context;
    bool is_found =
        store_schedule_releases(walk->view, gathering->kept, &draft->id);

    for (size_t i = 0; !is_found && i < draft->payload.about_count; i++) {
        const struct assay_about *about = &draft->payload.about[i];

        is_found =
            about->relation == ASSAY_REL_EDIT_OF &&
            store_schedule_releases(walk->view, gathering->kept, &about->id);
    }
    return is_found;
}

static bool is_authors(struct store_walk *walk, const struct store_row *source)
{
    const struct gathering *gathering = walk->context;
    struct store_stage stage;

    return gathering->author != nullptr &&
           store_walk_ok(walk, store_stage_of(walk->view, source, &stage)) &&
           is_ours(walk, &stage) &&
           assay_validity_same_person(stage.author, gathering->author) &&
           !store_edited_drops_source(walk->view, &source->record) &&
           (gathering->kept == nullptr || was_planned(walk, &source->record));
}

/* An edit of a draft source takes its place in the verdicts that cite it. */
static bool follows_cited(struct store_view *view,
                          const struct assay_record *source,
                          const struct assay_record *subject)
{
    for (size_t i = 0; i < source->payload.about_count; i++) {
        const struct assay_about *about = &source->payload.about[i];

        if (about->relation == ASSAY_REL_EDIT_OF &&
            assay_record_names(subject, ASSAY_REL_CITES, &about->id) &&
            store_is_draft(view, &about->id)) {
            return true;
        }
    }
    return false;
}

static bool is_chosen(struct store_walk *walk, const struct assay_record *claim,
                      struct store_row *source)
{
    struct gathering *gathering = walk->context;
    const struct assay_record *subject = gathering->subject;

    (void)claim;
    if (is_authors(walk, source) ||
        follows_cited(walk->view, &source->record, subject) ||
        store_edited_goes_with(walk->view, &source->record, subject)) {
        take(walk, source);
    }
    const bool goes = store_lsn_set_has(walk->found, source->lsn);

    gathering->has_source |= goes;
    return goes;
}

/* Whether the schedule had a link to or from a claim. A new wording has copies
 * of its links. */
static bool had_link(struct store_walk *walk, const struct assay_id *claim)
{
    struct store_row link;
    uint64_t lsn = 0;

    while (store_walk_next(walk, claim, ASSAY_KIND_LINK, &lsn, &link)) {
        if (was_planned(walk, &link.record)) {
            return true;
        }
    }
    return false;
}

/* Whether all that a link names is public, but for the claim. Nobody has chosen
 * a kept hour for a link to another claim that was added since. */
static bool leads_outside(struct store_walk *walk,
                          const struct assay_record *claim,
                          struct store_row *link)
{
    const struct gathering *gathering = walk->context;
    const struct assay_payload *payload = &link->record.payload;
    struct assay_id other;
    const uint64_t relation =
        assay_joining_relation(&link->record, &claim->id, &other);

    for (size_t i = 0; i < payload->about_count; i++) {
        const struct assay_about *about = &payload->about[i];

        if (!assay_id_equal(&about->id, &claim->id) &&
            about->relation != ASSAY_REL_EDITED_FROM &&
            about->relation != ASSAY_REL_DESPITE &&
            !store_is_published(walk->view, &about->id)) {
            return false;
        }
    }
    return gathering->kept == nullptr || relation == ASSAY_REL_REPLACES ||
           was_planned(walk, &link->record) ||
           (relation != 0 && had_link(walk, &other));
}

static bool is_going_out(struct store_walk *walk, const struct assay_id *id,
                         struct store_row *row_out)
{
    struct store_stage stage;

    return id != NULL && find(walk, id, row_out, &stage) &&
           (!stage.waits || store_lsn_set_has(walk->found, row_out->lsn));
}

/* Takes what a source is traced to, unless that is on a check which stays. */
static void take_basis(struct store_walk *walk, const struct assay_id *id)
{
    struct store_wordings wordings;
    struct store_row basis;
    struct store_row claim;

    if (!store_walk_ok(walk, store_view_by_id(walk->view, id, &basis)) ||
        basis.record.payload.kind != ASSAY_KIND_SOURCE) {
        return;
    }
    const struct assay_id *on = assay_record_about(&basis.record, ASSAY_REL_ON);

    if (is_going_out(walk, on, &claim) ||
        (on != nullptr &&
         store_walk_ok(walk, store_wordings_find(walk->view, on, STORE_FOR_DESK,
                                                 &wordings)) &&
         is_going_out(walk, &wordings.current, &claim))) {
        take(walk, &basis);
    }
}

/* Whether a verdict or objection goes out, and the desk's draft traces one of
 * its sources further. */
static bool leads_on(struct store_walk *walk, const struct assay_record *from,
                     const struct store_row *trace)
{
    const struct gathering *gathering = walk->context;
    const uint64_t kind = gathering->subject->payload.kind;
    struct store_stage stage;

    return (kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_CHALLENGE) &&
           assay_record_is_on(&trace->record, &from->id) &&
           store_walk_ok(walk, store_stage_of(walk->view, trace, &stage)) &&
           stage.waits && !stage.is_dropped && is_ours(walk, &stage);
}

/* A trace goes with the last of its two sources, but not with another check. */
static bool is_due_trace(struct store_walk *walk,
                         const struct assay_record *from,
                         struct store_row *trace)
{
    const struct assay_id *to = assay_trace_basis(&trace->record);
    struct store_row source;
    struct store_row basis;

    if (from->payload.kind != ASSAY_KIND_SOURCE || to == nullptr) {
        return false;
    }
    if (leads_on(walk, from, trace)) {
        take_basis(walk, to);
        return is_going_out(walk, to, &basis);
    }
    if (!is_going_out(walk, to, &basis) ||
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

/* Sources that go out may be on earlier wordings. Readers find
 * these by the links, without the words of a draft that was replaced. An order
 * to hide such a draft needs the links, too. */
static void find_earlier(struct store_walk *walk,
                         const struct assay_record *claim)
{
    struct gathering *gathering = walk->context;
    struct store_wordings wordings;
    struct store_row row;
    bool has_hidden = false;

    if (!find_claim(walk, &claim->id, &row) ||
        !store_walk_ok(walk, store_wordings_find(walk->view, &claim->id,
                                                 STORE_FOR_DESK, &wordings)) ||
        !assay_id_equal(&wordings.current, &claim->id)) {
        return;
    }
    store_walk_on(walk, OF_ANY);
    gathering->has_source = false;
    for (size_t i = 1; i < wordings.all.count; i++) {
        if (find_claim(walk, &wordings.all.claims[i].id, &row)) {
            store_walk_step(walk, &row.record, STORE_BOND(SOURCES));
            has_hidden |=
                store_is_draft(walk->view, &row.record.id) &&
                store_cover_of(walk->view, NULL, &row.record.id).is_hidden;
        }
    }
    if (gathering->has_source || has_hidden) {
        add_rewordings(walk, &wordings.all);
    }
}

/* A published source may have a new trace. A minor edit leaves that alone. */
static void follow_cited(struct store_walk *walk,
                         const struct assay_record *verdict)
{
    const struct assay_payload *payload = &verdict->payload;
    struct store_row source;

    if (assay_record_about(verdict, ASSAY_REL_MINOR_EDIT_OF) != nullptr) {
        return;
    }
    for (size_t i = 0; i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_CITES &&
            is_going_out(walk, &payload->about[i].id, &source)) {
            store_walk_step(walk, &source.record, STORE_BOND(CARRIES));
        }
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
        follow_cited(walk, from);
        store_walk_step(walk, &claim.record, OF_CLAIM);
    }
}

static bool has_published_verdict(struct store_walk *walk,
                                  const struct assay_id *claim)
{
    const struct gathering *gathering = walk->context;
    struct store_item item;
    struct store_row row;
    uint64_t lsn = 0;

    while (store_walk_next(walk, claim, ASSAY_KIND_VERDICT, &lsn, &row)) {
        if (store_walk_ok(walk,
                          store_item_fill(walk->view, &row, false, &item)) &&
            !item.is_waiting && item.validity.state == ASSAY_STANDS &&
            assay_id_equal(&item.validity.authority->team, gathering->team)) {
            return true;
        }
    }
    return false;
}

/* Whether a record is a new claim, or the team's first verdict on a check. */
static bool is_first(struct store_walk *walk, const struct assay_record *record)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    struct store_wordings wordings;

    if (record->payload.kind == ASSAY_KIND_CLAIM) {
        return store_wordings_public(walk->view, &record->id,
                                     &(struct assay_id){}) == ASSAY_E_NOT_FOUND;
    }
    if (record->payload.kind != ASSAY_KIND_VERDICT || on == nullptr ||
        !store_walk_ok(walk, store_wordings_find(walk->view, on, STORE_FOR_DESK,
                                                 &wordings))) {
        return false;
    }
    for (size_t i = 0; i < wordings.all.count; i++) {
        if (has_published_verdict(walk, &wordings.all.claims[i].id)) {
            return false;
        }
    }
    return true;
}

static const struct store_walk_rules rules = {
    .take = take,
    .only_if = {[STORE_BOND_SOURCES] = is_chosen,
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
                                        const struct store_schedule *kept,
                                        struct store_lsn_set *bundle)
{
    struct gathering gathering = {
        .team = team, .subject = subject, .kept = kept};
    struct store_walk walk = {.view = view,
                              .purpose = STORE_TO_PUBLISH,
                              .rules = &rules,
                              .context = &gathering,
                              .found = bundle};
    const bool is_claim = subject->payload.kind == ASSAY_KIND_CLAIM;
    struct store_stage stage;
    struct store_row row;

    if (assay_record_about(subject, ASSAY_REL_CITES) == nullptr &&
        is_first(&walk, subject) && find(&walk, &subject->id, &row, &stage)) {
        gathering.author = stage.author;
    }
    store_walk_take_id(&walk, &subject->id);
    store_walk_step(&walk, subject, is_claim ? OF_CLAIM : STORE_BOND(SUBJECT));
    store_walk_on(&walk, OF_ANY);
    return walk.err;
}
