/* SPDX-License-Identifier: Apache-2.0 */
#include "current_wording.h"

#include "store/fact_check/wordings.h"
#include "store/refs.h"

/* Wordings that are too many to be joined cost a chain each. The page at which
 * this limit is reached shows no rating, and links to the next wording. */
#define STEPS_MAX 256

/* Finds a claim on which the room has a later version of a verdict. */
static bool find_moved(struct web_visit *visit,
                       const struct store_item *verdict,
                       struct assay_id *claim_out)
{
    struct store_item later;
    struct store_row row;
    struct store_row claim;
    uint64_t lsn = 0;

    while (store_refs_next(visit->view, &verdict->id, ASSAY_KIND_VERDICT, &lsn,
                           &row) == ASSAY_OK) {
        const struct assay_id *on =
            assay_record_about(&row.record, ASSAY_REL_ON);

        if (on != NULL && !assay_record_is_on(&verdict->row->record, on) &&
            assay_record_names(&row.record, ASSAY_REL_SUPERSEDES,
                               &verdict->id) &&
            store_item_fill(visit->view, &row, false, &later) == ASSAY_OK &&
            store_item_is_live(&later) &&
            assay_id_equal(&later.validity.authority->team,
                           &verdict->validity.authority->team) &&
            store_view_by_id(visit->view, on, &claim) == ASSAY_OK &&
            web_visit_shows(visit, &claim)) {
            *claim_out = *on;
            return true;
        }
    }
    return false;
}

/* The address that readers have stays with the desk's verdict. */
static void follow_desk(struct web_visit *visit,
                        const struct store_chain *chain, struct assay_id *next)
{
    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_chain_verdict *verdict = &chain->verdicts[i];

        if (verdict->is_current &&
            assay_id_equal(&verdict->item.validity.authority->team,
                           &chain->summary.desk) &&
            find_moved(visit, &verdict->item, next)) {
            return;
        }
    }
}

/* False if the chain's claim is the wording that is shown. */
static bool find_next(struct web_visit *visit, const struct store_chain *chain,
                      struct assay_id *next_out)
{
    if (chain->as_of_s != STORE_NOW) {
        return false;
    }
    const bool leads_on =
        chain->shown == chain && chain->state == STORE_STATE_REPLACED;

    *next_out = leads_on ? chain->replaced_by : chain->shown->item.id;
    if (store_wordings_is_left_behind(chain)) {
        follow_desk(visit, chain, next_out);
    }
    return !assay_id_equal(next_out, &chain->item.id);
}

enum assay_err
web_current_wording_chain(struct web_visit *visit, const struct assay_id *claim,
                          const struct store_chain_options *options,
                          struct store_chain **chain_out)
{
    struct store_chain *chain = NULL;
    struct assay_id next;
    enum assay_err err = web_visit_chain(visit, claim, options, &chain);

    for (size_t step = 0;
         err == ASSAY_OK && step < STEPS_MAX && find_next(visit, chain, &next);
         step++) {
        store_chain_free(chain);
        err = web_visit_chain(visit, &next, options, &chain);
    }
    if (err == ASSAY_OK) {
        *chain_out = chain;
    }
    return err;
}
