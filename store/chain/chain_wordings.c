/* SPDX-License-Identifier: Apache-2.0 */
/* A verdict rates the text of its claim. These functions find the verdicts that
 * a rewording has left behind. */
#include "../refs.h"
#include "chain_walk.h"
#include "links.h"

/* Earlier wordings that are searched for a verdict, if they are not joined. */
#define UNJOINED_MAX 256

/* Moves to the next record of a kind on a claim, whatever the filter says. */
static enum assay_err next_on(struct store_chain_walk *walk,
                              const struct assay_id *claim,
                              enum assay_kind kind, uint64_t *cursor,
                              struct store_item *item_out)
{
    enum assay_err err;

    do {
        err =
            kind == ASSAY_KIND_LINK
                ? store_links_next(walk->view, claim, ASSAY_REL_REPLACES,
                                   cursor, &walk->row)
                : store_refs_next(walk->view, claim, kind, cursor, &walk->row);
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

enum assay_err store_chain_wordings(struct store_chain_walk *walk)
{
    const struct store_chain *whole = walk->chain;

    return whole->joint.standing != ASSAY_STANDING_NONE ||
                   whole->item.validity.authority == NULL
               ? ASSAY_OK
               : find_unjoined(walk);
}
