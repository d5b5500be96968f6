/* SPDX-License-Identifier: Apache-2.0 */
#include "current_wording.h"

#include "store/public/reader_view.h"

enum assay_err present_current_wording_chain(
    struct present_visit *visit, const struct assay_id *claim,
    const struct store_chain_options *options, struct store_chain **chain_out)
{
    struct store_chain *chain = NULL;
    struct assay_id next;
    enum assay_err err = present_visit_chain(visit, claim, options, &chain);

    for (size_t step = 0; err == ASSAY_OK && step < STORE_READER_WORDINGS_MAX &&
                          store_reader_next_wording(visit->visibility,
                                                    visit->view, chain, &next);
         step++) {
        store_chain_free(chain);
        err = present_visit_chain(visit, &next, options, &chain);
    }
    if (err == ASSAY_OK) {
        *chain_out = chain;
    }
    return err;
}
