/* SPDX-License-Identifier: Apache-2.0 */
/* The statements of a check, and its state. */
#include "../chain/summary.h"
#include "../chain/version_list.h"
#include "../fact_check/date.h"
#include "../fact_check/wordings.h"
#include "presenting.h"
#include "protocol/rules/same_words.h"

static void take_statement(const struct store_presenting *it,
                           const struct store_chain *claim)
{
    const struct store_chain *readable =
        claim->claim.text.len > 0 ? claim : claim->restated;

    *store_presenting_at(it, claim) = (struct store_statement){
        .item = &claim->item,
        .claim = &claim->claim,
        .places = claim->places,
        .place_count = claim->place_count,
        .speaker = claim->speaker,
        .newest = store_presenting_at(it, claim->current),
        .shown = store_presenting_at(it, claim->shown),
        .readable = store_presenting_at(it, readable),
        .replaced_by = claim->replaced_by,
        .is_replaced = claim->is_replaced,
        .is_wording = store_wordings_have(it->whole, claim),
        .is_own = claim->is_own,
        .is_outdated = claim->is_outdated,
        .is_set_aside = claim->is_set_aside,
        .state = claim->state,
        .shares_ratings = claim->shares_ratings,
        .has_retracted = claim->has_retracted,
        .has_awaited = claim->has_awaited,
        .was_rated = claim->desk_states != 0,
        .standing = claim->standing,
        .verdicts = claim->verdicts,
        .verdict_count = claim->verdict_count,
        .verdict_more = claim->verdict_more,
        .sources = claim->sources,
        .source_count = claim->source_count,
        .source_total = claim->source_total,
        .source_more = claim->source_more,
        .challenges = claim->challenges};
}

static bool is_part(const struct store_chain *claim)
{
    for (size_t i = 0; i < claim->link_count; i++) {
        const struct store_link *link = &claim->links[i];

        if (link->relation == ASSAY_REL_PART_OF && link->is_outward &&
            link->item.validity.state == ASSAY_STANDS &&
            !link->item.is_retracted &&
            store_items_share_team(&link->item, &claim->item)) {
            return true;
        }
    }
    return false;
}

static bool is_dropped_later(const struct store_check *check)
{
    for (size_t i = 0; check->item->is_retracted && i < check->link_count;
         i++) {
        const struct store_link *link = &check->links[i];
        bool is_dropped = link->relation == ASSAY_REL_REPLACES &&
                          link->is_outward &&
                          store_item_is_withdrawn(&link->other) &&
                          link->other.publication.was_public;

        for (size_t n = 1; is_dropped && n < check->statement_count; n++) {
            is_dropped = !check->statements[n].is_replaced ||
                         !assay_id_equal(&check->statements[n].item->id,
                                         &link->other.id);
        }
        if (is_dropped) {
            return true;
        }
    }
    return false;
}

/* The desk's own check has the date of its verdict. Any other wording without a
 * verdict has that of the newest on an earlier wording. */
static uint64_t date_of(const struct store_chain *whole)
{
    const struct store_summary *summary = &whole->summary;
    uint64_t newest_s = 0;

    if (summary->is_own && summary->lead != nullptr) {
        return summary->lead_claim == whole
                   ? 0
                   : store_date_of(&summary->lead->item).time_s;
    }
    for (size_t i = 0;
         whole->standing.current_count == 0 && i < whole->version_count; i++) {
        const struct store_verdict *verdict = whole->versions[i].verdict;

        if (verdict->is_accepted && verdict->is_published &&
            !verdict->is_superseded && !verdict->item.is_blacked_out &&
            store_wordings_have(whole, whole->versions[i].wording)) {
            const uint64_t time_s = store_date_of(&verdict->item).time_s;

            newest_s = time_s > newest_s ? time_s : newest_s;
        }
    }
    return newest_s;
}

static void take_state(const struct store_chain *whole,
                       struct store_check *check)
{
    const enum store_state state = whole->state;

    check->state = state;
    check->is_own = whole->summary.is_own;
    check->is_lost = check->is_own && state > STORE_STATE_RATED;
    check->is_rated =
        state == STORE_STATE_RATED || state == STORE_STATE_IN_PARTS;
    check->is_shown = whole->shown == whole && state != STORE_STATE_REPLACED;
    check->is_taken_down = whole->is_kept_back;
    check->is_part = is_part(whole);
    check->is_reworded = store_wordings_have_changed(whole);
    check->is_left_behind = store_wordings_is_left_behind(whole);
    check->is_dropped_later = is_dropped_later(check);
    check->has_withheld = whole->has_withheld;
    check->has_lent = whole->summary.has_lent;
    check->has_too_many_joined = whole->has_too_many_joined;
    check->has_more_parts = whole->has_more_parts;
    check->has_rated_parts = whole->has_rated_parts;
    check->joint = whole->joint;
    check->alone = whole->alone;
    check->shown_joint = whole->summary.joint;
    check->applied = whole->summary.applied;
}

void store_present_statements(struct store_presenting *it)
{
    const struct store_chain *whole = it->whole;
    struct store_check *check = it->check;
    const struct store_chain *leads_to =
        whole->shown->item.is_waiting ? store_summary_last_published(whole)
                                      : whole->shown;

    check->statement_count = whole->joined_count + 1;
    check->statements = store_presenting_alloc(it, check->statement_count,
                                               sizeof(*check->statements));
    if (check->statements == nullptr) {
        return;
    }
    for (size_t i = 0; i < check->statement_count; i++) {
        take_statement(it, store_chain_at(whole, i));
    }
    check->item = &whole->item;
    check->claim = &whole->claim;
    check->first = store_presenting_at(it, store_wordings_first(whole, whole));
    check->leads_to = store_presenting_at(it, leads_to);
    check->as_of_s = whole->as_of_s;
    check->desk = assay_id_equal(&whole->summary.desk, &(struct assay_id){})
                      ? nullptr
                      : &whole->summary.desk;
    check->dated_s = date_of(whole);
    check->links = whole->links;
    check->link_count = whole->link_count;
    check->link_more = whole->link_more;
    check->missing = whole->missing;
    check->missing_count = whole->missing_count;
    check->after_unknown = whole->after_unknown;
    take_state(whole, check);
}

bool store_check_has(const struct store_check *check,
                     const struct assay_id *claim)
{
    return store_chain_has(store_presenting_chain(check), claim);
}

struct store_difference store_difference_of(const struct assay_claim *claim,
                                            const struct assay_claim *other)
{
    if (claim->text.len == 0) {
        return (struct store_difference){};
    }
    return (struct store_difference){
        .of_text = !assay_same_words(claim->text, other->text),
        .of_speaker = !assay_bytes_equal(claim->speaker, other->speaker) ||
                      !assay_bytes_equal(claim->said, other->said)};
}
