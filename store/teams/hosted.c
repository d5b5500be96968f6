/* SPDX-License-Identifier: Apache-2.0 */
#include "hosted.h"

#include "../write/batch_end.h"
#include "access_entries.h"
#include "trust.h"

static struct store_access access_of(enum store_access_kind sort,
                                     const uint8_t *team)
{
    struct store_access access = {.sort = sort, .until_s = UINT64_MAX};

    memcpy(access.name.hash, team, ASSAY_ID_SIZE);
    access.team = access.name;
    return access;
}

static bool has(struct store_view *view, struct store_access access)
{
    return store_access_find(view, 0, &access) == ASSAY_OK;
}

static bool is_configured(struct store_ledger *ledger,
                          const struct assay_key *teams, size_t count)
{
    struct store_access access = {.sort = STORE_ACCESS_CONFIGURED};
    struct store_view *view = NULL;
    size_t found = 0;
    bool is_same = store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK;

    while (is_same && store_access_next(view, 0, &access) == ASSAY_OK) {
        const size_t before = found;

        for (size_t i = 0; i < count; i++) {
            found +=
                memcmp(teams[i].bytes, access.team.hash, ASSAY_ID_SIZE) == 0;
        }
        is_same = found > before;
    }
    store_view_end(view);
    return is_same && found == count;
}

enum assay_err store_hosted_add(struct store_batch *batch,
                                const struct assay_id *team)
{
    const struct store_access access =
        access_of(STORE_ACCESS_HOSTED, team->hash);
    enum assay_err err = store_trust_add(batch, team);

    return err == ASSAY_OK || err == ASSAY_E_EXISTS
               ? store_access_put(batch, &access)
               : err;
}

enum assay_err store_hosted_configure(struct store_ledger *ledger,
                                      const struct assay_key *teams,
                                      size_t count, uint64_t now_s)
{
    struct store_access access = {.sort = STORE_ACCESS_CONFIGURED};
    struct store_batch *batch = NULL;

    if (is_configured(ledger, teams, count)) {
        return ASSAY_OK;
    }
    enum assay_err err = store_batch_begin(ledger, now_s, &batch);
    if (err != ASSAY_OK) {
        return err;
    }
    while (err == ASSAY_OK) {
        err = store_access_next(store_batch_view(batch), 0, &access);
        err = err == ASSAY_OK ? store_access_remove(batch, &access) : err;
    }
    err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        access = access_of(STORE_ACCESS_CONFIGURED, teams[i].bytes);
        err = store_access_put(batch, &access);
    }
    return store_batch_end(batch, err);
}

enum assay_err store_hosted_next(struct store_view *view, struct assay_id *team)
{
    struct store_access entries[] = {
        access_of(STORE_ACCESS_HOSTED, team->hash),
        access_of(STORE_ACCESS_CONFIGURED, team->hash)};
    bool is_found = false;

    for (size_t i = 0; i < sizeof(entries) / sizeof(entries[0]); i++) {
        enum assay_err err = store_access_next(view, 0, &entries[i]);

        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
        if (err == ASSAY_OK &&
            (!is_found ||
             memcmp(entries[i].name.hash, team->hash, ASSAY_ID_SIZE) < 0)) {
            *team = entries[i].name;
            is_found = true;
        }
    }
    return is_found ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

bool store_hosted_has(struct store_view *view, const struct assay_id *team)
{
    return has(view, access_of(STORE_ACCESS_HOSTED, team->hash)) ||
           has(view, access_of(STORE_ACCESS_CONFIGURED, team->hash));
}
