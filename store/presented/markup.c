/* SPDX-License-Identifier: Apache-2.0 */
#include "markup.h"

#include "../captures/page.h"
#include "presenting.h"
#include "protocol/rules/quote.h"
#include "protocol/rules/trace.h"
#include "system/arena.h"

static store_difference_fn attached_comparison;

/* A walk that looks into pages has compared these. */
static bool is_worth_a_look(const struct store_place *place)
{
    if (store_page_may_differ(&place->about)) {
        return place->state == STORE_PLACE_UNCHECKED;
    }
    return place->pdf.problem == NULL &&
           (place->state == STORE_PLACE_UNCHECKED ||
            place->state == STORE_PLACE_FOUND ||
            place->state == STORE_PLACE_NOT_TEXT);
}

static void look_at(struct store_quote_search *search,
                    struct store_check *check, struct store_place *place)
{
    struct store_quote_difference difference = {};

    if (attached_comparison != NULL && store_place_is_as_shown(place) &&
        is_worth_a_look(place) &&
        attached_comparison(search, &place->place, &difference) == ASSAY_OK) {
        const size_t len = difference.words.len;
        const uint8_t *copy =
            len > 0 ? system_arena_copy(
                          store_chain_arena(store_presenting_chain(check)),
                          difference.words.data, len)
                    : NULL;

        place->page_words = (struct assay_bytes){copy, copy != NULL ? len : 0};
        place->flaw = difference.flaw;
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

void store_check_set_comparison(store_difference_fn compare)
{
    attached_comparison = compare;
}

void store_check_find_markup(struct store_quote_search *search,
                             struct store_check *check,
                             const struct assay_id *quoting)
{
    const struct store_statement *own = check->statements;
    const bool is_claims =
        quoting != NULL && assay_id_equal(quoting, &own->item->id);

    for (size_t i = 0; i < own->place_count; i++) {
        if (is_claims || has_claim(&own->places[i], own->claim->text)) {
            look_at(search, check, &own->places[i]);
        }
    }
    for (size_t i = 0; quoting != NULL && i < own->source_count; i++) {
        if (assay_id_equal(quoting, &own->sources[i].item.id)) {
            look_at(search, check, &own->sources[i].place);
        }
    }
}

void store_check_find_all_markup(struct store_view *view,
                                 struct store_check *check)
{
    struct store_quote_search search = {.view = view, .may_fetch = true};

    for (size_t at = 0; at < check->statement_count; at++) {
        const struct store_statement *one = &check->statements[at];

        for (size_t i = 0; i < one->place_count; i++) {
            look_at(&search, check, &one->places[i]);
        }
        for (size_t i = 0; i < one->source_count; i++) {
            look_at(&search, check, &one->sources[i].place);
        }
    }
}

const struct store_place *
store_check_differing_place(const struct store_check *check,
                            const struct assay_id *source)
{
    const struct store_statement *own = check->statements;

    for (size_t i = 0; source != NULL && i < own->source_count; i++) {
        if (assay_id_equal(source, &own->sources[i].item.id) &&
            !store_place_is_as_shown(&own->sources[i].place)) {
            return &own->sources[i].place;
        }
    }
    for (size_t i = 0; i < own->place_count; i++) {
        if (!store_place_is_as_shown(&own->places[i])) {
            return &own->places[i];
        }
    }
    return NULL;
}

bool store_statement_is_verbatim(const struct store_statement *statement)
{
    const struct assay_bytes text = statement->claim->text;

    for (size_t i = 0; text.len > 0 && i < statement->place_count; i++) {
        const struct store_place *place = &statement->places[i];

        if (stands(place) &&
            assay_bytes_equal(assay_trace_quote(&place->place), text)) {
            return true;
        }
    }
    return false;
}
