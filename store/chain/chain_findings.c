/* SPDX-License-Identifier: Apache-2.0 */
#include "chain_findings.h"

#include "../refs.h"
#include "../teams/awaited.h"
#include "../view_memo.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/endorsement.h"
#include "protocol/rules/holding.h"
#include "stale_copy.h"
#include "summary.h"
#include "system/array.h"
#include "takedown.h"

#define FIRST_CAP 4

static enum assay_err grow_endorsers(struct system_arena *scratch,
                                     struct store_chain_endorsers *endorsers)
{
    size_t cap = endorsers->cap == 0 ? FIRST_CAP : endorsers->cap * 2;
    struct assay_signoff *signoffs =
        system_arena_alloc_array(scratch, cap, sizeof(*signoffs));
    uint64_t *lsns = system_arena_alloc_array(scratch, cap, sizeof(*lsns));
    struct store_item **items =
        system_arena_alloc_array(scratch, cap, sizeof(struct store_item *));

    if (signoffs == NULL || lsns == NULL || items == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (endorsers->count > 0) {
        memcpy(signoffs, endorsers->signoffs,
               endorsers->count * sizeof(*signoffs));
        memcpy(lsns, endorsers->lsns, endorsers->count * sizeof(*lsns));
        memcpy(items, endorsers->items,
               endorsers->count * sizeof(struct store_item *));
    }
    endorsers->signoffs = signoffs;
    endorsers->lsns = lsns;
    endorsers->items = items;
    endorsers->cap = cap;
    return ASSAY_OK;
}

/* Keeps the endorsement in walk->row, which will be shown as a rule. */
static enum assay_err keep_endorsement(struct store_chain_walk *walk,
                                       struct assay_signoff *signoff,
                                       struct store_item **item_out)
{
    struct store_item *item = system_arena_take(walk->scratch, sizeof(*item));
    enum assay_err err;

    if (item == NULL) {
        return ASSAY_E_NOMEM;
    }
    err = store_chain_keep(walk, &walk->row, item);
    if (err == ASSAY_OK) {
        signoff->by = item->validity.authority;
        signoff->stands = item->validity.state == ASSAY_STANDS;
        signoff->is_retracted = store_item_is_withdrawn(item);
        signoff->id = item->id;
        *item_out = item;
    }
    return err;
}

static enum assay_err take_endorsement(struct store_chain_walk *walk,
                                       const struct assay_authority *author,
                                       bool keeps,
                                       struct store_chain_endorsers *endorsers)
{
    size_t index = endorsers->count;

    if (keeps && index < walk->page_max && store_chain_has_room(walk)) {
        return keep_endorsement(walk, &endorsers->signoffs[index],
                                &endorsers->items[index]);
    }
    return assay_endorsement_judge(store_view_logs(walk->view), walk->validity,
                                   &walk->row.record, author,
                                   &endorsers->signoffs[index]);
}

/* Whether the filter drops the endorsement in walk->row. Those of the verdict's
 * own team stay, since they may be sign-offs. */
static bool is_left_out(struct store_chain_walk *walk,
                        const struct assay_authority *author)
{
    const struct assay_authority *by = NULL;

    if (store_filter_picks(walk->options->filter, &walk->row)) {
        return false;
    }
    return author == NULL ||
           assay_validity_authority(walk->validity,
                                    assay_record_log(&walk->row.record),
                                    &by) != ASSAY_OK ||
           !assay_id_equal(&by->team, &author->team);
}

/* Finds all endorsements of a verdict; scratch memory holds them. */
static enum assay_err find_endorsers(struct store_chain_walk *walk,
                                     const struct store_item *verdict,
                                     bool keeps,
                                     struct store_chain_endorsers *endorsers)
{
    uint64_t lsn = 0;

    for (;;) {
        enum assay_err err = store_refs_next(
            walk->view, &verdict->id, ASSAY_KIND_ENDORSE, &lsn, &walk->row);

        if (err != ASSAY_OK) {
            return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
        }
        if (!assay_record_is_on(&walk->row.record, &verdict->id) ||
            is_left_out(walk, verdict->validity.authority)) {
            continue;
        }
        if (endorsers->count == endorsers->cap) {
            err = grow_endorsers(walk->scratch, endorsers);
        }
        if (err == ASSAY_OK) {
            err = take_endorsement(walk, verdict->validity.authority, keeps,
                                   endorsers);
        }
        if (err != ASSAY_OK) {
            return err;
        }
        endorsers->lsns[endorsers->count++] = lsn;
    }
}

enum assay_err store_chain_signoffs(struct store_chain_walk *walk,
                                    const struct store_item *item, bool keeps,
                                    struct store_chain_seen *seen)
{
    const struct assay_authority *author = item->validity.authority;
    enum assay_err err = find_endorsers(walk, item, keeps, &seen->endorsers);

    if (err == ASSAY_OK && author != NULL) {
        seen->signoffs_needed = author->signoffs;
        seen->signoffs_count = (uint32_t)assay_standing_signoffs(
            author, seen->endorsers.signoffs, seen->endorsers.count);
    }
    return err;
}

/* A finding outlasts the row of its verdict. */
static enum assay_err copy_about(struct store_chain_walk *walk,
                                 const struct assay_record *verdict,
                                 struct assay_finding *finding)
{
    const struct assay_payload *payload = &verdict->payload;

    if (!assay_has_earlier(verdict)) {
        return ASSAY_OK;
    }
    finding->about =
        system_arena_copy(walk->scratch, payload->about,
                          payload->about_count * sizeof(*payload->about));
    finding->about_count = payload->about_count;
    return finding->about != NULL ? ASSAY_OK : ASSAY_E_NOMEM;
}

static enum assay_err make_finding(struct store_chain_walk *walk,
                                   const struct store_item *item,
                                   struct assay_finding *finding)
{
    *finding = (struct assay_finding){
        .id = item->id,
        .rating = item->rating,
        .stands = item->validity.state == ASSAY_STANDS,
        .is_retracted = item->is_retracted,
        .is_blacked_out = item->is_blacked_out,
        .is_erased = item->body != STORE_BODY_HELD,
    };
    if (item->validity.authority != NULL) {
        finding->team = item->validity.authority->team;
    }
    return store_chain_is_accepted(walk, item, &finding->is_accepted);
}

static struct assay_voice voice_of(struct store_chain_walk *walk,
                                   const struct store_item *item,
                                   const struct assay_finding *finding)
{
    const struct store_filter withheld = walk->options->withheld;
    struct assay_voice voice =
        assay_joint_voice(finding, &item->basis, walk->claim_index);

    if (!finding->is_accepted) {
        voice.part = ASSAY_PART_NONE;
    } else if (withheld.picks != NULL && item->publication.was_public &&
               item->body != STORE_BODY_ERASED &&
               store_filter_picks(withheld, item->row)) {
        voice.part = ASSAY_PART_WITHHELD;
    }
    return voice;
}

/* Takes the verdict of an item into account; whether it is kept is up to the
 * caller. */
static enum assay_err see(struct store_chain_walk *walk,
                          const struct store_item *item,
                          struct store_chain_findings *findings)
{
    const struct store_chain_seen first = {.lsn = item->row->lsn};
    const struct assay_finding none = {.rating = 0};
    size_t counts[] = {findings->count, findings->count};
    enum assay_err err = SYSTEM_ARRAY_PUSH(findings->seen, counts[0], &first);

    if (err == ASSAY_OK) {
        err = SYSTEM_ARRAY_PUSH(findings->list, counts[1], &none);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    struct assay_finding *finding = &findings->list[findings->count];
    struct store_chain_seen *seen = &findings->seen[findings->count];
    bool is_stale = false;

    err = store_copy_is_stale(walk->view, &item->row->record, &is_stale);
    if (err != ASSAY_OK) {
        return err;
    }
    seen->is_listed =
        !is_stale && store_filter_picks(walk->options->filter, item->row);
    err = make_finding(walk, item, finding);
    seen->may_speak =
        finding->is_accepted && item->publication.was_public &&
        assay_record_about(&item->row->record, ASSAY_REL_EDITED_FROM) == NULL;
    finding->is_accepted = finding->is_accepted && seen->is_listed;
    seen->voice = voice_of(walk, item, finding);
    seen->is_desks = store_chain_is_desks(walk, item);
    if (err == ASSAY_OK) {
        err = copy_about(walk, &item->row->record, finding);
    }
    return err;
}

/* Whether its team has changed a verdict, and has not taken it down. */
static bool is_awaited(struct store_view *view, const struct store_item *item)
{
    return store_awaited_reaches(view, &item->id, ASSAY_PROVED_AMENDED) ==
               ASSAY_OK &&
           store_takedown_covers(view, &item->row->record,
                                 &item->validity.authority->team) ==
               ASSAY_E_NOT_FOUND;
}

/* Notes why readers no longer have a verdict, if they don't. */
static void note_loss(struct store_chain_walk *walk,
                      const struct store_item *item,
                      const struct store_chain_seen *seen)
{
    const bool is_retracted =
        item->is_retracted || seen->signoffs_count < seen->signoffs_needed;
    const bool is_erased = item->body == STORE_BODY_ERASED;
    const bool is_shown =
        seen->is_listed && seen->voice.part != ASSAY_PART_WITHHELD;
    enum store_state loss = STORE_STATE_TAKEN_DOWN;

    if ((is_shown && !is_retracted && !is_erased) ||
        !item->publication.was_public || item->is_overtaken ||
        !store_chain_accepts(walk, &item->validity.authority->team)) {
        return;
    }
    if (is_retracted && !item->is_blacked_out) {
        loss = STORE_STATE_RETRACTED;
    } else if (is_erased || item->is_blacked_out) {
        loss = STORE_STATE_ERASED;
    } else if (is_awaited(store_view_lowest(walk->view), item)) {
        loss = STORE_STATE_NONE;
        walk->chain->has_awaited = true;
    }
    store_summary_note_loss(walk->chain, loss, seen->is_desks);
}

/* Counts the sign-offs of the finding that was seen last, and counts it. */
static enum assay_err see_signoffs(struct store_chain_walk *walk,
                                   const struct store_item *item,
                                   struct store_chain_findings *findings)
{
    struct assay_finding *finding = &findings->list[findings->count];
    struct store_chain_seen *seen = &findings->seen[findings->count];
    enum assay_err err =
        store_chain_signoffs(walk, item, seen->item != NULL, seen);
    bool defers = false;

    if (err == ASSAY_OK && item->is_waiting) {
        err = assay_holding_defers(store_view_logs(walk->view), walk->validity,
                                   &item->row->record, &defers);
    }
    finding->is_published = item->validity.authority != NULL && !defers &&
                            !item->is_overtaken &&
                            seen->signoffs_count >= seen->signoffs_needed;
    note_loss(walk, item, seen);
    findings->count++;
    return err;
}

/* A verdict of the first page_max: it will be shown as a rule. */
static enum assay_err see_and_keep(struct store_chain_walk *walk,
                                   struct store_chain_findings *findings)
{
    struct store_item *item = system_arena_take(walk->scratch, sizeof(*item));
    enum assay_err err;

    if (item == NULL) {
        return ASSAY_E_NOMEM;
    }
    err = store_chain_keep(walk, &walk->row, item);
    if (err == ASSAY_OK) {
        err = see(walk, item, findings);
    }
    if (err == ASSAY_OK) {
        findings->seen[findings->count].item = item;
        err = see_signoffs(walk, item, findings);
    }
    return err;
}

/* One of thousands: what stays of it is its finding. */
static enum assay_err see_only(struct store_chain_walk *walk,
                               struct store_chain_findings *findings)
{
    struct store_row row = walk->row;
    struct system_arena_mark mark;
    struct store_item item;
    enum assay_err err = store_item_fill(walk->view, &row, false, &item);

    if (err == ASSAY_OK) {
        err = see(walk, &item, findings);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    mark = system_arena_mark(walk->scratch);
    err = see_signoffs(walk, &item, findings);
    findings->seen[findings->count - 1].endorsers =
        (struct store_chain_endorsers){0};
    system_arena_release(walk->scratch, mark);
    return err;
}

enum assay_err store_chain_find(struct store_chain_walk *walk,
                                struct store_chain_findings *findings)
{
    uint64_t lsn = 0;

    for (;;) {
        enum assay_err err = store_refs_next(
            walk->view, &walk->claim, ASSAY_KIND_VERDICT, &lsn, &walk->row);

        if (err != ASSAY_OK) {
            return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
        }
        if (!assay_record_is_on(&walk->row.record, &walk->claim)) {
            continue;
        }
        err = findings->count < walk->page_max && store_chain_has_room(walk)
                  ? see_and_keep(walk, findings)
                  : see_only(walk, findings);
        if (err != ASSAY_OK) {
            return err;
        }
    }
}
