/* SPDX-License-Identifier: Apache-2.0 */
#include "mirrored.h"

#include "../erased.h"
#include "../local.h"
#include "../numbers.h"

enum { PART_ROLE, PART_TEAM, PART_PAGE };

#define KEY_SIZE STORE_MIRRORED_KEY_SIZE

enum { AT_ERASURES = 0, AT_AFTER_LSN = 8, AT_BY = 16, BASE_SIZE = 24 };

static const uint8_t role_key[] = {PART_ROLE};

/* No team has this id. Released versions skip it, but would take a new part for
 * damage. */
static const uint8_t base_key[KEY_SIZE] = {PART_TEAM};

enum store_mirror_role store_mirrored_role(struct store_view *view)
{
    struct assay_bytes value;

    if (store_local_get(view, STORE_LOCAL_MIRROR,
                        (struct assay_bytes){role_key, 1},
                        &value) != ASSAY_OK) {
        return STORE_NO_MIRROR;
    }
    return value.len == 1 && value.data[0] == STORE_MIRROR ? STORE_MIRROR
                                                           : STORE_MIRROR_STALE;
}

enum assay_err store_mirrored_set_role(struct store_view *view,
                                       enum store_mirror_role role)
{
    const uint8_t value = (uint8_t)role;

    return store_local_put(view, STORE_LOCAL_MIRROR,
                           (struct assay_bytes){role_key, 1},
                           (struct assay_bytes){&value, 1});
}

enum assay_err store_mirrored_next(struct store_view *view,
                                   struct assay_id *team)
{
    /* With a zero byte at the end: the least key behind an id. */
    uint8_t from[KEY_SIZE + 1] = {PART_TEAM};
    struct assay_bytes key;
    struct assay_bytes value;

    memcpy(from + 1, team->hash, ASSAY_ID_SIZE);
    const enum assay_err err = store_local_next(
        view, STORE_LOCAL_MIRROR, (struct assay_bytes){from, sizeof(from)},
        &key, &value);

    if (err != ASSAY_OK || store_mirrored_is_page_key(key)) {
        return err != ASSAY_OK ? err : ASSAY_E_NOT_FOUND;
    }
    if (key.len != KEY_SIZE || memcmp(key.data, from, KEY_SIZE) <= 0) {
        return ASSAY_E_CORRUPT;
    }
    memcpy(team->hash, key.data + 1, ASSAY_ID_SIZE);
    return ASSAY_OK;
}

enum assay_err store_mirrored_set_teams(struct store_view *view,
                                        struct assay_bytes teams)
{
    uint8_t bytes[KEY_SIZE] = {PART_TEAM};
    const struct assay_bytes key = {bytes, sizeof(bytes)};
    struct assay_id team = {{0}};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_mirrored_next(view, &team)) == ASSAY_OK) {
        memcpy(bytes + 1, team.hash, ASSAY_ID_SIZE);
        err = store_local_del(view, STORE_LOCAL_MIRROR, key);
    }
    err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    for (size_t at = 0; err == ASSAY_OK && at + ASSAY_ID_SIZE <= teams.len;
         at += ASSAY_ID_SIZE) {
        memcpy(bytes + 1, teams.data + at, ASSAY_ID_SIZE);
        err = store_local_put(view, STORE_LOCAL_MIRROR, key, ASSAY_BYTES_NONE);
    }
    return err;
}

enum assay_err store_mirrored_base(struct store_view *view,
                                   struct store_cursor_base *base_out)
{
    struct assay_bytes value = ASSAY_BYTES_NONE;
    struct store_erased_counts own;
    enum assay_err err = assay_allow_not_found(
        store_local_get(view, STORE_LOCAL_MIRROR,
                        (struct assay_bytes){base_key, KEY_SIZE}, &value));

    if (err == ASSAY_OK && value.len == BASE_SIZE) {
        base_out->erasures = store_get_u64(value.data + AT_ERASURES);
        base_out->shift.after_lsn = store_get_u64(value.data + AT_AFTER_LSN);
        base_out->shift.by = store_get_u64(value.data + AT_BY);
        return ASSAY_OK;
    }
    err = err == ASSAY_OK ? store_erased_counts_get(view, &own) : err;
    if (err == ASSAY_OK) {
        base_out->erasures = own.changed;
        base_out->shift = store_restored_shift(view);
    }
    return err;
}

enum assay_err store_mirrored_set_base(struct store_view *view,
                                       const struct store_cursor_base *base)
{
    uint8_t value[BASE_SIZE];

    store_put_u64(value + AT_ERASURES, base->erasures);
    store_put_u64(value + AT_AFTER_LSN, base->shift.after_lsn);
    store_put_u64(value + AT_BY, base->shift.by);
    return store_local_put(view, STORE_LOCAL_MIRROR,
                           (struct assay_bytes){base_key, KEY_SIZE},
                           (struct assay_bytes){value, sizeof(value)});
}

void store_mirrored_page_key(const uint8_t sha256[ASSAY_HASH_SIZE],
                             uint8_t key_out[STORE_MIRRORED_KEY_SIZE])
{
    key_out[0] = PART_PAGE;
    memcpy(key_out + 1, sha256, ASSAY_HASH_SIZE);
}

bool store_mirrored_is_page_key(struct assay_bytes key)
{
    return key.len == KEY_SIZE && key.data[0] == PART_PAGE;
}

enum assay_err store_mirrored_hides_page(struct store_view *view,
                                         const uint8_t sha256[ASSAY_HASH_SIZE])
{
    uint8_t key[KEY_SIZE];
    struct assay_bytes value;

    store_mirrored_page_key(sha256, key);
    return store_local_get(view, STORE_LOCAL_MIRROR,
                           (struct assay_bytes){key, sizeof(key)}, &value);
}
