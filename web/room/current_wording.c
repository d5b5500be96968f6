/* SPDX-License-Identifier: Apache-2.0 */
#include "current_wording.h"

#include "store/fact_check/wordings.h"

/* Wordings that are too many to be joined cost a chain each. The page at which
 * this limit is reached shows no rating, and links to the next wording. */
#define STEPS_MAX 256

/* False if the chain's claim is the wording that is shown. */
static bool find_next(const struct store_chain *chain,
                      struct assay_id *next_out)
{
    if (chain->as_of_s != STORE_NOW) {
        return false;
    }
    const bool leads_on =
        chain->shown == chain && chain->state == STORE_STATE_REPLACED;

    *next_out = leads_on ? chain->replaced_by : chain->shown->item.id;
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
         err == ASSAY_OK && step < STEPS_MAX && find_next(chain, &next);
         step++) {
        store_chain_free(chain);
        err = web_visit_chain(visit, &next, options, &chain);
    }
    if (err == ASSAY_OK) {
        *chain_out = chain;
    }
    return err;
}
