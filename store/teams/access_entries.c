/* SPDX-License-Identifier: Apache-2.0 */
#include "access_entries.h"

#include "../local.h"
#include "../write/batch_internal.h"
#include "protocol/key.h"

#include <sodium.h>

/* The key is the sort and the name; the value is until, team and text. */
#define KEY_SIZE (1 + ASSAY_ID_SIZE)
#define HEAD_SIZE (8 + ASSAY_ID_SIZE)

#define DAY_S 86400
#define WEEK_S 604800

/* More open invitations than any desk has people. */
#define TEAM_ENTRIES_MAX 256

static struct assay_bytes key_of(const struct store_access *access,
                                 uint8_t out[KEY_SIZE])
{
    out[0] = (uint8_t)access->sort;
    memcpy(out + 1, access->name.hash, ASSAY_ID_SIZE);
    return (struct assay_bytes){out, KEY_SIZE};
}

static enum assay_err read_value(struct assay_bytes value,
                                 struct store_access *access)
{
    if (value.len < HEAD_SIZE) {
        return ASSAY_E_CORRUPT;
    }
    access->until_s = store_get_u64(value.data);
    memcpy(access->team.hash, value.data + 8, ASSAY_ID_SIZE);
    access->text =
        (struct assay_bytes){value.data + HEAD_SIZE, value.len - HEAD_SIZE};
    return ASSAY_OK;
}

static enum assay_err make_room(struct store_batch *batch,
                                const struct store_access *access)
{
    struct store_access other = {.sort = access->sort};
    size_t count = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && count < TEAM_ENTRIES_MAX) {
        err = store_access_next(&batch->view, 0, &other);
        if (err == ASSAY_OK && other.until_s < batch->now_s) {
            err = store_access_remove(batch, &other);
        } else if (err == ASSAY_OK &&
                   assay_id_equal(&other.team, &access->team) &&
                   !assay_id_equal(&other.name, &access->name)) {
            count++;
        }
    }
    if (err == ASSAY_OK) {
        return ASSAY_E_LIMIT;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_access_put(struct store_batch *batch,
                                const struct store_access *access)
{
    uint8_t key[KEY_SIZE];
    uint8_t value[HEAD_SIZE + STORE_ACCESS_TEXT_MAX];

    if (access->text.len > STORE_ACCESS_TEXT_MAX) {
        return ASSAY_E_LIMIT;
    }
    store_put_u64(value, access->until_s);
    memcpy(value + 8, access->team.hash, ASSAY_ID_SIZE);
    if (access->text.len > 0) {
        memcpy(value + HEAD_SIZE, access->text.data, access->text.len);
    }
    enum assay_err err = make_room(batch, access);
    if (err != ASSAY_OK) {
        return err;
    }
    return store_local_put(
        &batch->view, STORE_LOCAL_ACCESS, key_of(access, key),
        (struct assay_bytes){value, HEAD_SIZE + access->text.len});
}

enum assay_err store_access_issue(struct store_batch *batch,
                                  struct store_access *access,
                                  char secret_out[STORE_SECRET_SIZE])
{
    uint8_t bytes[STORE_SECRET_SIZE / 2];

    randombytes_buf(bytes, sizeof(bytes));
    sodium_bin2hex(secret_out, STORE_SECRET_SIZE, bytes, sizeof(bytes));
    assay_hash(assay_bytes_of(secret_out), access->name.hash);
    return store_access_put(batch, access);
}

enum assay_err store_access_issue_code(struct store_batch *batch,
                                       char code_out[STORE_SECRET_SIZE])
{
    struct store_access access = {.sort = STORE_ACCESS_CODE,
                                  .until_s = batch->now_s + DAY_S};

    return store_access_issue(batch, &access, code_out);
}

enum assay_err store_access_issue_host_code(struct store_batch *batch,
                                            char code_out[STORE_SECRET_SIZE])
{
    struct store_access access = {.sort = STORE_ACCESS_CODE,
                                  .until_s = batch->now_s + WEEK_S,
                                  .text = assay_bytes_of("host")};

    return store_access_issue(batch, &access, code_out);
}

struct store_access store_access_named(enum store_access_kind sort,
                                       struct assay_bytes secret)
{
    struct store_access access = {.sort = sort};

    assay_hash(secret, access.name.hash);
    return access;
}

enum assay_err store_access_find(struct store_view *view, uint64_t now_s,
                                 struct store_access *access)
{
    uint8_t key[KEY_SIZE];
    struct assay_bytes value;
    enum assay_err err =
        store_local_get(view, STORE_LOCAL_ACCESS, key_of(access, key), &value);

    if (err == ASSAY_OK) {
        err = read_value(value, access);
    }
    return err == ASSAY_OK && access->until_s < now_s ? ASSAY_E_NOT_FOUND : err;
}

enum assay_err store_access_next(struct store_view *view, uint64_t now_s,
                                 struct store_access *access)
{
    /* The smallest key above another is that key and one more byte. */
    uint8_t from[KEY_SIZE + 1] = {0};
    struct assay_bytes key;
    struct assay_bytes value;
    enum assay_err err;

    do {
        (void)key_of(access, from);
        err = store_local_next(view, STORE_LOCAL_ACCESS,
                               (struct assay_bytes){from, sizeof(from)}, &key,
                               &value);
        if (err != ASSAY_OK || key.len != KEY_SIZE || key.data[0] != from[0]) {
            return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
        }
        memcpy(access->name.hash, key.data + 1, ASSAY_ID_SIZE);
        err = read_value(value, access);
    } while (err == ASSAY_OK && access->until_s < now_s);
    return err;
}

enum assay_err store_access_remove(struct store_batch *batch,
                                   const struct store_access *access)
{
    uint8_t key[KEY_SIZE];
    enum assay_err err =
        store_local_del(&batch->view, STORE_LOCAL_ACCESS, key_of(access, key));

    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}
