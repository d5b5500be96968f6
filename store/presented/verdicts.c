/* SPDX-License-Identifier: Apache-2.0 */
/* Where each verdict stands in a check, and the lists of verdicts. */
#include "../fact_check/history.h"
#include "presenting.h"

static bool counts_concurrently(const struct store_verdict *verdict)
{
    return verdict->counts && verdict->item.is_concurrent;
}

/* Whether two versions count, though neither had seen the other. */
static bool are_concurrent(const struct store_verdict *a,
                           const struct store_verdict *b)
{
    return counts_concurrently(a) && counts_concurrently(b) &&
           store_items_share_team(&a->item, &b->item) &&
           a->on->newest == b->on->newest;
}

/* It applies to the check's words, or it contradicts a concurrent version
 * there. */
static bool is_beside(const struct store_check *check,
                      const struct store_verdict *verdict)
{
    return verdict->part != ASSAY_PART_NONE &&
           (verdict->applies ||
            (verdict->item.is_concurrent && verdict->on->is_wording &&
             check->state == STORE_STATE_RATED && check->lead == nullptr &&
             check->applied.standing >= ASSAY_STANDING_CLOSE));
}

/* Its statement is that of a joined claim, or of a wording with another speaker
 * or a typing error. */
static bool is_related(const struct store_chain *whole,
                       const struct store_chain *claim,
                       const struct store_verdict *verdict)
{
    const bool has_lapsed = whole->summary.is_reworded_since_link &&
                            claim->current != whole->current &&
                            !claim->is_outdated;

    return verdict->counts && !verdict->is_beside &&
           (claim->shares_ratings || claim->mended == whole->mended ||
            has_lapsed);
}

static bool is_taken_back(const struct store_chain *whole,
                          const struct store_verdict *verdict)
{
    const bool has_given_way = verdict->is_latest &&
                               verdict->part == ASSAY_PART_NONE &&
                               verdict->entry->moved_to == nullptr;

    return verdict->is_published && !verdict->item.is_waiting &&
           verdict->item.validity.state == ASSAY_STANDS &&
           (has_given_way ||
            store_history_is_taken_back(whole, verdict->entry)) &&
           !store_history_is_copied(whole, &verdict->item);
}

/* A latest verdict without a part has given way to one on a later wording. */
static bool is_past(const struct store_verdict *verdict)
{
    const enum store_version_state state = verdict->item.version;

    return (verdict->is_latest && verdict->part == ASSAY_PART_NONE) ||
           state == STORE_VERSION_RETRACTED ||
           state == STORE_VERSION_SUPERSEDED || state == STORE_VERSION_OUTDATED;
}

static void judge(const struct store_presenting *it,
                  const struct store_chain *claim,
                  struct store_verdict *verdict)
{
    const struct store_statement *on = store_presenting_at(it, claim);
    const struct store_version *entry = verdict->entry;
    const struct assay_bytes speaker = on->shown->claim->speaker;

    verdict->on = on;
    verdict->counts =
        verdict->part == ASSAY_PART_CHECK || verdict->part == ASSAY_PART_REPEAT;
    verdict->is_past = is_past(verdict);
    verdict->is_current = verdict->is_latest && !verdict->is_past;
    verdict->is_beside = is_beside(it->check, verdict);
    verdict->is_related = is_related(it->whole, claim, verdict);
    verdict->is_taken_back = is_taken_back(it->whole, verdict);
    verdict->unmoved = store_version_unmoved(entry)->verdict;
    verdict->event = store_history_of(entry);
    if (!verdict->counts && entry->next != nullptr) {
        verdict->next = entry->next->verdict;
    }
    if (entry->moved_to != nullptr) {
        verdict->moved_to = entry->moved_to->verdict;
    }
    verdict->is_struck =
        verdict->item.is_retracted || entry->is_changed ||
        (verdict->next != nullptr && verdict->next->item.rating != 0 &&
         verdict->next->item.rating != verdict->item.rating);
    if (!on->is_wording && speaker.len > 0 &&
        !assay_bytes_equal(speaker, it->check->claim->speaker)) {
        verdict->other_speaker = on->shown;
    }
}

/* The version on the wording that is shown, or else the smaller id. */
static bool goes_before(const struct store_check *check,
                        const struct store_verdict *a,
                        const struct store_verdict *b)
{
    const struct store_statement *shown = check->statements->shown;

    return (a->on == shown) != (b->on == shown)
               ? a->on == shown
               : assay_id_compare(&a->item.id, &b->item.id) < 0;
}

static void compare_concurrent(const struct store_check *check,
                               struct store_verdict *verdict)
{
    size_t count = 0;

    for (size_t i = 0;
         counts_concurrently(verdict) && i < check->verdicts.count; i++) {
        const struct store_verdict *other = check->verdicts.list[i];

        if (are_concurrent(verdict, other)) {
            const struct store_difference difference =
                store_difference_of(verdict->on->claim, other->on->claim);

            verdict->is_unsettled |= other->item.rating != verdict->item.rating;
            verdict->is_doubled |= other->item.rating == verdict->item.rating &&
                                   goes_before(check, other, verdict);
            verdict->difference.of_text |= difference.of_text;
            verdict->difference.of_speaker |= difference.of_speaker;
            count++;
        }
    }
    verdict->concurrent_count = count > 1 ? count : 0;
}

static bool has_counted_version(const struct store_check *check,
                                const struct store_verdict *verdict)
{
    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *other = check->verdicts.list[i];

        if (other->counts &&
            store_items_share_team(&other->item, &verdict->item)) {
            return true;
        }
    }
    return false;
}

static bool has_later_version(const struct store_check *check,
                              const struct store_verdict *verdict)
{
    return verdict->is_superseded || verdict->next != nullptr ||
           (verdict->item.is_retracted && has_counted_version(check, verdict));
}

/* A verdict on a later wording can replace this one without naming it. */
static enum store_version_state version_of(const struct store_check *check,
                                           const struct store_verdict *verdict)
{
    const enum store_version_state state = verdict->item.version;

    if (!verdict->is_past ||
        (state != STORE_VERSION_NONE && state != STORE_VERSION_CURRENT)) {
        return state;
    }
    return has_counted_version(check, verdict) ? STORE_VERSION_SUPERSEDED
                                               : STORE_VERSION_OUTDATED;
}

static enum store_section section_of(const struct store_check *check,
                                     const struct store_verdict *verdict)
{
    if (!verdict->is_published || verdict->item.is_blacked_out ||
        verdict->item.validity.state != ASSAY_STANDS) {
        return STORE_SECTION_NONE;
    }
    if (verdict->counts) {
        return verdict->applies || verdict->on->is_wording
                   ? STORE_SECTION_COUNTED
                   : STORE_SECTION_JOINED;
    }
    return has_later_version(check, verdict) ? STORE_SECTION_EARLIER
                                             : STORE_SECTION_PAST;
}

/* An earlier version is compared with the next one, and any other verdict with
 * the check's statement. */
static struct store_difference
difference_of(const struct store_check *check,
              const struct store_verdict *verdict)
{
    const struct store_statement *on = verdict->on;

    if (verdict->next != nullptr) {
        return store_difference_of(on->claim, verdict->next->on->claim);
    }
    if (verdict->concurrent_count > 0) {
        const struct store_difference own =
            store_difference_of(on->claim, check->claim);

        return (struct store_difference){
            own.of_text || verdict->difference.of_text,
            own.of_speaker || verdict->difference.of_speaker};
    }
    if (verdict->section == STORE_SECTION_JOINED) {
        return (struct store_difference){true, true};
    }
    struct store_difference difference =
        store_difference_of(on->readable->claim, check->claim);

    /* A desk has corrected the speaker for its own verdict, too. */
    difference.of_speaker &= !on->is_wording || on == on->newest ||
                             !store_items_share_team(on->item, &verdict->item);
    return difference;
}

static void add_desk(struct store_verdicts *desks,
                     const struct store_verdict *verdict)
{
    if (desks->count == STORE_DESKS_MAX) {
        return;
    }
    for (size_t i = 0; i < desks->count; i++) {
        if (store_items_share_team(&desks->list[i]->item, &verdict->item)) {
            return;
        }
    }
    desks->list[desks->count++] = verdict;
}

static void add_to_lists(const struct store_presenting *it,
                         const struct store_verdict *verdict)
{
    struct store_check *check = it->check;
    const struct assay_id *listed = it->options->listed;

    if (verdict->counts && verdict->is_beside) {
        check->current.list[check->current.count++] = verdict;
        check->has_unsettled |= verdict->is_unsettled;
        add_desk(&check->desks, verdict);
    } else if (verdict->is_related) {
        check->related.list[check->related.count++] = verdict;
    }
    if (verdict->applies && verdict->part != ASSAY_PART_NONE &&
        (listed == nullptr || store_item_is_by(&verdict->item, listed))) {
        check->statements[verdict->on->newest - check->statements].is_checked =
            true;
    }
}

static bool make_lists(struct store_presenting *it)
{
    struct store_check *check = it->check;
    struct store_verdicts *lists[] = {&check->verdicts, &check->current,
                                      &check->desks, &check->related};
    size_t count = 0;

    for (size_t i = 0; i < check->statement_count; i++) {
        count += check->statements[i].verdict_count;
    }
    for (size_t i = 0; i < sizeof(lists) / sizeof(*lists); i++) {
        lists[i]->list =
            store_presenting_alloc(it, count, sizeof(struct store_verdict *));
    }
    return it->err == ASSAY_OK;
}

static void list_all(const struct store_presenting *it)
{
    struct store_check *check = it->check;
    struct store_verdicts *all = &check->verdicts;

    if (check->lead != nullptr) {
        all->list[all->count++] = check->lead;
    }
    for (size_t at = 0; at < check->statement_count; at++) {
        const struct store_chain *claim = store_chain_at(it->whole, at);

        for (size_t i = 0; i < claim->verdict_count; i++) {
            judge(it, claim, &claim->verdicts[i]);
            if (&claim->verdicts[i] != check->lead) {
                all->list[all->count++] = &claim->verdicts[i];
            }
        }
    }
}

void store_present_verdicts(struct store_presenting *it)
{
    struct store_check *check = it->check;

    check->lead = it->whole->summary.lead;
    if (!make_lists(it)) {
        return;
    }
    list_all(it);
    for (size_t at = 0; at < check->statement_count; at++) {
        for (size_t i = 0; i < check->statements[at].verdict_count; i++) {
            struct store_verdict *verdict = &check->statements[at].verdicts[i];

            compare_concurrent(check, verdict);
            verdict->item.version = version_of(check, verdict);
            verdict->section = section_of(check, verdict);
            verdict->difference = it->options->is_for_list
                                      ? (struct store_difference){}
                                      : difference_of(check, verdict);
        }
    }
    for (size_t i = 0; i < check->verdicts.count; i++) {
        add_to_lists(it, check->verdicts.list[i]);
    }
    for (size_t i = 0; i < check->statement_count; i++) {
        check->statements[i].is_checked =
            check->statements[i].newest->is_checked;
    }
}

const struct store_verdict *store_check_find(const struct store_check *check,
                                             const struct assay_id *verdict)
{
    for (size_t i = 0; i < check->verdicts.count; i++) {
        if (assay_id_equal(&check->verdicts.list[i]->item.id, verdict)) {
            return check->verdicts.list[i];
        }
    }
    return nullptr;
}

bool store_verdict_holds(const struct store_verdict *verdict)
{
    const struct store_verdict *at = verdict;

    while (!at->is_current && !at->is_struck && at->next != nullptr &&
           (at->next == at->moved_to ||
            at->next->event.kind == STORE_EVENT_PUBLISHED)) {
        at = at->next;
    }
    return verdict->is_latest && at->is_current;
}

bool store_verdict_keeps_rating(const struct store_verdict *verdict,
                                const struct store_check *check,
                                const struct store_check *shown)
{
    const struct store_chain *whole = store_presenting_chain(check);
    const bool has_part = verdict->part != ASSAY_PART_NONE;
    /* Its own desk replaces a claim for another speaker, too. The retracted
     * verdict may be on a wording that is blacked out. */
    bool is_taken_back =
        !has_part && shown->state == STORE_STATE_RETRACTED &&
        (whole->is_outdated ||
         (whole != whole->current &&
          store_items_share_team(&whole->item, &verdict->item)));

    if (!verdict->is_latest || verdict->item.is_concurrent ||
        (has_part && !whole->is_outdated)) {
        return verdict->is_latest;
    }
    for (const struct store_chain *at = whole; at != whole->current;) {
        at = at->next;
        for (size_t i = 0; i < at->verdict_count; i++) {
            const struct store_verdict *later = &at->verdicts[i];

            if (!later->is_published ||
                !store_items_share_team(&later->item, &verdict->item)) {
                continue;
            }
            if (later->part != ASSAY_PART_NONE &&
                later->item.rating == verdict->item.rating) {
                return true;
            }
            is_taken_back = true;
        }
    }
    return !is_taken_back;
}
