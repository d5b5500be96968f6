/* SPDX-License-Identifier: Apache-2.0 */
#include "hosted.h"

#include "slips.h"
#include "trust.h"

static struct store_slip slip_of(enum store_slip_sort sort, const uint8_t *team)
{
    struct store_slip slip = {.sort = sort, .until_s = UINT64_MAX};

    memcpy(slip.name.hash, team, ASSAY_ID_SIZE);
    slip.team = slip.name;
    return slip;
}

static bool has(struct store_view *view, struct store_slip slip)
{
    return store_slip_find(view, 0, &slip) == ASSAY_OK;
}

static bool is_configured(struct store_ledger *ledger,
                          const struct assay_key *teams, size_t count)
{
    struct store_slip slip = {.sort = STORE_SLIP_CONFIGURED};
    struct store_view *view = NULL;
    size_t found = 0;
    bool is_same = store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK;

    while (is_same && store_slip_next(view, 0, &slip) == ASSAY_OK) {
        const size_t before = found;

        for (size_t i = 0; i < count; i++) {
            found += memcmp(teams[i].bytes, slip.team.hash, ASSAY_ID_SIZE) == 0;
        }
        is_same = found > before;
    }
    store_view_end(view);
    return is_same && found == count;
}

enum assay_err store_hosted_add(struct store_batch *batch,
                                const struct assay_id *team)
{
    const struct store_slip slip = slip_of(STORE_SLIP_HOSTED, team->hash);
    enum assay_err err = store_trust_add(batch, team);

    return err == ASSAY_OK || err == ASSAY_E_EXISTS
               ? store_slip_put(batch, &slip)
               : err;
}

enum assay_err store_hosted_configure(struct store_ledger *ledger,
                                      const struct assay_key *teams,
                                      size_t count, uint64_t now_s)
{
    struct store_slip slip = {.sort = STORE_SLIP_CONFIGURED};
    struct store_batch *batch = NULL;

    if (is_configured(ledger, teams, count)) {
        return ASSAY_OK;
    }
    enum assay_err err = store_batch_begin(ledger, now_s, &batch);
    if (err != ASSAY_OK) {
        return err;
    }
    while (err == ASSAY_OK) {
        err = store_slip_next(store_batch_view(batch), 0, &slip);
        err = err == ASSAY_OK ? store_slip_remove(batch, &slip) : err;
    }
    err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        slip = slip_of(STORE_SLIP_CONFIGURED, teams[i].bytes);
        err = store_slip_put(batch, &slip);
    }
    if (err != ASSAY_OK) {
        store_batch_abort(batch);
        return err;
    }
    return store_batch_commit(batch);
}

enum assay_err store_hosted_next(struct store_view *view, struct assay_id *team)
{
    struct store_slip slips[] = {slip_of(STORE_SLIP_HOSTED, team->hash),
                                 slip_of(STORE_SLIP_CONFIGURED, team->hash)};
    bool is_found = false;

    for (size_t i = 0; i < sizeof(slips) / sizeof(slips[0]); i++) {
        enum assay_err err = store_slip_next(view, 0, &slips[i]);

        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
        if (err == ASSAY_OK &&
            (!is_found ||
             memcmp(slips[i].name.hash, team->hash, ASSAY_ID_SIZE) < 0)) {
            *team = slips[i].name;
            is_found = true;
        }
    }
    return is_found ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

bool store_hosted_has(struct store_view *view, const struct assay_id *team)
{
    return has(view, slip_of(STORE_SLIP_HOSTED, team->hash)) ||
           has(view, slip_of(STORE_SLIP_CONFIGURED, team->hash));
}
