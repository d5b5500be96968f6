/* SPDX-License-Identifier: Apache-2.0 */
#include "history.h"

#include "date.h"
#include "protocol/record/earlier.h"
#include "wordings.h"

static struct store_event publication(enum store_event_kind kind,
                                      const struct store_item *item)
{
    return (struct store_event){.kind = kind,
                                .of = item,
                                .record = item->publication.by,
                                .time_s = item->publication.time_s};
}

static struct store_event retraction(enum store_event_kind kind,
                                     const struct store_item *item)
{
    return (struct store_event){.kind = kind,
                                .of = item,
                                .record = item->retracted_by,
                                .time_s = item->retracted_s,
                                .text = item->retract_reason};
}

static bool has_same_origin(const struct store_item *a,
                            const struct store_item *b)
{
    return assay_id_equal(&a->publication.origin, &b->publication.origin);
}

/* A copy has the last move or minor edit of its original, and only one of them
 * tells of it. */
static bool tells_move(const struct store_chain *whole,
                       const struct store_item *item)
{
    for (size_t i = 0; i < whole->version_count; i++) {
        const struct store_item *other = &whole->versions[i].verdict->item;

        if (whole->versions[i].is_public && !other->is_blacked_out &&
            other->publication.is_moved &&
            assay_id_equal(&item->publication.moved_by,
                           &other->publication.moved_by) &&
            has_same_origin(item, other) &&
            assay_id_compare(&other->id, &item->id) < 0) {
            return false;
        }
    }
    return true;
}

/* One act retracts the versions before moves and minor edits, or all. */
static bool is_retracted_along(const struct store_version *version)
{
    const struct store_item *item = &version->verdict->item;

    for (const struct store_version *at = version->verdict->entry->next;
         store_version_is_retraction(version) && at != NULL; at = at->next) {
        const struct store_item *later = &at->verdict->item;

        if (store_item_is_withdrawn(later) &&
            later->retracted_s == item->retracted_s &&
            (has_same_origin(later, item) ||
             assay_bytes_equal(later->retract_reason, item->retract_reason))) {
            return true;
        }
    }
    return false;
}

/* The edit of a wording is one event with that of its verdict. */
static bool has_minor_edit(const struct store_chain *claim)
{
    for (size_t i = 0; i < claim->verdict_count; i++) {
        if (claim->verdicts[i].entry->is_public &&
            claim->verdicts[i].item.publication.is_minor_edit) {
            return true;
        }
    }
    return false;
}

static void visit_wording(const struct store_chain *whole,
                          const struct store_chain *claim, store_event_fn visit,
                          void *context)
{
    const bool is_first = has_same_origin(
        &store_wordings_first(whole, claim)->item, &claim->item);
    struct store_event event = publication(
        is_first ? STORE_EVENT_ENTERED : STORE_EVENT_REWORDED, &claim->item);

    const bool is_minor =
        !is_first && store_wordings_is_minor_edit(whole, claim);

    event.kind = is_minor ? STORE_EVENT_MINOR_EDIT : event.kind;
    event.wording = claim;
    if (!claim->item.publication.is_copy &&
        !(is_minor && has_minor_edit(claim))) {
        visit(context, &event);
    }
    if (store_item_is_withdrawn(&claim->item) && !claim->is_replaced) {
        event = retraction(STORE_EVENT_WITHDRAWN, &claim->item);
        event.wording = claim;
        visit(context, &event);
    }
}

/* The other events of a version take the place of its notice. */
static struct store_event beside(struct store_event event,
                                 enum store_event_kind kind,
                                 const struct assay_id *record, uint64_t time_s)
{
    return (struct store_event){.kind = kind,
                                .of = &event.version->verdict->item,
                                .wording = event.version->wording,
                                .record = *record,
                                .time_s = time_s,
                                .version = event.version};
}

static void visit_version(const struct store_chain *whole,
                          const struct store_version *version,
                          store_event_fn visit, void *context)
{
    const struct store_verdict *verdict = version->verdict;
    const struct store_item *item = &verdict->item;
    const struct assay_publication *dated = &item->publication;
    struct store_event event = store_history_of(version);

    /* The date that it keeps is the earlier verdict's event. */
    if (event.kind == STORE_EVENT_PUBLISHED && version->follows_public) {
        event = beside(event, event.kind, &dated->by, dated->time_s);
    }
    if (version->first == version && !is_retracted_along(version)) {
        visit(context, &event);
    }
    if (store_version_is_retraction(version)) {
        return;
    }
    if ((dated->is_minor_edit || store_version_moved_from(version) != NULL) &&
        tells_move(whole, item)) {
        event = beside(event,
                       dated->is_minor_edit ? STORE_EVENT_MINOR_EDIT
                                            : STORE_EVENT_MOVED,
                       &dated->moved_by, dated->moved_s);
        visit(context, &event);
    }
    if (item->review.is_open &&
        (!verdict->is_latest || verdict->part != ASSAY_PART_NONE)) {
        event = beside(event, STORE_EVENT_REVIEW, &item->review.mark,
                       item->review.time_s);
        event.text = item->review.reason;
        visit(context, &event);
    }
}

static void keep_later(struct store_event *last, struct store_event event,
                       uint64_t before_s)
{
    if (event.time_s < before_s &&
        (last->of == NULL || event.time_s > last->time_s)) {
        *last = event;
    }
}

/* A copy tells of its black-out, too, since the original may not be listed. */
static void offer_blackouts(struct store_event *last,
                            const struct store_chain *wording,
                            const struct store_item *item, uint64_t before_s)
{
    struct store_event event = {
        .kind = STORE_EVENT_BLACKED_OUT, .of = item, .wording = wording};

    if (item->publication.is_copy) {
        event.record = item->publication.blackout;
        event.time_s = item->publication.blackout_s;
        keep_later(last, event, before_s);
    }
    if (item->is_blacked_out && item->publication.was_public) {
        event.record = item->retracted_by;
        event.time_s = item->retracted_s;
        keep_later(last, event, before_s);
    }
}

/* The retractions of one black-out have one time, and are one event. */
static struct store_event blackout_before(const struct store_chain *whole,
                                          uint64_t before_s)
{
    struct store_event last = {.kind = STORE_EVENT_NONE};

    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        offer_blackouts(&last, chain, &chain->item, before_s);
        for (size_t i = 0; i < chain->verdict_count; i++) {
            offer_blackouts(&last, chain, &chain->verdicts[i].item, before_s);
        }
        for (size_t i = 0; i < chain->source_count; i++) {
            offer_blackouts(&last, chain, &chain->sources[i].item, before_s);
        }
    }
    return last;
}

/* A withdrawal retracts all versions, so the new one need not name this one. A
 * move, a minor edit or a black-out alone makes no new version. */
bool store_history_is_restored(const struct store_chain *whole,
                               const struct store_item *retracted,
                               bool is_for_export)
{
    for (size_t i = whole->version_count; i-- > 0;) {
        const struct store_version *version = &whole->versions[i];
        const struct store_item *later = &version->verdict->item;

        if (version->is_public && !later->is_retracted &&
            later->publication.time_s >= retracted->retracted_s &&
            store_version_is_by(version,
                                &retracted->validity.authority->team) &&
            !assay_names_earlier(&retracted->row->record, &later->id) &&
            assay_has_earlier(
                &store_verdict_credit(version->verdict)->item.row->record) &&
            (!is_for_export || version->is_of_check)) {
            return true;
        }
    }
    return false;
}

const char *store_event_name(enum store_event_kind kind)
{
    static const char *const names[] = {
        NULL,        "entered",   "published",  "moved", "minor-edit",
        "reworded",  "withdrawn", "changed",    "error", "new-facts",
        "retracted", "review",    "blacked-out"};

    return names[kind];
}

bool store_history_is_taken_back(const struct store_chain *whole,
                                 const struct store_version *version)
{
    const struct store_item *item = &version->verdict->item;

    if (!item->is_retracted) {
        return version->is_changed;
    }
    return !store_history_is_restored(whole, item, false) ||
           version->next == NULL ||
           version->next->notice != STORE_EVENT_PUBLISHED ||
           version->notice != STORE_EVENT_PUBLISHED;
}

struct store_event store_history_of(const struct store_version *version)
{
    const struct store_verdict *first = version->first->verdict;
    struct store_event event = publication(version->notice, &first->item);

    if (event.kind == STORE_EVENT_RETRACTED) {
        event = retraction(event.kind, &first->item);
    } else if (event.kind == STORE_EVENT_PUBLISHED) {
        const struct store_date date = store_date_of(&first->item);

        event.time_s = date.time_s;
        event.date = date.stated;
    } else {
        event.text = first->verdict.change.what;
    }
    event.wording = version->first->wording;
    event.version = version;
    return event;
}

/* Another desk may put its claim behind the desk's own, as an earlier wording.
 * That is no event of the desk's check. */
static bool is_put_behind(const struct store_chain *whole,
                          const struct store_chain *claim)
{
    const struct assay_authority *by = claim->item.validity.authority;
    const struct assay_authority *last =
        whole->current->item.validity.authority;

    return by != NULL && last != NULL && claim->desk_states == 0 &&
           assay_id_equal(&last->team, &whole->summary.desk) &&
           !assay_id_equal(&by->team, &last->team);
}

void store_history_each(const struct store_chain *whole, store_event_fn visit,
                        void *context)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        if ((at == 0 || !chain->item.is_waiting) && !chain->is_set_aside &&
            store_wordings_have(whole, chain) && !is_put_behind(whole, chain)) {
            visit_wording(whole, chain, visit, context);
        }
    }
    for (size_t i = 0; i < whole->version_count; i++) {
        const struct store_version *version = &whole->versions[i];

        if (version->is_public &&
            !store_history_is_copied(whole, &version->verdict->item)) {
            visit_version(whole, version, visit, context);
        }
    }
    for (struct store_event event = store_history_blackout(whole);
         event.of != NULL; event = blackout_before(whole, event.time_s)) {
        visit(context, &event);
    }
}

struct store_event store_history_blackout(const struct store_chain *whole)
{
    return blackout_before(whole, UINT64_MAX);
}

bool store_history_is_copied(const struct store_chain *whole,
                             const struct store_item *verdict)
{
    for (size_t i = 0; verdict->is_blacked_out && i < whole->version_count;
         i++) {
        const struct store_item *other = &whole->versions[i].verdict->item;

        if (!other->is_blacked_out && has_same_origin(other, verdict)) {
            return true;
        }
    }
    return verdict->is_blacked_out && verdict->publication.is_copy;
}
