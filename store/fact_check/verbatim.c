/* SPDX-License-Identifier: Apache-2.0 */
#include "verbatim.h"

#include "protocol/rules/trace.h"

/* Lists look only for markup. But a text quote was found when it was signed. */
static bool stands(const struct store_place *place)
{
    if (!store_place_is_as_shown(place)) {
        return false;
    }
    if (place->state == STORE_PLACE_UNCHECKED) {
        return place->place.text_quote.rule != 0;
    }
    return (place->state == STORE_PLACE_FOUND ||
            place->state == STORE_PLACE_AMBIGUOUS) &&
           place->sight != ASSAY_UNSEEN;
}

bool store_claim_is_verbatim(const struct store_chain *chain)
{
    const struct assay_bytes text = chain->claim.text;

    for (size_t i = 0; text.len > 0 && i < chain->place_count; i++) {
        if (stands(&chain->places[i]) &&
            assay_bytes_equal(assay_trace_quote(&chain->places[i].place),
                              text)) {
            return true;
        }
    }
    return false;
}
