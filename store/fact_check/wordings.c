/* SPDX-License-Identifier: Apache-2.0 */
#include "wordings.h"

#include "../chain/links.h"
#include "../log.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/minor_edit.h"

struct asking {
    struct store_view *view;
    struct assay_validity *validity;
    struct assay_id team;
    enum store_reader reader;
};

static enum assay_err find_team(struct store_view *view,
                                const struct assay_id *id,
                                struct assay_id *team_out)
{
    struct store_row row;
    struct store_log log;
    enum assay_err err = store_view_by_id(view, id, &row);

    if (err == ASSAY_OK) {
        err = store_log_find(view, assay_record_log(&row.record), &log);
    }
    if (err == ASSAY_OK) {
        *team_out = log.team;
    }
    return err;
}

static bool is_public(const struct asking *asking,
                      const struct assay_record *record)
{
    bool waits = true;

    return assay_holding_waits(store_view_logs(asking->view), asking->validity,
                               record, &waits) == ASSAY_OK &&
           !waits;
}

static bool rewords(void *context, const struct assay_record *link,
                    const struct assay_authority *by)
{
    const struct asking *asking = context;
    const struct assay_id *old = assay_record_about(link, ASSAY_REL_REPLACES);
    struct assay_id team;

    return old != NULL && assay_id_equal(&by->team, &asking->team) &&
           find_team(asking->view, old, &team) == ASSAY_OK &&
           assay_id_equal(&team, &asking->team) &&
           (asking->reader == STORE_FOR_DESK || is_public(asking, link));
}

/* Where replacements lead into a circle, a claim stays as it is. */
static struct assay_id current_of(const struct assay_joined *all)
{
    size_t at = 0;

    for (size_t step = 0; step < all->count && at < all->count; step++) {
        if (!all->claims[at].is_replaced) {
            return all->claims[at].id;
        }
        at = assay_joining_index(all, &all->claims[at].replaced_by);
    }
    return all->claims[0].id;
}

enum assay_err store_wordings_find(struct store_view *view,
                                   const struct assay_id *claim,
                                   enum store_reader reader,
                                   struct store_wordings *wordings_out)
{
    struct asking asking = {.view = view, .reader = reader};
    enum assay_err err = find_team(view, claim, &asking.team);

    if (err == ASSAY_OK) {
        err = store_view_validity(view, &asking.validity);
    }
    const struct assay_asker asker = {.view = store_view_logs(view),
                                      .validity = asking.validity,
                                      .accepts = rewords,
                                      .context = &asking,
                                      .next_link = store_links_next_record};
    if (err == ASSAY_OK) {
        err = assay_joining_find(&asker, claim, &wordings_out->all);
    }
    if (err == ASSAY_OK) {
        wordings_out->current = current_of(&wordings_out->all);
    }
    return err;
}

enum assay_err store_wordings_public(struct store_view *view,
                                     const struct assay_id *claim,
                                     struct assay_id *public_out)
{
    struct asking asking = {.view = view};
    struct store_wordings wordings;
    struct store_row row;
    enum assay_err err =
        store_wordings_find(view, claim, STORE_FOR_DESK, &wordings);

    if (err == ASSAY_OK) {
        err = store_view_validity(view, &asking.validity);
    }
    for (size_t i = 0; err == ASSAY_OK && i < wordings.all.count; i++) {
        err = store_view_by_id(view, &wordings.all.claims[i].id, &row);
        if (err == ASSAY_OK && is_public(&asking, &row.record)) {
            err = store_wordings_find(view, &row.record.id, STORE_FOR_PUBLIC,
                                      &wordings);
            *public_out = wordings.current;
            return err;
        }
    }
    return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
}

bool store_wordings_rates_later(struct store_view *view,
                                const struct assay_record *verdict,
                                const struct assay_id *claim)
{
    struct store_wordings wordings;
    const struct assay_joined *all = &wordings.all;

    if (claim == NULL || assay_record_is_on(verdict, claim) ||
        store_wordings_find(view, claim, STORE_FOR_PUBLIC, &wordings) !=
            ASSAY_OK ||
        assay_id_equal(&wordings.current, claim)) {
        return false;
    }
    /* There is no circle on the way to another current wording. */
    for (size_t at = 0; all->claims[at].is_replaced;
         at = assay_joining_index(all, &all->claims[at].replaced_by)) {
        if (assay_record_is_on(verdict, &all->claims[at].replaced_by)) {
            return true;
        }
    }
    return false;
}

/* A blacked-out copy stands for its original. */
static const struct store_chain *original_of(const struct store_chain *whole,
                                             const struct store_chain *claim)
{
    for (size_t i = 0;
         claim->item.publication.is_copy && i <= whole->joined_count; i++) {
        const struct store_chain *other = store_chain_at(whole, i);

        if (assay_id_equal(&other->item.id, &claim->item.publication.origin)) {
            return other;
        }
    }
    return claim;
}

/* The wording of which a claim is a minor edit; or NULL. */
static const struct store_chain *mended_by(const struct store_chain *whole,
                                           const struct store_chain *claim)
{
    const struct assay_record *record =
        &original_of(whole, claim)->item.row->record;

    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *old = store_chain_at(whole, i);

        if (old->current == claim->current &&
            assay_minor_is_wording_of(record, &old->item.row->record)) {
            return old;
        }
    }
    return NULL;
}

const struct store_chain *
store_wordings_unmended(const struct store_chain *whole,
                        const struct store_chain *claim)
{
    const struct store_chain *earlier;

    while ((earlier = mended_by(whole, claim)) != NULL) {
        claim = earlier;
    }
    return claim;
}

bool store_wordings_have_changed(const struct store_chain *whole)
{
    return !assay_id_equal(
        &store_wordings_first(whole, whole)->item.publication.origin,
        &store_wordings_unmended(whole, whole->current)
             ->item.publication.origin);
}

static bool is_replaced(const struct store_chain *whole,
                        const struct assay_id *claim)
{
    for (size_t i = 0; i < whole->joined_count; i++) {
        if (assay_id_equal(&whole->joined[i].item.id, claim)) {
            return whole->joined[i].is_replaced;
        }
    }
    return false;
}

bool store_wordings_is_dropped_later(const struct store_chain *whole)
{
    for (size_t i = 0; whole->item.is_retracted && i < whole->link_count; i++) {
        const struct store_chain_link *link = &whole->links[i];

        if (link->relation == ASSAY_REL_REPLACES && link->is_outward &&
            store_item_is_withdrawn(&link->other) &&
            link->other.publication.was_public &&
            !is_replaced(whole, &link->other.id)) {
            return true;
        }
    }
    return false;
}

bool store_wordings_is_left_behind(const struct store_chain *whole)
{
    return whole->state == STORE_STATE_REWORDED && whole->summary.is_own &&
           whole->has_verdict_elsewhere;
}

/* After a move or a restore, records have arrived in another order. */
static bool is_older(const struct store_row *a, const struct store_row *b)
{
    if (a->record.payload.time_s != b->record.payload.time_s) {
        return a->record.payload.time_s < b->record.payload.time_s;
    }
    return a->lsn < b->lsn;
}

static bool is_same_team(const struct store_chain *a,
                         const struct store_chain *b)
{
    const struct assay_authority *first = a->item.validity.authority;
    const struct assay_authority *second = b->item.validity.authority;

    return first == NULL || second == NULL ||
           assay_id_equal(&first->team, &second->team);
}

const struct store_chain *store_wordings_first(const struct store_chain *whole,
                                               const struct store_chain *claim)
{
    const struct store_chain *current = claim->current;
    const struct store_chain *first = current;

    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *other = store_chain_at(whole, i);

        if (other->is_replaced && !other->item.is_waiting &&
            !other->is_set_aside && other->current == current &&
            other->shown == claim->shown && is_same_team(other, claim->shown) &&
            (first == current || is_older(other->item.row, first->item.row))) {
            first = other;
        }
    }
    return first;
}

bool store_wordings_have(const struct store_chain *whole,
                         const struct store_chain *claim)
{
    return claim->current == whole->current;
}
