/* SPDX-License-Identifier: Apache-2.0 */
#include "wording_orders.h"

#include "../erased.h"
#include "../fact_check/belonging.h"
#include "../order_terms.h"
#include "originals.h"
#include "protocol/rules/publication.h"

static bool is_kept(const struct store_order_terms *terms,
                    const struct assay_id *wording)
{
    struct assay_id kept;

    for (size_t i = 0; store_order_terms_kept(terms, i, &kept); i++) {
        if (assay_id_equal(&kept, wording)) {
            return true;
        }
    }
    return false;
}

/* False, and the id stays, if the claim is no blacked-out copy. */
static bool move_to_original(struct store_visibility *visibility,
                             struct assay_id *claim)
{
    struct store_row copy;
    struct store_row original;
    const bool is_copy =
        store_visibility_is_ok(
            visibility, store_view_by_id(visibility->view, claim, &copy)) &&
        store_original_find(visibility, &copy.record, &original);

    if (is_copy) {
        *claim = original.record.id;
    }
    return is_copy;
}

static uint64_t later_decision(struct store_visibility *visibility,
                               const struct assay_id *id, uint64_t other_s)
{
    const uint64_t at_s = store_visibility_decided_at(visibility, id);

    return at_s > other_s ? at_s : other_s;
}

/* When the operator last decided about a claim, or showed one of its originals
 * again. */
static uint64_t last_decision(struct store_visibility *visibility,
                              struct assay_id claim)
{
    uint64_t at_s = store_visibility_decided_at(visibility, &claim);

    for (size_t step = 0;
         step < ASSAY_ORIGINALS_MAX && move_to_original(visibility, &claim);
         step++) {
        if (!store_visibility_has(visibility, STORE_CHOICE_HIDDEN, &claim)) {
            at_s = later_decision(visibility, &claim, at_s);
        }
    }
    return at_s;
}

/* A copy replaces the same wordings as its original does, so an order on one of
 * these keeps the copy with the original. */
static bool is_kept_or_copy(struct store_visibility *visibility,
                            const struct store_order_terms *terms,
                            struct assay_id claim)
{
    for (size_t step = 0; !is_kept(terms, &claim); step++) {
        if (step == ASSAY_ORIGINALS_MAX ||
            !move_to_original(visibility, &claim)) {
            return false;
        }
    }
    return true;
}

/* An operator's decision passes to the later wordings that it has not kept; one
 * without terms, to those published after it. It ends at a wording about which
 * the operator has decided since. */
static void inherit(struct store_visibility *visibility,
                    const struct store_lineage *earlier, size_t index,
                    uint64_t at_s, struct assay_bytes reason,
                    struct store_passed_order *order)
{
    const struct store_lineage_entry *entries = earlier->entries;
    const struct store_order_terms terms = store_order_terms_read(reason);
    const bool has_terms = terms.reach != STORE_ORDER_BY_CLOCK;
    bool passes = has_terms
                      ? !is_kept_or_copy(visibility, &terms,
                                         entries[entries[index].from_index].id)
                      : at_s <= entries[index].linked_s;

    for (size_t at = index; passes && at != 0;) {
        at = entries[at].from_index;
        passes = last_decision(visibility, entries[at].id) <= at_s;
    }
    if (passes && !order->is_found) {
        order->is_found = true;
        order->wording = entries[index].id;
        order->at_s = at_s;
    }
    order->is_late |= passes && has_terms;
}

/* Whether the order to hide a wording passes to another one, about which the
 * operator last decided at other_s. Orders without terms don't. */
static bool hides_along(struct store_visibility *visibility,
                        const struct assay_id *wording, uint64_t other_s)
{
    const struct assay_bytes reason =
        store_visibility_reason(visibility, wording);

    return store_visibility_has(visibility, STORE_CHOICE_HIDDEN, wording) &&
           store_visibility_decided_at(visibility, wording) > other_s &&
           store_order_terms_read(reason).reach != STORE_ORDER_BY_CLOCK;
}

/* Finds the original whose order hides a copy: one that has not kept the copy,
 * unless the operator has decided about a later copy since. */
static bool find_hidden_original(struct store_visibility *visibility,
                                 const struct assay_id *claim,
                                 struct assay_id *original_out)
{
    struct assay_id original = *claim;
    uint64_t decided_s = 0;

    for (size_t step = 0; step < ASSAY_ORIGINALS_MAX &&
                          store_visibility_hides_anything(visibility);
         step++) {
        const struct assay_id copy = original;

        if (!move_to_original(visibility, &original)) {
            break;
        }
        const struct store_order_terms terms = store_order_terms_read(
            store_visibility_reason(visibility, &original));

        decided_s = later_decision(visibility, &copy, decided_s);
        if (hides_along(visibility, &original, decided_s) &&
            !is_kept(&terms, &copy)) {
            *original_out = original;
            return true;
        }
    }
    return false;
}

/* Finds the record whose order hides a claim: itself, or an original. */
static bool find_hiding(struct store_visibility *visibility,
                        const struct assay_id *claim,
                        struct assay_id *hidden_out)
{
    *hidden_out = *claim;
    return store_visibility_has(visibility, STORE_CHOICE_HIDDEN, claim) ||
           find_hidden_original(visibility, claim, hidden_out);
}

static bool has_erasure(struct store_visibility *visibility,
                        const struct assay_id *claim,
                        struct store_erased *erased_out)
{
    return store_visibility_is_ok(
               visibility,
               store_erased_get(visibility->view, claim, erased_out)) &&
           erased_out->order == STORE_ORDER_ERASE;
}

/* The signer's clock may be ahead of the operator's. */
static uint64_t signed_at(const struct store_row *row)
{
    const uint64_t time_s = row->record.payload.time_s;

    return time_s < row->received_s ? time_s : row->received_s;
}

/* Finds the order that had erased a draft here before another node copied it,
 * unless the operator has decided about the copy since. The id becomes the
 * draft's. The copy of a published claim has a link, along which orders pass.
 */
static bool find_erased_draft(struct store_visibility *visibility,
                              struct assay_id *claim,
                              struct store_erased *erased_out)
{
    const struct assay_id asked = *claim;
    struct store_row copy;

    for (size_t step = 0;
         step < ASSAY_ORIGINALS_MAX &&
         store_visibility_is_ok(
             visibility, store_view_by_id(visibility->view, claim, &copy));
         step++) {
        const uint64_t copied_s = signed_at(&copy);

        if (!move_to_original(visibility, claim) ||
            store_is_published(visibility->view, claim)) {
            break;
        }
        if (has_erasure(visibility, claim, erased_out) &&
            erased_out->at_s < copied_s) {
            return last_decision(visibility, asked) <= erased_out->at_s;
        }
    }
    return false;
}

/* Finds the order that erases a claim, or the draft of which it is a copy. */
static bool find_erasure(struct store_visibility *visibility,
                         struct assay_id claim, struct store_erased *erased_out)
{
    return has_erasure(visibility, &claim, erased_out) ||
           find_erased_draft(visibility, &claim, erased_out);
}

static void look_at_earlier(struct store_visibility *visibility,
                            const struct assay_id *claim,
                            struct store_passed_order *order)
{
    struct store_lineage earlier;
    struct store_erased erased;

    store_visibility_is_ok(visibility,
                           store_wordings_list(visibility->view, claim,
                                               STORE_EVER_EARLIER, &earlier));
    for (size_t i = 1; i < earlier.count && !order->is_found; i++) {
        const struct assay_id *id = &earlier.entries[i].id;
        struct assay_id hidden;

        if (store_belongs(STORE_TO_HIDE, STORE_BOND_NEW_WORDINGS, false) &&
            find_hiding(visibility, id, &hidden)) {
            inherit(visibility, &earlier, i,
                    store_visibility_decided_at(visibility, &hidden),
                    store_visibility_reason(visibility, &hidden), order);
        }
        if (store_belongs(STORE_TO_ERASE, STORE_BOND_NEW_WORDINGS, false) &&
            find_erasure(visibility, *id, &erased)) {
            inherit(visibility, &earlier, i, erased.at_s, erased.reason, order);
        }
    }
    store_lineage_clear(&earlier);
}

/* The sources of a replaced draft go out, but not its link to the wording
 * before it. So it inherits what the wording that was published in its place
 * does. */
static void look_past_draft(struct store_visibility *visibility,
                            const struct assay_id *draft,
                            struct store_passed_order *order)
{
    struct store_lineage later;
    size_t at = 1;

    store_visibility_is_ok(
        visibility,
        store_wordings_list(visibility->view, draft, STORE_EVER_LATER, &later));
    while (at < later.count &&
           store_is_draft(visibility->view, &later.entries[at].id)) {
        at++;
    }
    if (at < later.count) {
        look_at_earlier(visibility, &later.entries[at].id, order);
    }
    store_lineage_clear(&later);
}

static bool is_of_this_room(struct store_visibility *visibility,
                            const struct assay_id *id)
{
    struct store_row row;
    struct assay_id team;

    return store_visibility_is_ok(
               visibility, store_view_by_id(visibility->view, id, &row)) &&
           store_visibility_find_team(visibility, &row.record, &team) &&
           store_visibility_is_room_of(visibility, &team);
}

static bool is_upheld(struct store_visibility *visibility,
                      const struct assay_id *id)
{
    struct store_row row;

    return store_visibility_is_ok(
               visibility, store_view_by_id(visibility->view, id, &row)) &&
           store_visibility_upholds(visibility, &row.record);
}

/* Of the wordings that replace the first in turn, and their originals, finds
 * one that hides it. */
static bool find_hidden_later(struct store_visibility *visibility,
                              const struct assay_joined *all,
                              struct assay_id *hidden_out)
{
    const struct assay_joined_claim *at = &all->claims[0];
    const uint64_t decided_s = last_decision(visibility, at->id);

    for (size_t step = 0; step < all->count && at->is_replaced; step++) {
        const size_t next = assay_joining_index(all, &at->replaced_by);

        if (find_hiding(visibility, &at->replaced_by, hidden_out) &&
            hides_along(visibility, hidden_out, decided_s)) {
            return true;
        }
        at = next < all->count ? &all->claims[next] : at;
    }
    return false;
}

/* Two colleagues may have reworded a claim at the same time. */
static bool has_other_successor(struct store_visibility *visibility,
                                const struct store_wordings *wordings)
{
    struct assay_id hidden;

    for (size_t i = 0; i < wordings->all.count; i++) {
        const struct assay_joined_claim *other = &wordings->all.claims[i];

        if (!other->is_replaced &&
            !assay_id_equal(&other->id, &wordings->current) &&
            !find_hiding(visibility, &other->id, &hidden) &&
            is_upheld(visibility, &other->id)) {
            return true;
        }
    }
    return false;
}

/* Hiding a desk's newer wording must not put an older one in its place. */
static void look_at_later(struct store_visibility *visibility,
                          const struct assay_id *claim,
                          struct store_passed_order *order)
{
    struct store_wordings wordings;
    struct assay_id hidden;

    if (!is_of_this_room(visibility, claim) ||
        !store_visibility_is_ok(
            visibility, store_wordings_find(visibility->view, claim,
                                            STORE_FOR_PUBLIC, &wordings))) {
        return;
    }
    if (find_hidden_later(visibility, &wordings.all, &hidden) &&
        !has_other_successor(visibility, &wordings)) {
        *order = (struct store_passed_order){
            .is_found = true,
            .wording = hidden,
            .at_s = store_visibility_decided_at(visibility, &hidden),
            .is_replaced = true};
    }
}

bool store_wording_order_exists(struct store_visibility *visibility,
                                const struct assay_id *claim)
{
    struct store_erased erased;
    struct assay_id hidden;

    return find_hiding(visibility, claim, &hidden) ||
           find_erasure(visibility, *claim, &erased);
}

struct store_passed_order
store_wording_order_find_on_original(struct store_visibility *visibility,
                                     const struct assay_id *copy)
{
    struct store_passed_order order = {.wording = *copy};
    struct store_erased erased;

    if (find_hidden_original(visibility, copy, &order.wording)) {
        order.is_found = true;
        order.is_on_original = true;
        order.at_s = store_visibility_decided_at(visibility, &order.wording);
    } else if (find_erased_draft(visibility, &order.wording, &erased)) {
        order.is_found = true;
        order.at_s = erased.at_s;
    }
    return order;
}

struct store_passed_order
store_wording_order_find(struct store_visibility *visibility,
                         const struct assay_id *claim)
{
    struct store_passed_order order = {.is_found = false};
    struct assay_id original;

    look_at_earlier(visibility, claim, &order);
    if (!order.is_found) {
        look_at_later(visibility, claim, &order);
    }
    if (!order.is_found && store_is_draft(visibility->view, claim)) {
        look_past_draft(visibility, claim, &order);
    }
    order.is_on_original =
        order.is_found && find_hidden_original(visibility, claim, &original);
    return order;
}

bool store_wording_order_is_on_last_draft(struct store_visibility *visibility,
                                          const struct assay_record *claim)
{
    struct store_lineage later;
    struct assay_id hidden;

    if (store_visibility_is_published(visibility, claim) ||
        !find_hiding(visibility, &claim->id, &hidden) ||
        !hides_along(visibility, &hidden, 0)) {
        return false;
    }
    /* This scope leaves out links that are drafts. */
    const bool is_last =
        store_visibility_is_ok(visibility,
                               store_wordings_list(visibility->view, &claim->id,
                                                   STORE_EVER_LATER, &later)) &&
        later.count == 1;

    store_lineage_clear(&later);
    return is_last;
}
