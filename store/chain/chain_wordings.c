/* SPDX-License-Identifier: Apache-2.0 */
/* A verdict rates the text of its claim. These functions find the verdicts that
 * a rewording has left behind. */
#include "../refs.h"
#include "chain_walk.h"

/* Earlier wordings that are searched for a verdict, if they are not joined. */
#define UNJOINED_MAX 256

/* A text that is gone may have said anything, unless it has a blacked-out copy.
 */
static bool has_same_text(const struct store_chain *whole,
                          const struct store_chain *claim,
                          const struct store_chain *current)
{
    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *copy = store_chain_at(whole, i);
        const struct assay_bytes text = copy->claim.text;

        if (assay_id_equal(&copy->item.publication.origin,
                           &claim->item.publication.origin) &&
            (copy == current ||
             (text.len > 0 && assay_bytes_equal(text, current->claim.text)))) {
            return true;
        }
    }
    return false;
}

static bool is_outdated(const struct store_chain *whole,
                        const struct store_chain *claim)
{
    const struct store_chain *current = store_chain_current(whole, claim);

    if (whole->has_too_many_joined) {
        return claim->is_replaced;
    }
    return !current->item.is_waiting && !has_same_text(whole, claim, current);
}

static void weigh_up_to_date(struct store_chain_walk *walk)
{
    struct assay_voice *voices = (void *)walk->voices.data;
    const size_t count = walk->voices.len / sizeof(*voices);

    for (size_t i = 0; i < count; i++) {
        if (store_chain_at(walk->chain, voices[i].claim_index)->is_outdated) {
            voices[i].part = ASSAY_PART_NONE;
        }
    }
    walk->chain->up_to_date = assay_joint_of(voices, count, NULL);
}

/* Moves to the next record of a kind on a claim, whatever the filter says. */
static enum assay_err next_on(struct store_chain_walk *walk,
                              const struct assay_id *claim,
                              enum assay_kind kind, uint64_t *cursor,
                              struct store_item *item_out)
{
    enum assay_err err;

    do {
        err = store_refs_next(walk->view, claim, kind, cursor, &walk->row);
    } while (err == ASSAY_OK && !assay_record_is_on(&walk->row.record, claim));
    return err == ASSAY_OK
               ? store_item_fill(walk->view, &walk->row, false, item_out)
               : err;
}

static enum assay_err move_to_earlier(struct store_chain_walk *walk,
                                      struct assay_id *claim)
{
    const struct assay_id *team = &walk->chain->item.validity.authority->team;
    struct store_item link;
    uint64_t cursor = 0;
    enum assay_err err;

    while ((err = next_on(walk, claim, ASSAY_KIND_LINK, &cursor, &link)) ==
           ASSAY_OK) {
        const struct assay_id *old =
            assay_record_about(&link.row->record, ASSAY_REL_REPLACES);

        if (old != NULL && link.validity.state == ASSAY_STANDS &&
            !link.is_retracted && !link.is_waiting &&
            assay_id_equal(&link.validity.authority->team, team)) {
            *claim = *old;
            break;
        }
    }
    return err;
}

static enum assay_err note_verdicts(struct store_chain_walk *walk,
                                    const struct assay_id *claim)
{
    struct store_item verdict;
    uint64_t cursor = 0;
    enum assay_err err;

    while ((err = next_on(walk, claim, ASSAY_KIND_VERDICT, &cursor,
                          &verdict)) == ASSAY_OK) {
        if (verdict.publication.was_public &&
            store_chain_accepts(walk, &verdict.validity.authority->team)) {
            walk->chain->has_unjoined = true;
            break;
        }
    }
    return assay_allow_not_found(err);
}

/* An earlier wording is not joined if it is hidden, or one of too many. */
static enum assay_err find_unjoined(struct store_chain_walk *walk)
{
    struct assay_id claim = walk->chain->item.id;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0;
         err == ASSAY_OK && !walk->chain->has_unjoined && i < UNJOINED_MAX;
         i++) {
        err = move_to_earlier(walk, &claim);
        if (err == ASSAY_OK && !store_chain_has(walk->chain, &claim)) {
            err = note_verdicts(walk, &claim);
        }
    }
    return assay_allow_not_found(err);
}

const struct store_chain *store_chain_current(const struct store_chain *whole,
                                              const struct store_chain *claim)
{
    const struct store_chain *at = claim;

    for (size_t step = 0; at->is_replaced && step < whole->joined_count;
         step++) {
        const struct assay_id *next = &at->replaced_by;

        for (size_t i = 0; i <= whole->joined_count; i++) {
            if (assay_id_equal(&store_chain_at(whole, i)->item.id, next)) {
                at = store_chain_at(whole, i);
            }
        }
    }
    return at->is_replaced ? claim : at;
}

enum assay_err store_chain_wordings(struct store_chain_walk *walk)
{
    struct store_chain *whole = walk->chain;

    whole->is_outdated = is_outdated(whole, whole);
    whole->has_outdated = whole->is_outdated;
    for (size_t i = 0; i < whole->joined_count; i++) {
        whole->joined[i].is_outdated = is_outdated(whole, &whole->joined[i]);
        whole->has_outdated |= whole->joined[i].is_outdated;
    }
    if (whole->has_outdated) {
        weigh_up_to_date(walk);
    }
    if (whole->joint.standing != ASSAY_STANDING_NONE ||
        whole->item.validity.authority == NULL) {
        return ASSAY_OK;
    }
    return find_unjoined(walk);
}
