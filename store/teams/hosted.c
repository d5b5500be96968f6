/* SPDX-License-Identifier: Apache-2.0 */
#include "hosted.h"

#include "../write/batch_end.h"
#include "access_entries.h"
#include "partners.h"
#include "trust.h"

/* The text of an entry is the state, whether the desk is a guest, the node and
 * the address. store_hosted_add leaves it empty. */
#define NODE_AT 2
#define ADDRESS_AT (NODE_AT + ASSAY_KEY_SIZE)

static struct store_access access_of(enum store_access_kind sort,
                                     const uint8_t *team)
{
    struct store_access access = {.sort = sort, .until_s = UINT64_MAX};

    memcpy(access.name.hash, team, ASSAY_ID_SIZE);
    access.team = access.name;
    return access;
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
    const struct store_access inviter =
        access_of(STORE_ACCESS_INVITER, team->hash);
    enum assay_err err = store_trust_add(batch, team);

    if (err == ASSAY_OK || err == ASSAY_E_EXISTS) {
        err = assay_allow_not_found(store_access_remove(batch, &inviter));
    }
    return err == ASSAY_OK ? store_access_put(batch, &access) : err;
}

enum assay_err store_hosted_add_inviter(struct store_batch *batch,
                                        const struct assay_id *team,
                                        const struct assay_id *node_record)
{
    struct store_access access = access_of(STORE_ACCESS_INVITER, team->hash);
    const enum assay_err err = store_hosted_add(batch, team);

    access.text = (struct assay_bytes){node_record->hash, ASSAY_ID_SIZE};
    return err == ASSAY_OK ? store_access_put(batch, &access) : err;
}

bool store_hosted_only_invites(struct store_view *view,
                               const struct assay_id *team,
                               struct assay_id *node_record_out)
{
    struct store_access inviter = access_of(STORE_ACCESS_INVITER, team->hash);
    struct store_access configured =
        access_of(STORE_ACCESS_CONFIGURED, team->hash);
    struct store_hosting hosting;

    if (store_hosting_find(view, team, &hosting) != ASSAY_OK ||
        !hosting.ends_with_trust ||
        store_access_find(view, 0, &configured) == ASSAY_OK ||
        store_access_find(view, 0, &inviter) != ASSAY_OK ||
        inviter.text.len != ASSAY_ID_SIZE) {
        return false;
    }
    memcpy(node_record_out->hash, inviter.text.data, ASSAY_ID_SIZE);
    return true;
}

enum assay_err store_hosting_put(struct store_batch *batch,
                                 const struct store_hosting *hosting)
{
    struct store_access access =
        access_of(STORE_ACCESS_HOSTED, hosting->team.hash);
    uint8_t text[STORE_ACCESS_TEXT_MAX] = {(uint8_t)hosting->state,
                                           hosting->is_guest};

    if (hosting->address.len > sizeof(text) - ADDRESS_AT) {
        return ASSAY_E_LIMIT;
    }
    memcpy(text + NODE_AT, hosting->node.bytes, ASSAY_KEY_SIZE);
    if (hosting->address.len > 0) {
        memcpy(text + ADDRESS_AT, hosting->address.data, hosting->address.len);
    }
    access.text = (struct assay_bytes){text, ADDRESS_AT + hosting->address.len};
    return store_access_put(batch, &access);
}

enum assay_err store_hosting_find(struct store_view *view,
                                  const struct assay_id *team,
                                  struct store_hosting *hosting_out)
{
    struct store_access access = access_of(STORE_ACCESS_HOSTED, team->hash);
    struct store_hosting hosting = {.team = *team};
    enum assay_err err = store_access_find(view, 0, &access);
    const struct assay_bytes text = access.text;

    if (err == ASSAY_OK && text.len >= ADDRESS_AT) {
        hosting.state = (enum store_hosting_state)text.data[0];
        hosting.is_guest = text.data[1] != 0;
        memcpy(hosting.node.bytes, text.data + NODE_AT, ASSAY_KEY_SIZE);
        hosting.address =
            (struct assay_bytes){text.data + ADDRESS_AT, text.len - ADDRESS_AT};
    } else if (err == ASSAY_OK) {
        hosting.ends_with_trust = true;
    } else if (err == ASSAY_E_NOT_FOUND) {
        access = access_of(STORE_ACCESS_CONFIGURED, team->hash);
        err = store_access_find(view, 0, &access);
    }
    if (err == ASSAY_OK) {
        *hosting_out = hosting;
    }
    return err;
}

enum assay_err store_hosting_next(struct store_view *view,
                                  struct store_hosting *hosting)
{
    struct store_access entries[] = {
        access_of(STORE_ACCESS_HOSTED, hosting->team.hash),
        access_of(STORE_ACCESS_CONFIGURED, hosting->team.hash)};
    const struct assay_id *team = NULL;

    for (size_t i = 0; i < sizeof(entries) / sizeof(entries[0]); i++) {
        enum assay_err err = store_access_next(view, 0, &entries[i]);

        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
        if (err == ASSAY_OK &&
            (team == NULL ||
             memcmp(entries[i].name.hash, team->hash, ASSAY_ID_SIZE) < 0)) {
            team = &entries[i].name;
        }
    }
    return team == NULL ? ASSAY_E_NOT_FOUND
                        : store_hosting_find(view, team, hosting);
}

enum assay_err store_hosting_remove(struct store_batch *batch,
                                    const struct assay_id *team)
{
    const struct store_access access =
        access_of(STORE_ACCESS_HOSTED, team->hash);
    enum assay_err err = store_access_remove(batch, &access);

    return err == ASSAY_OK ? store_partners_forget(batch, team) : err;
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

enum assay_err store_hosted_set_address(struct store_ledger *ledger,
                                        const char *url, uint64_t now_s)
{
    const struct store_access access = {.sort = STORE_ACCESS_ADDRESS,
                                        .until_s = UINT64_MAX,
                                        .text = assay_bytes_of(url)};
    struct store_batch *batch = NULL;
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err != ASSAY_OK) {
        return err;
    }
    const struct assay_bytes old = store_hosted_address(view);
    const bool is_same = old.len == access.text.len &&
                         (old.len == 0 || assay_bytes_equal(old, access.text));

    store_view_end(view);
    if (is_same) {
        return ASSAY_OK;
    }
    err = store_batch_begin(ledger, now_s, &batch);
    return store_batch_end(
        batch, err == ASSAY_OK ? store_access_put(batch, &access) : err);
}

struct assay_bytes store_hosted_address(struct store_view *view)
{
    struct store_access access = {.sort = STORE_ACCESS_ADDRESS};

    return store_access_find(view, 0, &access) == ASSAY_OK &&
                   access.text.len > 0
               ? access.text
               : ASSAY_BYTES_NONE;
}

enum assay_err store_hosted_next(struct store_view *view, struct assay_id *team)
{
    struct store_hosting hosting = {.team = *team};
    enum assay_err err;

    do {
        err = store_hosting_next(view, &hosting);
    } while (err == ASSAY_OK && hosting.state == STORE_HOSTING_MOVED);
    if (err == ASSAY_OK) {
        *team = hosting.team;
    }
    return err;
}

bool store_hosted_has(struct store_view *view, const struct assay_id *team)
{
    struct store_hosting hosting;

    return store_hosting_find(view, team, &hosting) == ASSAY_OK &&
           hosting.state != STORE_HOSTING_MOVED;
}

bool store_hosted_is_guest(struct store_view *view, const struct assay_id *team)
{
    struct store_hosting hosting;

    return store_hosting_find(view, team, &hosting) == ASSAY_OK &&
           hosting.is_guest;
}
