/* SPDX-License-Identifier: Apache-2.0 */
#include "sources.h"

#include "../chain/version.h"
#include "../refs.h"
#include "merge.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/trace.h"
#include "publish.h"

/* Earlier drafts that a version names, since a verdict may cite any of them. */
#define DRAFTS_MAX 32

#define EDITED "The source was edited."

static void put_source(struct store_act *act, struct store_draft *draft,
                       const struct assay_source *source)
{
    struct store_body body;

    if (source->place.has_capture) {
        store_act_name(act, draft, ASSAY_REL_CAPTURE, &source->place.capture);
    }
    assay_source_write(source, body.salt, store_body_begin(&body));
    act->outcome.id = store_act_put_body(act, draft, &body);
}

static void retract(struct store_act *act, const struct assay_id *id)
{
    struct store_draft retraction = store_draft_on(ASSAY_KIND_RETRACT, id);

    (void)store_act_put_note(act, &retraction,
                             act->edit_reason.len > 0 ? act->edit_reason
                                                      : assay_bytes_of(EDITED));
}

/* Moves to the team's next trace that goes from a source, or to it from the
 * same claim. Other checks go on resting on the version that they saw. */
static bool next_trace(struct store_act *act, const struct assay_id *source,
                       const struct assay_id *claim, uint64_t *cursor,
                       struct store_target *trace_out)
{
    struct store_row row;

    while (
        store_act_next_own(act, source, ASSAY_KIND_CARRY, cursor, trace_out)) {
        const struct assay_record *trace = &trace_out->row.record;

        if (assay_trace_basis(trace) != NULL &&
            store_act_found(
                act, store_view_by_id(store_act_view(act),
                                      assay_record_about(trace, ASSAY_REL_ON),
                                      &row)) &&
            assay_record_is_on(&row.record, claim)) {
            return true;
        }
    }
    return false;
}

/* Whether a chain lists the trace. It lists none of a source that has ended,
 * and none that leads to a draft which was discarded or replaced. */
static bool is_in_force(struct store_act *act, const struct assay_id *from,
                        const struct assay_id *to)
{
    struct store_target end;

    if (!store_act_found(act, store_item_find(store_act_view(act), from,
                                              &end.row, &end.item)) ||
        !store_item_is_live(&end.item)) {
        return false;
    }
    return !store_act_found(act, store_item_find(store_act_view(act), to,
                                                 &end.row, &end.item)) ||
           !end.item.is_waiting || store_item_is_live(&end.item);
}

static void copy_traces(struct store_act *act, const struct assay_id *old,
                        const struct assay_id *claim, struct assay_id next)
{
    struct store_target trace;
    uint64_t cursor = 0;

    while (next_trace(act, old, claim, &cursor, &trace)) {
        const struct assay_id from =
            *assay_record_about(&trace.row.record, ASSAY_REL_ON);
        const struct assay_id to = *assay_trace_basis(&trace.row.record);
        const struct assay_id newest = store_act_newest_source(act, &from);
        struct store_draft copy = store_draft_on(
            ASSAY_KIND_CARRY, assay_id_equal(&from, old) ? &next : &from);
        struct assay_note note = {ASSAY_BYTES_NONE};

        if ((assay_id_equal(&from, old) || assay_id_equal(&from, &newest)) &&
            is_in_force(act, &from, &to)) {
            (void)store_act_ok(act, assay_note_read(ASSAY_KIND_CARRY,
                                                    trace.row.record.body,
                                                    &note, NULL));
            store_act_name(act, &copy, ASSAY_REL_RESTS_ON,
                           assay_id_equal(&to, old) ? &next : &to);
            (void)store_act_put_note(act, &copy, note.text);
        }
    }
}

/* Finds the published source that a version names; false if it has none. */
static bool find_published(struct store_act *act,
                           const struct assay_payload *version,
                           struct store_target *source_out)
{
    for (size_t i = 0;
         version->kind == ASSAY_KIND_SOURCE && i < version->about_count; i++) {
        if (version->about[i].relation == ASSAY_REL_EDIT_OF &&
            store_act_found(
                act, store_item_find(store_act_view(act), &version->about[i].id,
                                     &source_out->row, &source_out->item)) &&
            source_out->row.record.payload.kind == ASSAY_KIND_SOURCE &&
            !source_out->item.is_waiting &&
            store_act_is_own(act, &source_out->item)) {
            return true;
        }
    }
    return false;
}

/* The version is a draft in any team, so that it goes out with the retraction.
 */
static void put_version(struct store_act *act, const struct store_target *old,
                        const struct assay_source *source)
{
    const struct assay_id id = old->item.id;
    const struct assay_id claim =
        *assay_record_about(&old->row.record, ASSAY_REL_ON);
    const bool is_draft = old->item.is_waiting;
    const bool makes_drafts = act->makes_drafts;
    struct store_draft draft = store_draft_on(ASSAY_KIND_SOURCE, &claim);
    const struct assay_payload *earlier = &old->row.record.payload;
    struct store_target published;
    const bool has_published = find_published(act, earlier, &published);

    store_act_name(act, &draft, ASSAY_REL_EDIT_OF, &id);
    for (size_t i = 0; is_draft && i < earlier->about_count; i++) {
        const struct assay_about *about = &earlier->about[i];

        if (about->relation == ASSAY_REL_EDIT_OF &&
            (draft.about_count < DRAFTS_MAX ||
             (has_published &&
              assay_id_equal(&about->id, &published.item.id)))) {
            store_act_name(act, &draft, ASSAY_REL_EDIT_OF, &about->id);
        }
    }
    act->makes_drafts = true;
    put_source(act, &draft, source);
    act->makes_drafts = makes_drafts;
    copy_traces(act, &id, &claim, act->outcome.id);
    if (is_draft) {
        retract(act, &id);
    }
}

static bool has_next_version(struct store_act *act, const struct assay_id *id)
{
    uint64_t count = 0;

    return store_act_ok(act,
                        store_refs_count(store_act_view(act), id,
                                         ASSAY_KIND_SOURCE, 0, 1, &count)) &&
           count > 0;
}

/* A member whose work needs a sign-off only proposes the next version. */
static bool is_editable(struct store_act *act, const struct store_item *source)
{
    const bool is_proposal =
        !source->is_waiting && !assay_holding_may_release(&act->by);

    return store_act_need(act, store_act_is_own(act, source),
                          STORE_REFUSAL_OTHER_DESK, &source->id) &&
           store_act_need(act, store_item_is_live(source),
                          STORE_REFUSAL_DROPPED, &source->id) &&
           store_act_need(act,
                          is_proposal || store_act_may_retract(act, source),
                          STORE_REFUSAL_NOT_THE_AUTHOR, &source->id) &&
           store_act_need(act,
                          source->is_waiting ||
                              !store_act_is_covered_alone(act, source),
                          STORE_REFUSAL_COVERED, &source->id);
}

struct assay_id store_act_newest_source(struct store_act *act,
                                        const struct assay_id *source)
{
    struct assay_id newest = *source;
    struct store_target next;
    uint64_t cursor = 0;

    if (store_act_found(act, store_item_find(store_act_view(act), source,
                                             &next.row, &next.item)) &&
        next.item.is_overtaken) {
        (void)store_act_ok(act, store_version_before_source(
                                    store_act_view(act), &next.item, &newest));
    }
    struct assay_id at = newest;

    /* Each step leads to a later record, so the walk ends. */
    while (store_act_found(act, store_refs_next(store_act_view(act), &at,
                                                ASSAY_KIND_SOURCE, &cursor,
                                                &next.row)) &&
           store_act_ok(act, store_item_fill(store_act_view(act), &next.row,
                                             false, &next.item))) {
        if (!assay_record_names(&next.row.record, ASSAY_REL_EDIT_OF, &at) ||
            !store_act_is_own(act, &next.item) || next.item.is_overtaken ||
            (next.item.is_waiting && !next.item.is_retracted &&
             store_act_is_stale(act, &next.row.record))) {
            continue;
        }
        if (store_item_is_live(&next.item)) {
            newest = next.item.id;
        }
        if (store_item_is_live(&next.item) ||
            has_next_version(act, &next.item.id)) {
            at = next.item.id;
        }
    }
    return newest;
}

bool store_act_draft_source(struct store_act *act,
                            const struct store_source_edit *edit)
{
    const struct assay_id id = store_act_newest_source(act, &edit->from);
    struct store_target from;
    struct store_target old;
    struct assay_source before;
    struct assay_source source;

    if (!store_act_find(act, &edit->from, ASSAY_KIND_SOURCE, &from) ||
        !store_act_find(act, &id, ASSAY_KIND_SOURCE, &old) ||
        !is_editable(act, &old.item) ||
        !store_act_need(act, from.item.body == STORE_BODY_HELD,
                        STORE_REFUSAL_DROPPED, &edit->from) ||
        !store_act_ok(act,
                      assay_source_read(from.row.record.body, &before, NULL)) ||
        !store_act_ok(act,
                      assay_source_read(old.row.record.body, &source, NULL)) ||
        !store_merge_source(act, &before, &edit->source, &source)) {
        return false;
    }
    put_version(act, &old, &source);
    return true;
}

static void retract_edited(struct store_act *act, uint64_t lsn,
                           const struct store_lsn_set *released)
{
    struct store_target trace;
    struct store_target old;
    struct store_row row;
    uint64_t cursor = 0;

    if (!store_act_ok(act, store_view_by_lsn(store_act_view(act), lsn, &row)) ||
        !find_published(act, &row.record.payload, &old) ||
        old.item.is_retracted) {
        return;
    }
    const struct assay_id id = old.item.id;
    const struct assay_id claim =
        *assay_record_about(&row.record, ASSAY_REL_ON);

    /* A schedule has no room for a retraction. */
    (void)store_act_need(act, act->at_s == 0, STORE_REFUSAL_NOT_FOR_LATER, &id);
    (void)store_act_need(act, store_act_may_retract(act, &old.item),
                         STORE_REFUSAL_NOT_THE_AUTHOR, &id);
    retract(act, &id);
    while (next_trace(act, &id, &claim, &cursor, &trace)) {
        if (!trace.item.is_waiting &&
            !store_lsn_set_has(released, trace.row.lsn) &&
            store_act_may_retract(act, &trace.item)) {
            retract(act, &trace.item.id);
        }
    }
}

void store_act_retract_edited(struct store_act *act,
                              const struct store_lsn_set *released)
{
    for (size_t i = 0; i < released->count; i++) {
        retract_edited(act, released->list[i], released);
    }
}

void store_act_source(struct store_act *act, const struct assay_id *claim,
                      const struct assay_source *source)
{
    struct store_draft draft = store_draft_on(ASSAY_KIND_SOURCE, claim);

    if (store_act_has(act, claim, ASSAY_KIND_CLAIM)) {
        put_source(act, &draft, source);
        store_act_publish_entered(act);
    }
}
