/* SPDX-License-Identifier: Apache-2.0 */
#include "markup.h"

#include "../captures/page.h"
#include "protocol/rules/quote.h"
#include "protocol/rules/trace.h"
#include "system/arena.h"

static store_difference_fn attached_comparison;

/* A walk that looks into pages has compared these. */
static bool is_worth_a_look(const struct store_place *place)
{
    if (store_page_may_differ(&place->about, &place->place)) {
        return place->state == STORE_PLACE_UNCHECKED;
    }
    return place->pdf.problem == NULL &&
           (place->state == STORE_PLACE_UNCHECKED ||
            place->state == STORE_PLACE_FOUND ||
            place->state == STORE_PLACE_NOT_TEXT);
}

static void look_at(struct store_quote_search *search,
                    struct store_chain *chain, struct store_place *place)
{
    struct store_quote_difference difference = {.is_across_rows = false};

    if (attached_comparison != NULL && place->page_words.len == 0 &&
        is_worth_a_look(place) &&
        attached_comparison(search, &place->place, &difference) == ASSAY_OK) {
        const size_t len = difference.words.len;
        const uint8_t *copy =
            len > 0 ? system_arena_copy(store_chain_arena(chain),
                                        difference.words.data, len)
                    : NULL;

        place->page_words = (struct assay_bytes){copy, copy != NULL ? len : 0};
        place->is_across_rows = difference.is_across_rows;
    }
    assay_buffer_clear(&difference.words);
}

/* The claim may have a full stop that its quote lacks. */
static bool has_claim(const struct store_place *place, struct assay_bytes text)
{
    text.len -= text.len > 1 && text.data[text.len - 1] == '.';
    return assay_quote_find(assay_trace_quote(&place->place),
                            &(struct assay_place){.exact = text}, false)
               .count > 0;
}

void store_chain_set_comparison(store_difference_fn compare)
{
    attached_comparison = compare;
}

void store_chain_find_markup(struct store_quote_search *search,
                             struct store_chain *chain,
                             const struct assay_id *quoting)
{
    const bool is_claims =
        quoting != NULL && assay_id_equal(quoting, &chain->item.id);

    for (size_t i = 0; i < chain->place_count; i++) {
        if (is_claims || has_claim(&chain->places[i], chain->claim.text)) {
            look_at(search, chain, &chain->places[i]);
        }
    }
    for (size_t i = 0; quoting != NULL && i < chain->source_count; i++) {
        if (assay_id_equal(quoting, &chain->sources[i].item.id)) {
            look_at(search, chain, &chain->sources[i].place);
        }
    }
}

void store_chain_find_all_markup(struct store_view *view,
                                 struct store_chain *chain)
{
    struct store_quote_search search = {.view = view, .may_fetch = true};

    for (size_t at = 0; at <= chain->joined_count; at++) {
        const struct store_chain *one = store_chain_at(chain, at);

        for (size_t i = 0; i < one->place_count; i++) {
            look_at(&search, chain, &one->places[i]);
        }
        for (size_t i = 0; i < one->source_count; i++) {
            look_at(&search, chain, &one->sources[i].place);
        }
    }
}

const struct store_place *
store_chain_differing_place(const struct store_chain *chain,
                            const struct assay_id *source)
{
    for (size_t i = 0; source != NULL && i < chain->source_count; i++) {
        if (assay_id_equal(source, &chain->sources[i].item.id) &&
            !store_place_is_as_shown(&chain->sources[i].place)) {
            return &chain->sources[i].place;
        }
    }
    for (size_t i = 0; i < chain->place_count; i++) {
        if (!store_place_is_as_shown(&chain->places[i])) {
            return &chain->places[i];
        }
    }
    return NULL;
}
