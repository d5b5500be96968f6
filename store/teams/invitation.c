/* SPDX-License-Identifier: Apache-2.0 */
#include "invitation.h"

#include "counted.h"
#include "trust.h"

enum assay_err store_invitation_host(struct store_ledger *ledger,
                                     struct store_batch *batch,
                                     struct store_hosting hosting)
{
    struct store_view *view = store_batch_view(batch);
    struct store_teams own = {NULL, 0};
    struct store_hosting before;
    enum assay_err err = store_hosting_find(view, &hosting.team, &before);

    if (err == ASSAY_OK) {
        hosting.is_guest = before.is_guest;
    } else if (err == ASSAY_E_NOT_FOUND) {
        err = store_own_teams(ledger, view, &own);
        hosting.is_guest = !store_teams_have(&own, &hosting.team) &&
                           store_counted_has_home(view, &own);
    }
    store_teams_clear(&own);
    return err == ASSAY_OK ? store_hosting_put(batch, &hosting) : err;
}

/* The root counts only what all its desks count, so a new desk there would end
 * their partnerships for readers. */
static bool has_partners_at_home(struct store_ledger *ledger,
                                 struct store_view *view)
{
    struct store_teams own = {NULL, 0};
    struct store_teams counted = {NULL, 0};
    size_t homes = 0;

    if (store_own_teams(ledger, view, &own) == ASSAY_OK &&
        store_counted_at_home(view, &own, &counted) == ASSAY_OK) {
        for (size_t i = 0; i < own.count; i++) {
            homes += !store_hosted_is_guest(view, &own.ids[i]);
        }
    }
    const bool has = counted.count > homes;

    store_teams_clear(&own);
    store_teams_clear(&counted);
    return has;
}

enum assay_err store_invitation_redeem(struct store_ledger *ledger,
                                       struct store_batch *batch,
                                       const struct store_access *code,
                                       const struct assay_id *team)
{
    const struct store_hosting hosting = {.team = *team};
    const bool is_trusted = code->text.len == 0;
    enum assay_err err = store_access_remove(batch, code);

    if (err == ASSAY_OK && is_trusted &&
        !has_partners_at_home(ledger, store_batch_view(batch))) {
        return store_hosted_add(batch, team);
    }
    if (err == ASSAY_OK) {
        err = store_invitation_host(ledger, batch, hosting);
    }
    return err == ASSAY_OK && is_trusted ? store_trust_add(batch, team) : err;
}
