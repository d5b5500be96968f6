/* SPDX-License-Identifier: Apache-2.0 */
#include "replacements.h"

#include "retraction.h"
#include "versions.h"

struct choice {
    const struct assay_asker *asker;
    const struct assay_replacement *links;
    size_t count;
    struct assay_joined *joined;
    bool has_set_aside;
    bool wants_copy; /* The end in question gives way only to a blacked-out
                        copy. */
    bool is_judged[ASSAY_JOINED_ALL_MAX];
    bool is_end[ASSAY_JOINED_ALL_MAX]; /* It replaces, and is not replaced. */
};

static struct assay_joined_claim *find(const struct choice *choice,
                                       const struct assay_id *id)
{
    const size_t index = assay_joining_index(choice->joined, id);

    return index < choice->joined->count ? &choice->joined->claims[index]
                                         : NULL;
}

static bool is_set_aside(const struct choice *choice, const struct assay_id *id)
{
    const struct assay_joined_claim *claim =
        choice->has_set_aside ? find(choice, id) : NULL;

    return claim != NULL && claim->is_set_aside;
}

static bool is_copy(const struct choice *choice, const struct assay_id *id)
{
    const struct assay_log_view *view = choice->asker->view;
    struct assay_record claim;

    return view->load(view->context, id, &claim) == ASSAY_OK &&
           assay_record_about(&claim, ASSAY_REL_EDITED_FROM) != NULL;
}

/* RECORDS 9.6: "If several claims qualify as the replacement, one that is not
 * withdrawn (section 9.10) is chosen first, then a blacked-out copy, and then
 * the one with the smallest id." */
static bool goes_first(const struct choice *choice,
                       const struct assay_replacement *a,
                       const struct assay_replacement *b)
{
    if (a->is_retracted != b->is_retracted) {
        return b->is_retracted;
    }
    const bool has_copy = is_copy(choice, &a->by);

    return has_copy != is_copy(choice, &b->by)
               ? has_copy
               : assay_id_compare(&a->by, &b->by) < 0;
}

static void follow_links(const struct choice *choice)
{
    const struct assay_replacement *best[ASSAY_JOINED_ALL_MAX] = {NULL};

    for (size_t i = 0; i < choice->count; i++) {
        const struct assay_replacement *link = &choice->links[i];
        const struct assay_replacement *other = best[link->old];

        if (!is_set_aside(choice, &link->by) &&
            (other == NULL || goes_first(choice, link, other))) {
            best[link->old] = link;
        }
    }
    for (size_t i = 0; i < choice->joined->count; i++) {
        struct assay_joined_claim *claim = &choice->joined->claims[i];

        if (!claim->is_set_aside) {
            claim->is_replaced = best[i] != NULL;
            claim->replaced_by =
                best[i] != NULL ? best[i]->by : (struct assay_id){{0}};
        }
    }
}

/* Of the team's wordings that a claim replaces, that with the smallest id; or
 * NULL. */
static const struct assay_id *earlier_of(const struct choice *choice,
                                         const struct assay_id *claim)
{
    const struct assay_id *found = NULL;

    for (size_t i = 0; i < choice->count; i++) {
        const struct assay_replacement *link = &choice->links[i];
        const struct assay_id *old = &choice->joined->claims[link->old].id;

        if (link->is_wording && assay_id_equal(&link->by, claim) &&
            (found == NULL || assay_id_compare(old, found) < 0)) {
            found = old;
        }
    }
    return found;
}

/* ASSAY_E_NOT_FOUND if a wording was withdrawn: it may have had a name. Without
 * allows_blackout, also if it was blacked out. */
static enum assay_err is_kept(const struct assay_asker *asker,
                              const struct assay_id *id, bool allows_blackout)
{
    struct assay_validity_result result = {.authority = NULL};
    struct assay_record retraction;
    struct assay_record claim;
    enum assay_err err = asker->view->load(asker->view->context, id, &claim);

    if (err == ASSAY_OK) {
        err = assay_validity_of(asker->validity, &claim, &result);
    }
    if (err != ASSAY_OK || result.state != ASSAY_STANDS) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    err = assay_retraction_find(asker->view, asker->validity, &claim,
                                result.authority, &retraction);
    if (err == ASSAY_OK &&
        !(allows_blackout && assay_retraction_blacks_out(&retraction))) {
        return ASSAY_E_NOT_FOUND;
    }
    return assay_allow_not_found(err);
}

/* ASSAY_E_NOT_FOUND if the claim stays. */
static enum assay_err set_aside(struct choice *choice,
                                struct assay_joined_claim *claim)
{
    const struct assay_asker *asker = choice->asker;
    const struct assay_id *earlier = earlier_of(choice, &claim->id);
    enum assay_err err =
        earlier == NULL
            ? ASSAY_E_NOT_FOUND
            : assay_versions_has_lost(asker->view, asker->validity, &claim->id);

    if (err == ASSAY_OK) {
        err = is_kept(asker, earlier, true);
    }
    if (err == ASSAY_OK) {
        claim->is_set_aside = true;
        claim->is_replaced = true;
        claim->replaced_by = *earlier;
        choice->has_set_aside = true;
    }
    return err;
}

/* Sets aside one more of the wordings that nothing replaces. ASSAY_E_NOT_FOUND
 * if all of them stay. */
static enum assay_err set_aside_next(struct choice *choice)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;

    for (size_t i = 0; err == ASSAY_E_NOT_FOUND && i < choice->joined->count;
         i++) {
        if (!choice->joined->claims[i].is_replaced && !choice->is_judged[i]) {
            choice->is_judged[i] = true;
            err = set_aside(choice, &choice->joined->claims[i]);
        }
    }
    return err;
}

static bool leads_to(const struct choice *choice,
                     const struct assay_joined_claim *from,
                     const struct assay_joined_claim *to)
{
    for (size_t step = 0;
         from != NULL && from != to && step < choice->joined->count; step++) {
        from = from->is_replaced ? find(choice, &from->replaced_by) : NULL;
    }
    return from == to;
}

/* Goes back to the nearest wording that the team has rated, and finds its
 * rivals. ASSAY_E_NOT_FOUND if there is none. */
static enum assay_err find_rated(const struct choice *choice,
                                 const struct assay_id **claim,
                                 struct assay_rivals *rivals_out)
{
    for (size_t step = 0; *claim != NULL && step < choice->joined->count;
         step++) {
        const enum assay_err err = assay_versions_rivals(
            choice->asker->view, choice->asker->validity, *claim, rivals_out);

        if (err != ASSAY_OK || rivals_out->is_rated) {
            return err;
        }
        *claim = earlier_of(choice, *claim);
    }
    return ASSAY_E_NOT_FOUND;
}

static bool may_lead(const struct choice *choice,
                     const struct assay_joined_claim *other,
                     const struct assay_joined_claim *claim)
{
    return other != NULL && earlier_of(choice, &other->id) != NULL &&
           !leads_to(choice, other, claim) &&
           (!choice->wants_copy || is_copy(choice, &other->id));
}

/* Of two that both have a last version, the smaller id leads. */
static const struct assay_joined_claim *
choose_rival(const struct choice *choice, const struct assay_rivals *rivals,
             const struct assay_joined_claim *claim)
{
    const struct assay_joined_claim *best = NULL;

    for (size_t i = 0; i < rivals->count; i++) {
        const struct assay_joined_claim *other =
            find(choice, &rivals->claims[i]);

        if (may_lead(choice, other, claim) &&
            (!rivals->has_last ||
             !choice->is_end[other - choice->joined->claims] ||
             assay_id_compare(&other->id, &claim->id) < 0) &&
            (best == NULL || assay_id_compare(&other->id, &best->id) < 0)) {
            best = other;
        }
    }
    return best;
}

/* Of the other wordings that replace a rated one, that with the smallest id. A
 * new statement doesn't give way to one that only adds a place or topic. */
static const struct assay_joined_claim *
choose_sibling(const struct choice *choice,
               const struct assay_joined_claim *rated,
               const struct assay_joined_claim *claim)
{
    const struct assay_log_view *view = choice->asker->view;
    const bool is_new = !assay_versions_say_same(view, &rated->id, &claim->id);
    const struct assay_joined_claim *best = NULL;

    for (size_t i = 0; i < choice->count; i++) {
        const struct assay_replacement *link = &choice->links[i];
        const struct assay_joined_claim *other = find(choice, &link->by);

        if (link->is_wording && !link->is_retracted &&
            &choice->joined->claims[link->old] == rated &&
            may_lead(choice, other, claim) &&
            (best == NULL || assay_id_compare(&other->id, &best->id) < 0) &&
            !(is_new &&
              assay_versions_say_same(view, &rated->id, &other->id))) {
            best = other;
        }
    }
    return best;
}

/* Leads a wording on to one where its check has gone on as well. */
static enum assay_err give_way(struct choice *choice,
                               struct assay_joined_claim *claim)
{
    const struct assay_id *id = &claim->id;
    struct assay_rivals rivals;
    enum assay_err err = find_rated(choice, &id, &rivals);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    /* What has missed a removal is late, and waits for an editor. */
    if (id != &claim->id) {
        err = is_kept(choice->asker, id, false);
    }
    /* Two colleagues may have blacked out the same words. */
    choice->wants_copy =
        err == ASSAY_E_NOT_FOUND && is_copy(choice, &claim->id);
    if (choice->wants_copy) {
        err = is_kept(choice->asker, id, true);
    }
    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    const struct assay_joined_claim *rated = find(choice, id);

    /* While the old words have their rating, two new statements both stay. */
    const bool takes_sibling =
        rated != claim &&
        (!rivals.has_last ||
         assay_versions_say_same(choice->asker->view, id, &claim->id));

    rivals.has_last &= rated == claim;
    const struct assay_joined_claim *best =
        choose_rival(choice, &rivals, claim);

    if (best == NULL && takes_sibling) {
        best = choose_sibling(choice, rated, claim);
    }
    if (best != NULL) {
        claim->is_set_aside = rated != claim;
        claim->is_replaced = true;
        claim->replaced_by = best->id;
    }
    return ASSAY_OK;
}

/* Whether two wordings replace the same one. */
static bool has_fork(const struct choice *choice)
{
    for (size_t i = 0; i < choice->count; i++) {
        const struct assay_replacement *link = &choice->links[i];

        if (link->is_wording &&
            !assay_id_equal(&link->by,
                            &choice->joined->claims[link->old].replaced_by)) {
            return true;
        }
    }
    return false;
}

/* The end with the smallest id above an id, or with NULL of all; or NULL. */
static struct assay_joined_claim *
next_end(const struct choice *choice, const struct assay_joined_claim *after)
{
    struct assay_joined_claim *next = NULL;

    for (size_t i = 0; i < choice->joined->count; i++) {
        struct assay_joined_claim *claim = &choice->joined->claims[i];

        if (choice->is_end[i] &&
            (after == NULL || assay_id_compare(&claim->id, &after->id) > 0) &&
            (next == NULL || assay_id_compare(&claim->id, &next->id) < 0)) {
            next = claim;
        }
    }
    return next;
}

/* The order is that of the ids, so it is the same from every wording. */
static enum assay_err join_rivals(struct choice *choice)
{
    struct assay_joined_claim *claims = choice->joined->claims;
    struct assay_joined_claim *end = NULL;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < choice->joined->count; i++) {
        choice->is_end[i] =
            !claims[i].is_replaced && earlier_of(choice, &claims[i].id) != NULL;
    }
    while (err == ASSAY_OK && (end = next_end(choice, end)) != NULL) {
        err = give_way(choice, end);
    }
    return err;
}

enum assay_err assay_replacements_choose(const struct assay_asker *asker,
                                         const struct assay_replacement *links,
                                         size_t count,
                                         struct assay_joined *joined)
{
    struct choice choice = {
        .asker = asker, .links = links, .count = count, .joined = joined};
    enum assay_err err = count > 0 ? ASSAY_OK : ASSAY_E_NOT_FOUND;

    while (err == ASSAY_OK) {
        follow_links(&choice);
        err = set_aside_next(&choice);
    }
    if (err == ASSAY_E_NOT_FOUND && has_fork(&choice)) {
        err = join_rivals(&choice);
    }
    return assay_allow_not_found(err);
}
