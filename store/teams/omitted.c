/* SPDX-License-Identifier: Apache-2.0 */
#include "omitted.h"

#include "../internal.h"
#include "counted.h"
#include "trust.h"

/* What the room at the root shows of a team about which nothing was chosen. */
static enum assay_err find_default(struct store_view *view,
                                   const struct assay_id *team,
                                   uint8_t *shows_out)
{
    struct store_teams own = {NULL, 0};
    struct store_teams counted = {NULL, 0};
    enum assay_err err = store_own_teams(view->ledger, view, &own);

    if (err == ASSAY_OK) {
        err = store_counted_at_home(view, &own, &counted);
    }
    const bool is_shown =
        store_teams_have(&counted, team) || store_trust_has(view, team);

    *shows_out = is_shown ? STORE_LIMIT_NONE : 0;
    store_teams_clear(&counted);
    store_teams_clear(&own);
    return err;
}

uint8_t store_omitted_of_choice(const struct store_choice *choice)
{
    return choice->value.len == 0 ? 0
                                  : choice->value.data[0] & STORE_LIMIT_NONE;
}

enum assay_err store_omitted_apply(struct store_view *view,
                                   const struct assay_id *desk,
                                   const struct assay_id *team, unsigned *shows)
{
    struct store_decision heard = {.sort = STORE_DECISION_HIDDEN, .id = *team};
    struct store_choice ours = {.since_s = 0};
    enum assay_err err = store_heard_get(view, desk, &heard);

    if (err != ASSAY_OK || !heard.is_on || !store_decision_is_limit(&heard)) {
        return assay_allow_not_found(err);
    }
    err = store_choice_get(view, STORE_CHOICE_TEAM, team, &ours);
    if (ours.since_s <= heard.at_s) {
        const unsigned left = *shows & heard.value.data[1] & STORE_LIMIT_NONE;

        *shows = left == 0 ? 0 : left | (*shows & STORE_SHOWS_OURS);
    }
    return assay_allow_not_found(err);
}

enum assay_err store_omitted_take(struct store_batch *batch,
                                  const struct store_choice *theirs)
{
    struct store_view *view = store_batch_view(batch);
    struct store_choice ours;
    uint8_t shows = 0;
    const struct store_decision decision = {.id = theirs->id,
                                            .at_s = theirs->since_s,
                                            .is_on = true,
                                            .value = {&shows, 1}};

    if (store_omitted_of_choice(theirs) == STORE_LIMIT_NONE) {
        return ASSAY_OK;
    }
    enum assay_err err =
        store_choice_get(view, STORE_CHOICE_TEAM, &theirs->id, &ours);

    if (err == ASSAY_OK) {
        shows = store_omitted_of_choice(&ours);
    } else if (err == ASSAY_E_NOT_FOUND) {
        err = find_default(view, &theirs->id, &shows);
    }
    shows &= store_omitted_of_choice(theirs);
    return err == ASSAY_OK
               ? store_choice_take(batch, STORE_CHOICE_TEAM, &decision)
               : err;
}
