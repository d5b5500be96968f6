/* SPDX-License-Identifier: Apache-2.0 */
#include "basis.h"

#include "../kinds/verdict.h"
#include "publication.h"
#include "retraction.h"
#include "review.h"

/* The way from a verdict to its origin. */
struct descent {
    const struct assay_log_view *view;
    struct assay_validity *validity;
    enum assay_rating rating;    /* Of the first verdict. */
    struct assay_record verdict; /* The one that was reached, */
    struct assay_id team;        /* and its team. */
};

static enum assay_err find_state(const struct descent *descent,
                                 const struct assay_validity_result *result,
                                 enum assay_basis_state *state_out)
{
    struct assay_record retraction;
    bool is_superseded = false;
    enum assay_err err = ASSAY_OK;

    *state_out = ASSAY_BASIS_WITHDRAWN;
    if (result->state == ASSAY_STANDS) {
        err = assay_retraction_find(descent->view, descent->validity,
                                    &descent->verdict, result->authority,
                                    &retraction);
    }
    if (err == ASSAY_E_NOT_FOUND) {
        err = assay_review_is_superseded(descent->view, descent->validity,
                                         &descent->verdict, result->authority,
                                         NULL, &is_superseded);
        *state_out = is_superseded ? ASSAY_BASIS_SUPERSEDED : ASSAY_BASIS_HOLDS;
    }
    return err;
}

/* RECORDS 9.7: "A basis that was signed again with the same rating is judged by
 * its newest version." */
static enum assay_err move_to_newest(struct descent *descent,
                                     struct assay_validity_result *result_out)
{
    struct assay_record *verdict = &descent->verdict;
    enum assay_err err =
        assay_publication_follow(descent->view, descent->validity, verdict);

    if (err == ASSAY_OK) {
        err = assay_validity_of(descent->validity, verdict, result_out);
    }
    if (err != ASSAY_OK || result_out->authority == NULL) {
        return err;
    }
    const enum assay_rating rating = assay_review_rating_of(verdict);

    err = assay_review_follow_rating(
        descent->view, descent->validity, result_out->authority,
        rating != 0 ? rating : descent->rating, verdict);
    return err == ASSAY_OK
               ? assay_validity_of(descent->validity, verdict, result_out)
               : err;
}

/* Moves on to the basis of the verdict that was reached. */
static enum assay_err step(struct descent *descent, struct assay_basis *basis)
{
    const struct assay_id *named =
        assay_record_about(&descent->verdict, ASSAY_REL_RESTS_ON);
    struct assay_validity_result result = {.authority = NULL};

    *basis = (struct assay_basis){.state = ASSAY_BASIS_NONE};
    if (named == NULL) {
        return ASSAY_OK;
    }
    const struct assay_id id = *named;
    enum assay_err err =
        descent->view->load(descent->view->context, &id, &descent->verdict);
    if (err == ASSAY_OK) {
        err = move_to_newest(descent, &result);
    }
    if (err != ASSAY_OK || result.authority == NULL) {
        *basis = (struct assay_basis){.state = ASSAY_BASIS_UNKNOWN,
                                      .is_repeat = true,
                                      .id = id,
                                      .origin = id};
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    if (descent->verdict.payload.kind != ASSAY_KIND_VERDICT ||
        assay_id_equal(&result.authority->team, &descent->team)) {
        return ASSAY_OK;
    }
    const enum assay_rating rating = assay_review_rating_of(&descent->verdict);
    descent->team = result.authority->team;
    basis->id = id;
    basis->newest = descent->verdict.id;
    basis->team = descent->team;
    basis->origin = descent->team;
    basis->is_repeat = rating == 0 || rating == descent->rating;
    err = find_state(descent, &result, &basis->state);
    basis->is_stale = basis->is_repeat && basis->state != ASSAY_BASIS_HOLDS;
    return err;
}

static enum assay_err descend(struct descent *descent,
                              struct assay_basis *first)
{
    enum assay_err err = step(descent, first);
    struct assay_basis last = *first;

    for (int i = 1; err == ASSAY_OK && i < ASSAY_BASIS_STEPS_MAX &&
                    last.is_repeat && last.state == ASSAY_BASIS_HOLDS;
         i++) {
        err = step(descent, &last);
        if (last.is_repeat) {
            first->origin = last.origin;
            first->is_stale = last.is_stale;
        }
    }
    return err;
}

enum assay_err assay_basis_find(const struct assay_log_view *view,
                                struct assay_validity *validity,
                                const struct assay_record *record,
                                const struct assay_authority *of,
                                struct assay_basis *basis_out)
{
    struct assay_basis basis = {.state = ASSAY_BASIS_NONE};
    enum assay_err err = ASSAY_OK;

    if (record->payload.kind == ASSAY_KIND_VERDICT &&
        assay_record_about(record, ASSAY_REL_RESTS_ON) != NULL) {
        struct descent descent = {
            view, validity, assay_review_rating_of(record), *record, of->team};

        err = descend(&descent, &basis);
    }
    if (err == ASSAY_OK) {
        *basis_out = basis;
    }
    return err;
}

bool assay_basis_has_changed(const struct assay_basis *basis)
{
    return basis->is_stale || basis->state == ASSAY_BASIS_SUPERSEDED ||
           basis->state == ASSAY_BASIS_WITHDRAWN;
}

const char *assay_basis_name(enum assay_basis_state state)
{
    switch (state) {
    case ASSAY_BASIS_NONE:
        break;
    case ASSAY_BASIS_UNKNOWN:
        return "unknown";
    case ASSAY_BASIS_HOLDS:
        return "holds";
    case ASSAY_BASIS_SUPERSEDED:
        return "superseded";
    case ASSAY_BASIS_WITHDRAWN:
        return "withdrawn";
    }
    return NULL;
}
