/* SPDX-License-Identifier: Apache-2.0 */
#include "edited.h"

#include "../chain/chain.h"
#include "../chain/withheld.h"
#include "../desk/stale_draft.h"
#include "../log.h"
#include "../public/cover.h"
#include "../refs.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/minor_edit.h"

struct checking {
    struct store_visibility room;
    bool is_minor;
    struct store_release *plan;
};

static const char *minor_source_obstacle(const struct assay_record *next,
                                         const struct assay_record *old)
{
    struct assay_source now;
    struct assay_source then;

    if (next->payload.kind != ASSAY_KIND_SOURCE || next->body.data == NULL ||
        old->body.data == NULL ||
        assay_source_read(next->body, &now, NULL) != ASSAY_OK ||
        assay_source_read(old->body, &then, NULL) != ASSAY_OK) {
        return NULL;
    }
    return assay_minor_source_obstacle(&now, &then);
}

/* What follows a retracted version is stale instead (stale_draft.h). */
static void compare(struct checking *checking, const struct assay_record *next,
                    const struct store_item *old)
{
    const struct assay_record *record = &old->row->record;
    struct store_release *plan = checking->plan;
    const bool is_removed =
        !old->is_blacked_out && store_draft_repeats(next, record) &&
        (old->body != STORE_BODY_HELD || old->validity.state != ASSAY_STANDS ||
         store_edited_is_covered_alone(&checking->room, record));

    store_release_refuse_if(plan, is_removed, STORE_REFUSAL_EDITS_REMOVED,
                            record);
    if (checking->is_minor && plan->reason == STORE_ALLOWED) {
        plan->field = minor_source_obstacle(next, record);
        store_release_refuse_if(plan, plan->field != NULL,
                                STORE_REFUSAL_NOT_MINOR, record);
    }
}

static enum assay_err check_record(struct checking *checking,
                                   const struct store_row *draft)
{
    const struct assay_record *next = &draft->record;
    const uint64_t fresh_lsn = checking->plan->fresh_lsn;
    /* Whoever writes a verdict now knows what is covered. */
    const bool has_waited = fresh_lsn == 0 || draft->lsn <= fresh_lsn;
    struct store_item old;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < next->payload.about_count; i++) {
        const struct assay_about *about = &next->payload.about[i];

        if (about->relation != ASSAY_REL_EDIT_OF &&
            about->relation != ASSAY_REL_MINOR_EDIT_OF &&
            !(about->relation == ASSAY_REL_SAW && has_waited &&
              next->payload.kind == ASSAY_KIND_VERDICT)) {
            continue;
        }
        err = store_item_find(checking->room.view, &about->id, &row, &old);
        if (err == ASSAY_OK && !old.is_waiting) {
            compare(checking, next, &old);
        }
        err = assay_allow_not_found(err);
    }
    return err;
}

bool store_edited_is_covered_alone(struct store_visibility *room,
                                   const struct assay_record *record)
{
    const struct assay_id *claim = assay_record_about(record, ASSAY_REL_ON);

    return claim != NULL && store_cover_find_id(room, &record->id, NULL) &&
           !store_cover_find_id(room, claim, NULL);
}

/* The verdict that was signed in one step with a draft, cited or not. */
static bool find_own_verdict(struct store_view *view,
                             const struct assay_id *draft,
                             struct store_row *row_out)
{
    if (store_view_by_id(view, draft, row_out) != ASSAY_OK) {
        return false;
    }
    const struct assay_payload *payload = &row_out->record.payload;
    struct store_log_cursor cursor = {payload->seq, row_out->lsn};
    const uint64_t time_s = payload->time_s;

    while (store_log_next_row(view, row_out->log_lsn, &cursor, row_out) ==
               ASSAY_OK &&
           payload->time_s == time_s) {
        if (payload->kind == ASSAY_KIND_VERDICT) {
            return true;
        }
    }
    return false;
}

bool store_edited_last_verdict(struct store_view *view,
                               const struct assay_id *draft,
                               struct store_row *row_out)
{
    struct store_row row;
    uint64_t cursor = 0;
    bool has_verdict = find_own_verdict(view, draft, row_out);

    while (store_refs_next(view, draft, ASSAY_KIND_VERDICT, &cursor, &row) ==
           ASSAY_OK) {
        *row_out = row;
        has_verdict = true;
    }
    return has_verdict;
}

bool store_edited_is_discarded(struct store_view *view,
                               const struct assay_id *draft)
{
    struct store_item verdict;
    struct store_row last;

    return store_edited_last_verdict(view, draft, &last) &&
           store_item_fill(view, &last, false, &verdict) == ASSAY_OK &&
           verdict.is_retracted;
}

const struct assay_id *store_edited_published(struct store_view *view,
                                              const struct assay_record *source)
{
    for (size_t i = 0; i < source->payload.about_count; i++) {
        const struct assay_about *about = &source->payload.about[i];

        if (about->relation == ASSAY_REL_EDIT_OF &&
            store_is_published(view, &about->id)) {
            return &about->id;
        }
    }
    return NULL;
}

static bool replaces_published(struct store_view *view,
                               const struct assay_record *verdict)
{
    const struct assay_id *id;
    size_t at = 0;

    while ((id = assay_next_earlier(verdict, &at)) != NULL) {
        if (store_is_published(view, id)) {
            return true;
        }
    }
    return false;
}

bool store_edited_drops_source(struct store_view *view,
                               const struct assay_record *source)
{
    struct store_item verdict;
    struct store_row row;
    uint64_t cursor = 0;
    bool is_dropped = false;

    if (!store_is_draft(view, &source->id)) {
        return false;
    }
    if (store_edited_published(view, source) != NULL) {
        return store_edited_is_discarded(view, &source->id);
    }
    while (store_refs_next(view, &source->id, ASSAY_KIND_VERDICT, &cursor,
                           &row) == ASSAY_OK) {
        if (store_item_fill(view, &row, false, &verdict) == ASSAY_OK &&
            verdict.is_waiting && replaces_published(view, &row.record)) {
            if (!store_item_is_withdrawn(&verdict)) {
                return false;
            }
            is_dropped = true;
        }
    }
    return is_dropped;
}

bool store_edited_goes_with(struct store_view *view,
                            const struct assay_record *source,
                            const struct assay_record *subject)
{
    const struct assay_id *published = store_edited_published(view, source);
    struct store_row own;

    if (published == NULL || store_edited_is_discarded(view, &source->id) ||
        assay_record_names(subject, ASSAY_REL_CITES, published)) {
        return false;
    }
    return subject->payload.kind == ASSAY_KIND_CLAIM ||
           (find_own_verdict(view, &source->id, &own) &&
            (assay_id_equal(&own.record.id, &subject->id) ||
             assay_names_earlier(subject, &own.record.id)));
}

enum assay_err store_edited_check(struct store_view *view,
                                  const struct assay_id *team, bool is_minor,
                                  struct store_release *plan)
{
    struct checking checking = {store_cover_visibility(view, team), is_minor,
                                plan};
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < plan->records.count; i++) {
        err = store_view_by_lsn(view, plan->records.list[i], &row);
        if (err == ASSAY_OK) {
            err = check_record(&checking, &row);
        }
    }
    err = err == ASSAY_OK ? checking.room.err : err;
    store_visibility_clear(&checking.room);
    return err;
}
