/* SPDX-License-Identifier: Apache-2.0 */
#include "notice.h"

struct noticing {
    const struct store_chain *whole;
    const struct assay_id *team;
    bool is_for_export; /* Of one team's check, without those joined to it. */
    struct store_event last;
};

/* A black-out must not push a correction out of the notice. */
static int weight_of(const struct store_event *event)
{
    if (event->kind == STORE_EVENT_BLACKED_OUT) {
        return 0;
    }
    return event->kind == STORE_EVENT_REVIEW ? 2 : 1;
}

/* Within a second, what concerns a later record is later. */
static bool comes_before(const struct store_event *a,
                         const struct store_event *b)
{
    if (weight_of(a) != weight_of(b)) {
        return weight_of(a) < weight_of(b);
    }
    return a->time_s != b->time_s ? a->time_s < b->time_s
                                  : a->of->row->lsn <= b->of->row->lsn;
}

/* The team's own corrections go before another desk's rewording. */
static bool takes_notice(const struct noticing *noticing,
                         const struct store_event *event)
{
    const struct store_event *both[] = {&noticing->last, event};
    bool is_foreign[2];

    if (noticing->last.of == NULL) {
        return true;
    }
    for (size_t i = 0; i < 2; i++) {
        const struct assay_authority *by = both[i]->of->validity.authority;

        is_foreign[i] = noticing->team != NULL && by != NULL &&
                        both[i]->kind == STORE_EVENT_REWORDED &&
                        !assay_id_equal(&by->team, noticing->team);
    }
    return is_foreign[0] != is_foreign[1]
               ? is_foreign[0]
               : comes_before(&noticing->last, event);
}

static void notice(void *context, const struct store_event *event)
{
    struct noticing *noticing = context;
    const struct assay_authority *by = event->of->validity.authority;
    const bool is_of_check =
        event->version != NULL
            ? event->version->is_of_check
            : event->wording->current == noticing->whole->current;

    /* What happens to a related check is no news of this one. */
    if (!is_of_check &&
        (noticing->is_for_export ||
         (event->version != NULL && !event->version->verdict->applies))) {
        return;
    }
    if (event->kind == STORE_EVENT_RETRACTED &&
        store_history_is_restored(noticing->whole, event->of,
                                  noticing->is_for_export)) {
        return;
    }
    /* Another desk has withdrawn a wording that this check doesn't show. */
    if (event->kind == STORE_EVENT_WITHDRAWN &&
        !store_item_is_withdrawn(&noticing->whole->shown->item)) {
        return;
    }
    if (event->kind >= STORE_EVENT_REWORDED &&
        (noticing->team == NULL || event->kind <= STORE_EVENT_WITHDRAWN ||
         (event->kind == STORE_EVENT_BLACKED_OUT && !noticing->is_for_export) ||
         assay_id_equal(&by->team, noticing->team)) &&
        takes_notice(noticing, event)) {
        noticing->last = *event;
    }
}

static bool is_in_scope(const struct store_chain *whole,
                        const struct store_version *version)
{
    const struct store_summary *summary = &whole->summary;

    if (summary->lead == NULL && !summary->is_own) {
        return version->is_public && version->verdict->is_accepted &&
               (version->is_of_check || version->verdict->applies);
    }
    return version->is_public && store_version_is_by(version, &summary->desk) &&
           (version->is_of_check ||
            (summary->lead != NULL &&
             (version->is_undone ||
              version->wording->current == summary->lead_claim->current)));
}

/* Whether a verdict stands beside the check's words. */
static bool counts(const struct store_chain *whole,
                   const struct store_version *version)
{
    const enum assay_part part = version->verdict->part;

    return whole->state == STORE_STATE_RATED && version->verdict->applies &&
           (part == ASSAY_PART_CHECK || part == ASSAY_PART_REPEAT) &&
           is_in_scope(whole, version);
}

static bool explains_current(const struct store_chain *whole,
                             const struct store_version *change)
{
    const struct store_version *end = whole->versions + whole->version_count;

    for (const struct store_version *at = whole->versions; at < end; at++) {
        if (at->first == change && counts(whole, at)) {
            return true;
        }
    }
    return false;
}

/* Without a rating, the retraction stands above all notices. */
static bool leaves_other_rating(const struct store_chain *whole,
                                const struct store_version *retraction)
{
    const struct store_item *item = &retraction->verdict->item;
    bool has_rating = false;

    for (size_t i = whole->version_count; i-- > 0;) {
        const struct store_version *other = &whole->versions[i];

        if (!store_version_is_by(other, &item->validity.authority->team)) {
            continue;
        }
        if (other > retraction && store_version_is_retraction(other) &&
            is_in_scope(whole, other)) {
            return false;
        }
        has_rating |= counts(whole, other);
    }
    return has_rating && !store_history_is_restored(whole, item, false);
}

static bool is_notice(const struct store_chain *whole,
                      const struct store_version *version)
{
    if (version->first != version || version->notice == STORE_EVENT_PUBLISHED ||
        !is_in_scope(whole, version)) {
        return false;
    }
    if (store_version_is_retraction(version)) {
        return leaves_other_rating(whole, version);
    }
    return version->notice == STORE_EVENT_ERROR ||
           explains_current(whole, version);
}

struct store_event store_notice_of(const struct store_chain *whole,
                                   const struct assay_id *team)
{
    struct noticing noticing = {
        .whole = whole, .team = team, .is_for_export = team != NULL};

    if (team == NULL && whole->summary.is_own) {
        noticing.team = &whole->summary.desk;
    }
    store_history_each(whole, notice, &noticing);
    /* An export has one note, and a rewording brings none. */
    const struct store_version *correction =
        team != NULL && noticing.last.kind == STORE_EVENT_REWORDED
            ? store_notice_correction(whole)
            : NULL;

    return correction != NULL && store_version_is_by(correction, team)
               ? store_history_of(correction)
               : noticing.last;
}

const struct store_version *store_notice_next(const struct store_chain *whole,
                                              const struct store_version *at)
{
    size_t i =
        at != NULL ? (size_t)(at - whole->versions) : whole->version_count;

    while (i-- > 0) {
        if (is_notice(whole, &whole->versions[i])) {
            return &whole->versions[i];
        }
    }
    return NULL;
}

const struct store_verdict *store_notice_was(const struct store_chain *whole,
                                             const struct store_version *notice)
{
    const struct store_item *item = &notice->verdict->item;

    if (!store_version_is_retraction(notice)) {
        return notice->was;
    }
    for (size_t i = 0; i < whole->version_count; i++) {
        const struct store_version *other = &whole->versions[i];

        if (store_version_is_by(other, &item->validity.authority->team) &&
            counts(whole, other) &&
            other->verdict->item.rating == item->rating) {
            return NULL;
        }
    }
    return item->rating != 0 ? notice->verdict : NULL;
}

const struct store_item *store_notice_retracted(const struct store_chain *whole)
{
    for (size_t i = whole->version_count;
         whole->state == STORE_STATE_RETRACTED && i-- > 0;) {
        const struct store_version *version = &whole->versions[i];

        if (store_version_is_retraction(version) &&
            is_in_scope(whole, version)) {
            return &version->verdict->item;
        }
    }
    return nullptr;
}

const struct store_version *
store_notice_correction(const struct store_chain *whole)
{
    const struct store_version *at = store_notice_next(whole, NULL);

    while (at != NULL && at->notice != STORE_EVENT_ERROR) {
        at = store_notice_next(whole, at);
    }
    return at;
}

static bool goes_before(const struct store_version *a,
                        const struct store_version *b)
{
    const bool is_correction = a->notice == STORE_EVENT_ERROR;

    if (is_correction != (b->notice == STORE_EVENT_ERROR)) {
        return is_correction;
    }
    return store_history_of(a).time_s > store_history_of(b).time_s;
}

const struct store_version *
store_notice_of_parts(const struct store_chain *whole)
{
    const struct store_version *best = NULL;

    for (size_t i = 0; i < whole->part_count; i++) {
        const struct store_version *own =
            store_notice_correction(whole->parts[i]);

        own = own != NULL ? own : store_notice_next(whole->parts[i], NULL);
        if (own != NULL && (best == NULL || goes_before(own, best))) {
            best = own;
        }
    }
    return best;
}

enum store_event_kind store_notice_untold(const struct store_chain *whole)
{
    enum store_event_kind kind = STORE_EVENT_NONE;

    for (size_t i = 0; i < whole->version_count; i++) {
        const struct store_version *version = &whole->versions[i];

        if (version->has_withheld_correction && is_in_scope(whole, version)) {
            return STORE_EVENT_ERROR;
        }
        if (version->first == version && version->next != NULL &&
            version->notice == STORE_EVENT_CHANGED &&
            version->verdict->item.body != STORE_BODY_HELD &&
            is_in_scope(whole, version)) {
            kind = STORE_EVENT_CHANGED;
        }
    }
    return kind;
}
