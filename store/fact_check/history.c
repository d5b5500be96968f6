/* SPDX-License-Identifier: Apache-2.0 */
#include "history.h"

#include "date.h"
#include "protocol/rules/article.h"
#include "wordings.h"

static bool is_public(const struct store_chain_verdict *verdict)
{
    return verdict->is_published &&
           verdict->item.validity.state == ASSAY_STANDS;
}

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

static bool has_same_team(const struct store_item *a,
                          const struct store_item *b)
{
    return assay_id_equal(&a->validity.authority->team,
                          &b->validity.authority->team);
}

/* A replaced draft is no change to readers, nor is the original of a copy. */
static bool follows(const struct store_item *verdict,
                    const struct store_chain_verdict *older)
{
    return older->is_published && !has_same_origin(verdict, &older->item) &&
           assay_record_names(&verdict->row->record, ASSAY_REL_SUPERSEDES,
                              &older->item.id);
}

/* Unless ancestor is NULL, only through a version that has replaced that. */
static bool replaces_public(const struct store_chain *whole,
                            const struct store_item *verdict,
                            const struct assay_id *ancestor)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        for (size_t i = 0; i < chain->verdict_count; i++) {
            const struct store_chain_verdict *older = &chain->verdicts[i];

            if (follows(verdict, older) &&
                (ancestor == NULL ||
                 assay_record_names(&older->item.row->record,
                                    ASSAY_REL_SUPERSEDES, ancestor))) {
                return true;
            }
        }
    }
    return false;
}

typedef bool (*relation_fn)(const struct store_chain_verdict *verdict,
                            const struct store_chain_verdict *other);

static bool has_moved_from(const struct store_chain_verdict *verdict,
                           const struct store_chain_verdict *other)
{
    return verdict->item.publication.is_moved &&
           assay_id_equal(&verdict->item.publication.moved_from,
                          &other->item.id);
}

static bool has_moved_to(const struct store_chain_verdict *earlier,
                         const struct store_chain_verdict *later)
{
    return !later->item.is_retracted && has_moved_from(later, earlier);
}

static bool has_origin(const struct store_chain_verdict *verdict,
                       const struct store_chain_verdict *other)
{
    return assay_id_equal(&verdict->item.publication.origin, &other->item.id);
}

/* Only moves, minor edits and black-outs lie between the two, and the other
 * one still has its words. */
static bool is_kept_version(const struct store_chain_verdict *verdict,
                            const struct store_chain_verdict *other)
{
    return !other->item.is_blacked_out &&
           has_same_origin(&verdict->item, &other->item);
}

static bool is_kept_origin(const struct store_chain_verdict *verdict,
                           const struct store_chain_verdict *other)
{
    return is_kept_version(verdict, other) && has_origin(verdict, other);
}

static bool is_kept_with_note(const struct store_chain_verdict *verdict,
                              const struct store_chain_verdict *other)
{
    return is_kept_version(verdict, other) &&
           other->verdict.change.cause != ASSAY_CAUSE_NONE;
}

static bool is_kept_unmoved(const struct store_chain_verdict *verdict,
                            const struct store_chain_verdict *other)
{
    return is_kept_version(verdict, other) && !other->item.publication.is_moved;
}

/* A copy has the last move or minor edit of its original. */
static bool has_same_move(const struct store_chain_verdict *verdict,
                          const struct store_chain_verdict *other)
{
    const struct assay_publication *ours = &verdict->item.publication;
    const struct assay_publication *theirs = &other->item.publication;

    return (other == verdict || is_kept_version(verdict, other)) &&
           theirs->is_moved &&
           assay_id_equal(&ours->moved_by, &theirs->moved_by);
}

/* One retraction takes along the versions before moves and minor edits. */
static bool is_retracted_with(const struct store_chain_verdict *earlier,
                              const struct store_chain_verdict *later)
{
    return store_item_is_withdrawn(&later->item) &&
           later->item.retracted_s == earlier->item.retracted_s &&
           has_same_origin(&later->item, &earlier->item) &&
           assay_record_names(&later->item.row->record, ASSAY_REL_SUPERSEDES,
                              &earlier->item.id);
}

static bool is_changed_by(const struct store_chain_verdict *earlier,
                          const struct store_chain_verdict *later)
{
    return !later->item.is_retracted && !later->item.publication.is_moved &&
           has_same_team(&later->item, &earlier->item) &&
           follows(&later->item, earlier);
}

/* Of the public verdicts in a relation to one, that with the smallest id. */
static const struct store_chain_verdict *
find_version(const struct store_chain *whole,
             const struct store_chain_verdict *verdict, relation_fn relates)
{
    const struct store_chain_verdict *found = NULL;

    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        for (size_t i = 0; i < chain->verdict_count; i++) {
            const struct store_chain_verdict *other = &chain->verdicts[i];

            if (is_public(other) && relates(verdict, other) &&
                (found == NULL ||
                 assay_id_compare(&other->item.id, &found->item.id) < 0)) {
                found = other;
            }
        }
    }
    return found;
}

/* The version that stands for a verdict's origin, with its note. That is the
 * origin itself, unless a black-out has erased it. */
static const struct store_chain_verdict *
first_kept(const struct store_chain *whole,
           const struct store_chain_verdict *verdict)
{
    static const relation_fn choices[] = {is_kept_origin, is_kept_with_note,
                                          is_kept_unmoved, is_kept_version,
                                          has_origin};
    const struct store_chain_verdict *first =
        store_history_unmoved(whole, verdict);

    if (!first->item.is_blacked_out && !first->item.publication.is_copy) {
        return first;
    }
    for (size_t i = 0; i < sizeof(choices) / sizeof(choices[0]); i++) {
        const struct store_chain_verdict *found =
            find_version(whole, first, choices[i]);

        if (found != NULL) {
            return found;
        }
    }
    return first;
}

static bool says_same(const struct assay_verdict *a,
                      const struct assay_verdict *b)
{
    return a->rating != 0 && a->rating == b->rating &&
           assay_bytes_equal(a->label, b->label) &&
           assay_bytes_equal(a->headline, b->headline) &&
           assay_bytes_equal(a->rationale, b->rationale);
}

static bool is_article_copy(const struct store_chain *whole,
                            const struct assay_id *source)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        for (size_t i = 0; i < chain->source_count; i++) {
            if (assay_id_equal(&chain->sources[i].item.id, source)) {
                return assay_article_is_copy(&chain->sources[i].source);
            }
        }
    }
    return false;
}

/* Whether a cites something that b doesn't, other than the desk's article. */
static bool cites_more(const struct store_chain *whole,
                       const struct store_item *a, const struct store_item *b)
{
    const struct assay_payload *payload = &a->row->record.payload;

    for (size_t i = 0; i < payload->about_count; i++) {
        const struct assay_about *about = &payload->about[i];

        if (about->relation == ASSAY_REL_CITES &&
            !assay_record_names(&b->row->record, ASSAY_REL_CITES, &about->id) &&
            !is_article_copy(whole, &about->id)) {
            return true;
        }
    }
    return false;
}

/* Whether a verdict has the date and sources of one that was retracted only
 * because its article was gone. */
static bool brings_back(const struct store_chain *whole,
                        const struct store_chain_verdict *verdict,
                        const struct store_chain_verdict *older)
{
    return older->item.is_retracted &&
           assay_bytes_equal(older->item.retract_reason,
                             assay_bytes_of(ASSAY_ARTICLE_GONE)) &&
           older->item.retracted_s <= verdict->item.publication.time_s &&
           assay_bytes_equal(verdict->verdict.published,
                             older->verdict.published) &&
           !cites_more(whole, &verdict->item, &older->item) &&
           !cites_more(whole, &older->item, &verdict->item);
}

/* The same verdict, signed again for another wording or for an article that is
 * back, is no change. */
static bool changes_finding(const struct store_chain *whole,
                            const struct store_chain_verdict *verdict)
{
    const struct store_item *item = &verdict->item;

    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);
        const bool is_same_wording = assay_record_names(
            &item->row->record, ASSAY_REL_ON, &chain->item.id);

        for (size_t i = 0; i < chain->verdict_count; i++) {
            const struct store_chain_verdict *older = &chain->verdicts[i];

            if (follows(item, older) &&
                ((is_same_wording && !brings_back(whole, verdict, older)) ||
                 !says_same(&verdict->verdict, &older->verdict)) &&
                !replaces_public(whole, item, &older->item.id)) {
                return true;
            }
        }
    }
    return false;
}

/* The edit of a wording is one event with that of its verdict. */
static bool has_minor_edit(const struct store_chain *claim)
{
    for (size_t i = 0; i < claim->verdict_count; i++) {
        if (is_public(&claim->verdicts[i]) &&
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
    if (!claim->item.publication.is_copy &&
        !(is_minor && has_minor_edit(claim))) {
        visit(context, &event);
    }
    if (store_item_is_withdrawn(&claim->item) && !claim->is_replaced) {
        event = retraction(STORE_EVENT_WITHDRAWN, &claim->item);
        visit(context, &event);
    }
}

static void visit_verdict(const struct store_chain *whole,
                          const struct store_chain_verdict *verdict,
                          store_event_fn visit, void *context)
{
    const struct store_item *item = &verdict->item;
    struct store_event event;

    if (first_kept(whole, verdict) == verdict) {
        event = store_history_of(whole, verdict);
        /* The date that it keeps is the earlier verdict's event. */
        if (event.kind == STORE_EVENT_PUBLISHED &&
            replaces_public(whole, item, NULL)) {
            event = publication(STORE_EVENT_PUBLISHED, item);
        }
        visit(context, &event);
    }
    if ((item->publication.is_minor_edit ||
         store_history_moved_from(whole, verdict) != NULL) &&
        find_version(whole, verdict, has_same_move) == verdict) {
        event = (struct store_event){.kind = item->publication.is_minor_edit
                                                 ? STORE_EVENT_MINOR_EDIT
                                                 : STORE_EVENT_MOVED,
                                     .of = item,
                                     .record = item->publication.moved_by,
                                     .time_s = item->publication.moved_s};
        visit(context, &event);
    }
    if (store_item_is_withdrawn(item) &&
        find_version(whole, verdict, is_retracted_with) == NULL) {
        event = retraction(STORE_EVENT_RETRACTED, item);
        visit(context, &event);
    }
    if (item->review.is_open &&
        (!verdict->is_current || verdict->part != ASSAY_PART_NONE)) {
        event = (struct store_event){.kind = STORE_EVENT_REVIEW,
                                     .of = item,
                                     .record = item->review.mark,
                                     .time_s = item->review.time_s,
                                     .text = item->review.reason};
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
                            const struct store_item *item, uint64_t before_s)
{
    struct store_event event = {.kind = STORE_EVENT_BLACKED_OUT, .of = item};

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

        offer_blackouts(&last, &chain->item, before_s);
        for (size_t i = 0; i < chain->verdict_count; i++) {
            offer_blackouts(&last, &chain->verdicts[i].item, before_s);
        }
        for (size_t i = 0; i < chain->source_count; i++) {
            offer_blackouts(&last, &chain->sources[i].item, before_s);
        }
    }
    return last;
}

static bool is_replaced_by(const struct store_chain_verdict *earlier,
                           const struct store_chain_verdict *later)
{
    return has_same_team(&later->item, &earlier->item) &&
           assay_record_names(&later->item.row->record, ASSAY_REL_SUPERSEDES,
                              &earlier->item.id);
}

/* A move, a minor edit or a black-out alone makes no new version. */
static bool is_new_version(const struct store_chain *whole,
                           const struct store_chain_verdict *verdict)
{
    const struct store_chain_verdict *origin =
        find_version(whole, verdict, has_origin);

    return origin != NULL && assay_record_about(&origin->item.row->record,
                                                ASSAY_REL_SUPERSEDES) != NULL;
}

/* Whether a verdict on one of the check's wordings follows this one, as when a
 * desk has left a partner's claim for its own words. */
static bool is_earlier_version(const struct store_chain *whole,
                               const struct store_item *item)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        for (size_t i = 0; i < chain->verdict_count; i++) {
            const struct store_chain_verdict *later = &chain->verdicts[i];

            if (store_wordings_have(whole, chain) && is_public(later) &&
                assay_record_names(&later->item.row->record,
                                   ASSAY_REL_SUPERSEDES, &item->id)) {
                return true;
            }
        }
    }
    return false;
}

bool store_history_is_of_other_check(const struct store_chain *whole,
                                     const struct store_item *item)
{
    for (size_t at = 1; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        if (item == &chain->item ||
            (item->is_held &&
             assay_record_names(&item->row->record, ASSAY_REL_ON,
                                &chain->item.id))) {
            return !store_wordings_have(whole, chain) &&
                   !is_earlier_version(whole, item);
        }
    }
    return false;
}

/* A withdrawal retracts all versions, so the new one need not name this one. */
bool store_history_is_restored(const struct store_chain *whole,
                               const struct store_item *retracted,
                               bool is_for_export)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        for (size_t i = 0; i < chain->verdict_count; i++) {
            const struct store_item *later = &chain->verdicts[i].item;

            if (is_public(&chain->verdicts[i]) && !later->is_retracted &&
                !assay_record_names(&retracted->row->record,
                                    ASSAY_REL_SUPERSEDES, &later->id) &&
                later->publication.time_s >= retracted->retracted_s &&
                has_same_team(later, retracted) &&
                is_new_version(whole, &chain->verdicts[i]) &&
                (!is_for_export ||
                 !store_history_is_of_other_check(whole, later))) {
                return true;
            }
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

const struct store_chain_verdict *
store_history_moved_from(const struct store_chain *whole,
                         const struct store_chain_verdict *verdict)
{
    return verdict->item.publication.is_moved
               ? find_version(whole, verdict, has_moved_from)
               : NULL;
}

const struct store_chain_verdict *
store_history_moved_to(const struct store_chain *whole,
                       const struct store_chain_verdict *verdict)
{
    return verdict->is_superseded || verdict->part == ASSAY_PART_NONE
               ? find_version(whole, verdict, has_moved_to)
               : NULL;
}

const struct store_chain_verdict *
store_history_unmoved(const struct store_chain *whole,
                      const struct store_chain_verdict *verdict)
{
    const struct store_chain_verdict *earlier;

    while ((earlier = store_history_moved_from(whole, verdict)) != NULL) {
        verdict = earlier;
    }
    return verdict;
}

bool store_history_is_changed(const struct store_chain *whole,
                              const struct store_chain_verdict *verdict)
{
    return verdict->is_superseded &&
           (store_history_moved_to(whole, verdict) == NULL ||
            find_version(whole, verdict, is_changed_by) != NULL);
}

bool store_history_is_taken_back(const struct store_chain *whole,
                                 const struct store_chain_verdict *verdict)
{
    if (!verdict->item.is_retracted) {
        return store_history_is_changed(whole, verdict);
    }
    if (!store_history_is_restored(whole, &verdict->item, false)) {
        return true;
    }
    const struct store_chain_verdict *next =
        find_version(whole, verdict, is_replaced_by);
    return next == NULL ||
           store_history_of(whole, next).kind != STORE_EVENT_PUBLISHED ||
           store_history_of(whole, verdict).kind != STORE_EVENT_PUBLISHED;
}

struct store_event store_history_of(const struct store_chain *whole,
                                    const struct store_chain_verdict *verdict)
{
    verdict = first_kept(whole, verdict);

    const struct assay_record *record = &verdict->item.row->record;
    const struct assay_change *change = &verdict->verdict.change;
    const bool replaces =
        assay_record_about(record, ASSAY_REL_SUPERSEDES) != NULL;
    struct store_event event =
        publication(STORE_EVENT_PUBLISHED, &verdict->item);

    if (replaces && change->cause != ASSAY_CAUSE_NONE) {
        event.kind = change->cause == ASSAY_CAUSE_ERROR ? STORE_EVENT_ERROR
                                                        : STORE_EVENT_NEW_FACTS;
        event.text = change->what;
    } else if (replaces && changes_finding(whole, verdict)) {
        event.kind = STORE_EVENT_CHANGED;
    } else {
        const struct store_date date = store_date_of(&verdict->item);

        event.time_s = date.time_s;
        event.date = date.stated;
    }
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
        for (size_t i = 0; i < chain->verdict_count; i++) {
            if (is_public(&chain->verdicts[i]) &&
                !store_history_is_copied(whole, &chain->verdicts[i].item)) {
                visit_verdict(whole, &chain->verdicts[i], visit, context);
            }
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
    if (!verdict->is_blacked_out) {
        return false;
    }
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *chain = store_chain_at(whole, at);

        for (size_t i = 0; i < chain->verdict_count; i++) {
            const struct store_item *other = &chain->verdicts[i].item;

            if (!other->is_blacked_out && has_same_origin(other, verdict)) {
                return true;
            }
        }
    }
    return verdict->publication.is_copy;
}
