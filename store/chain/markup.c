/* SPDX-License-Identifier: Apache-2.0 */
#include "markup.h"

#include "../captures/page.h"
#include "../captures/remote_marks.h"
#include "../handle.h"
#include "protocol/rules/quote.h"
#include "protocol/rules/trace.h"
#include "system/arena.h"

/* The page's words and one more byte, so that no answer is empty. */
static bool find_answer(struct store_ledger *ledger,
                        const struct store_place *place,
                        struct assay_buffer *answer)
{
    const struct store_cache_slot slot =
        store_page_slot(ledger, "page words", &place->about, &place->place);
    struct assay_bytes bytes;

    if (store_cache_get(&slot, answer)) {
        return true;
    }
    if (store_marks_have(ledger, place->about.sha256) ||
        store_captures_read(ledger, place->about.sha256, &bytes) != ASSAY_OK) {
        return false;
    }
    const enum assay_err err =
        store_page_add_difference(&place->about, bytes, &place->place, answer);

    store_captures_release(bytes);
    assay_buffer_add_byte(answer, '\n');
    if (err != ASSAY_OK || answer->has_failed) {
        return false;
    }
    store_cache_put(&slot, assay_buffer_bytes(answer));
    return true;
}

static void look_at(struct store_view *view, struct store_chain *chain,
                    struct store_place *place)
{
    struct assay_buffer answer = {0};

    if (place->state == STORE_PLACE_UNCHECKED && place->page_words.len == 0 &&
        store_page_may_differ(&place->about, &place->place) &&
        find_answer(store_view_ledger(view), place, &answer) &&
        answer.len > 1) {
        uint8_t *copy =
            system_arena_alloc(store_chain_arena(chain), answer.len);

        if (copy != NULL) {
            memcpy(copy, answer.data, answer.len);
            place->page_words = (struct assay_bytes){copy, answer.len - 1};
        }
    }
    assay_buffer_clear(&answer);
}

/* The claim may have a full stop that its quote lacks. */
static bool has_claim(const struct store_place *place, struct assay_bytes text)
{
    text.len -= text.len > 1 && text.data[text.len - 1] == '.';
    return assay_quote_find(assay_trace_quote(&place->place),
                            &(struct assay_place){.exact = text}, false)
               .count > 0;
}

void store_chain_find_markup(struct store_view *view, struct store_chain *chain,
                             const struct assay_id *quoting)
{
    const bool is_claims =
        quoting != NULL && assay_id_equal(quoting, &chain->item.id);

    for (size_t i = 0; i < chain->place_count; i++) {
        if (is_claims || has_claim(&chain->places[i], chain->claim.text)) {
            look_at(view, chain, &chain->places[i]);
        }
    }
    for (size_t i = 0; quoting != NULL && i < chain->source_count; i++) {
        if (assay_id_equal(quoting, &chain->sources[i].item.id)) {
            look_at(view, chain, &chain->sources[i].place);
        }
    }
}

struct assay_bytes store_chain_page_words(const struct store_chain *chain,
                                          const struct assay_id *source)
{
    for (size_t i = 0; source != NULL && i < chain->source_count; i++) {
        if (assay_id_equal(source, &chain->sources[i].item.id) &&
            chain->sources[i].place.page_words.len > 0) {
            return chain->sources[i].place.page_words;
        }
    }
    for (size_t i = 0; i < chain->place_count; i++) {
        if (chain->places[i].page_words.len > 0) {
            return chain->places[i].page_words;
        }
    }
    return ASSAY_BYTES_NONE;
}
