/* SPDX-License-Identifier: Apache-2.0 */
/*
 * On a desk's own site and in its own lists, its verdict leads, and the other
 * desks agree or disagree with it. Where none leads, a finding sums up the
 * verdicts, also those that their desks have extended from joined claims. Each
 * desk counts once, and one that only repeats another counted check adds
 * nothing.
 *
 * If a desk has two versions with different ratings, neither is its finding.
 */
#include "../chain/original.h"
#include "presenting.h"

/* Keeps the desks with the smallest ids. */
static void add_desk(struct store_finding *finding,
                     const struct store_item *item)
{
    for (size_t i = 0; i < finding->desk_count; i++) {
        const struct store_item *listed = finding->desks[i];

        if (assay_id_compare(store_item_team(item), store_item_team(listed)) <
            0) {
            finding->desks[i] = item;
            item = listed;
        }
    }
    if (finding->desk_count <= STORE_FINDING_DESKS_MAX) {
        finding->desks[finding->desk_count++] = item;
    }
}

static void sum_up(const struct store_presenting *it,
                   struct store_finding *finding)
{
    const struct store_check *check = it->check;
    const bool is_rated = check->state == STORE_STATE_RATED;

    finding->standing = check->applied.standing;
    finding->summary = assay_joint_summary(&check->applied);
    for (size_t i = 0; is_rated && i < check->desks.count; i++) {
        add_desk(finding, &check->desks.list[i]->item);
    }
    for (size_t i = 0; is_rated && i < check->current.count; i++) {
        if (check->current.list[i]->part == ASSAY_PART_CHECK &&
            finding->word.len == 0) {
            finding->word = check->current.list[i]->item.word;
        }
    }
    for (enum assay_rating r = ASSAY_RATING_TRUE; r <= ASSAY_RATING_COUNT;
         r++) {
        if (check->applied.ratings[r] > 0) {
            finding->rating = finding->rating == 0 ? r : finding->rating;
            finding->last_rating = r;
        }
    }
    /* "Verdict retracted" must not seem to be about another desk's. */
    if (check->is_lost) {
        finding->is_named = check->current.count > 0 ||
                            it->viewer->desk == nullptr ||
                            !assay_id_equal(it->viewer->desk, check->desk);
    } else {
        finding->is_named = finding->desk_count > 0 &&
                            finding->standing != ASSAY_STANDING_CONTESTED;
    }
}

/* Whether the lead is the room's own, and no other desk has rated. */
static bool is_alone(const struct store_presenting *it)
{
    const struct store_verdicts *all = &it->check->verdicts;

    for (size_t i = 0; i < all->count; i++) {
        if (all->list[i]->counts &&
            !store_item_is_by(&all->list[i]->item, it->viewer->desk)) {
            return false;
        }
    }
    return true;
}

/* Whether the state is "none" only because the ledger lacks a verdict's text,
 * or its new version. */
static bool lacks_text(const struct store_check *check)
{
    bool lacks = false;

    if (check->state != STORE_STATE_NONE) {
        return false;
    }
    for (size_t i = 0; i < check->statement_count; i++) {
        lacks |=
            check->statements[i].has_awaited && check->statements[i].is_wording;
    }
    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        lacks |= verdict->is_accepted && verdict->item.publication.was_public &&
                 verdict->item.body == STORE_BODY_MISSING;
    }
    return lacks;
}

static bool has_uncounted(const struct store_check *check)
{
    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        if (!verdict->is_accepted && verdict->applies &&
            verdict->section == STORE_SECTION_PAST &&
            !verdict->item.is_retracted) {
            return true;
        }
    }
    return false;
}

static enum store_agreement agreement_of(const struct store_verdict *lead,
                                         const struct store_verdict *other)
{
    if (lead == nullptr) {
        return STORE_RATES;
    }
    const struct assay_basis *basis = &lead->item.basis;
    const enum assay_rating ours = lead->verdict.rating;
    const enum assay_rating theirs = other->verdict.rating;

    if (ours == theirs && basis->is_repeat &&
        store_item_is_by(&other->item, &basis->team)) {
        return STORE_IS_BASIS;
    }
    if (ours == theirs) {
        return basis->is_repeat || other->item.basis.is_repeat ? STORE_RATES
                                                               : STORE_AGREES;
    }
    const bool is_close = assay_rating_side(ours) != 0 &&
                          assay_rating_side(ours) == assay_rating_side(theirs);

    return is_close ? STORE_RATES : STORE_DISAGREES;
}

/* A minor edit keeps the place of its verdict. */
static bool comes_before(const struct store_other *a,
                         const struct store_other *b)
{
    if (a->agreement != b->agreement) {
        return a->agreement < b->agreement;
    }
    return assay_id_compare(store_item_origin(&a->verdict->item),
                            store_item_origin(&b->verdict->item)) < 0;
}

static void insert(struct store_others *others, struct store_other other)
{
    for (size_t i = 0; i < others->count; i++) {
        if (comes_before(&other, &others->list[i])) {
            const struct store_other displaced = others->list[i];

            others->list[i] = other;
            other = displaced;
        }
    }
    if (others->count < STORE_OTHERS_MAX) {
        others->list[others->count++] = other;
    } else {
        others->left_out++;
    }
}

static bool is_other_desk(const struct store_verdict *lead,
                          const struct store_verdict *verdict)
{
    return lead == nullptr ||
           !store_items_share_team(&lead->item, &verdict->item);
}

static struct store_others others_of(const struct store_check *check,
                                     const struct store_verdict *lead)
{
    /* Where nothing leads, all ratings are on one side unless desks differ. */
    const bool has_side = check->current.count > 0 &&
                          (lead != nullptr ||
                           check->applied.standing != ASSAY_STANDING_CONTESTED);
    struct store_others others = {};

    for (size_t i = 0; i < check->current.count; i++) {
        const struct store_verdict *other = check->current.list[i];

        /* Beside a lead, a desk's dissent shows even in one of two versions. */
        if (is_other_desk(lead, other) &&
            (lead != nullptr || !other->is_unsettled)) {
            insert(&others,
                   (struct store_other){other, agreement_of(lead, other)});
        }
    }
    for (size_t i = 0; has_side && i < check->related.count; i++) {
        const struct store_verdict *other = check->related.list[i];

        if (agreement_of(check->current.list[0], other) == STORE_DISAGREES &&
            is_other_desk(lead, other)) {
            insert(&others, (struct store_other){other, STORE_DIFFERS});
        }
    }
    return others;
}

/* Under a desk's name, readers would take another's article for its own. The
 * joint counts the verdicts on other pages of a long list, too. */
static const struct store_verdict *article_of(const struct store_check *check)
{
    const bool is_only_one = check->desk == nullptr &&
                             check->joint.team_count == 1 &&
                             check->joint.standing == ASSAY_STANDING_SINGLE;

    if (check->state != STORE_STATE_RATED || check->current.count == 0 ||
        (check->lead == nullptr && !is_only_one)) {
        return nullptr;
    }
    const struct store_verdict *first = check->current.list[0];

    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *other = check->verdicts.list[i];

        if (other != first && other->section == STORE_SECTION_COUNTED &&
            !is_other_desk(first, other)) {
            return nullptr;
        }
    }
    return first;
}

/* The desk's own verdict may be on another page. */
static bool is_outside(const struct store_check *check)
{
    bool is = check->desk != nullptr && check->state == STORE_STATE_RATED;

    for (size_t i = 0; is && i < check->statement_count; i++) {
        is = check->statements[i].verdict_more.count == 0;
    }
    for (size_t i = 0; is && i < check->current.count; i++) {
        is = !store_item_is_by(&check->current.list[i]->item, check->desk);
    }
    return is && check->current.count > 0;
}

static void choose_voice(struct store_check *check)
{
    check->is_disputed = check->applied.standing == ASSAY_STANDING_CONTESTED ||
                         check->has_unsettled;
    if (check->lead != nullptr ||
        (!check->is_lost && !check->is_disputed && check->current.count > 0)) {
        check->voice = check->current.list[0];
    }
    if (check->voice != nullptr && check->state == STORE_STATE_RATED &&
        store_words_of(check->voice)->headline.len > 0) {
        check->headline = check->voice;
    }
}

void store_present_finding(struct store_presenting *it)
{
    struct store_check *check = it->check;
    struct store_finding *finding = &check->finding;
    const struct store_verdict *lead = check->lead;

    finding->state = check->is_taken_down && check->is_rated
                         ? STORE_STATE_TAKEN_DOWN
                         : check->state;
    finding->lacks_text = lacks_text(check);
    if (lead == nullptr) {
        sum_up(it, finding);
    } else {
        finding->standing = ASSAY_STANDING_SINGLE;
        finding->rating = lead->verdict.rating;
        finding->word = lead->item.word;
        finding->is_named = !is_alone(it);
        add_desk(finding, &lead->item);
    }
    check->others = others_of(check, lead);
    if (finding->is_named && finding->desk_count > 0 &&
        check->others.count > 0 &&
        check->others.list[0].agreement <= STORE_DIFFERS) {
        finding->dissent = check->others.list[0];
    }
    choose_voice(check);
    check->is_outside = is_outside(check);
    check->has_uncounted = has_uncounted(check);
    check->article = article_of(check);
    if (check->article != nullptr && lead == nullptr) {
        check->others = others_of(check, check->article);
    }
}
