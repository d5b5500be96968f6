/* SPDX-License-Identifier: Apache-2.0 */
#include "slips.h"

#include "../local.h"
#include "../write/batch_internal.h"
#include "protocol/key.h"

#include <sodium.h>

/* The key is the sort and the name; the value is until, team and text. */
#define KEY_SIZE (1 + ASSAY_ID_SIZE)
#define HEAD_SIZE (8 + ASSAY_ID_SIZE)

#define DAY_S 86400

/* More open invitations than any desk has people. */
#define TEAM_SLIPS_MAX 256

static struct assay_bytes key_of(const struct store_slip *slip,
                                 uint8_t out[KEY_SIZE])
{
    out[0] = (uint8_t)slip->sort;
    memcpy(out + 1, slip->name.hash, ASSAY_ID_SIZE);
    return (struct assay_bytes){out, KEY_SIZE};
}

static enum assay_err read_value(struct assay_bytes value,
                                 struct store_slip *slip)
{
    if (value.len < HEAD_SIZE) {
        return ASSAY_E_CORRUPT;
    }
    slip->until_s = store_get_u64(value.data);
    memcpy(slip->team.hash, value.data + 8, ASSAY_ID_SIZE);
    slip->text =
        (struct assay_bytes){value.data + HEAD_SIZE, value.len - HEAD_SIZE};
    return ASSAY_OK;
}

static enum assay_err make_room(struct store_batch *batch,
                                const struct store_slip *slip)
{
    struct store_slip other = {.sort = slip->sort};
    size_t count = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && count < TEAM_SLIPS_MAX) {
        err = store_slip_next(&batch->view, 0, &other);
        if (err == ASSAY_OK && other.until_s < batch->now_s) {
            err = store_slip_remove(batch, &other);
        } else if (err == ASSAY_OK &&
                   assay_id_equal(&other.team, &slip->team) &&
                   !assay_id_equal(&other.name, &slip->name)) {
            count++;
        }
    }
    if (err == ASSAY_OK) {
        return ASSAY_E_LIMIT;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_slip_put(struct store_batch *batch,
                              const struct store_slip *slip)
{
    uint8_t key[KEY_SIZE];
    uint8_t value[HEAD_SIZE + STORE_SLIP_TEXT_MAX];

    if (slip->text.len > STORE_SLIP_TEXT_MAX) {
        return ASSAY_E_LIMIT;
    }
    store_put_u64(value, slip->until_s);
    memcpy(value + 8, slip->team.hash, ASSAY_ID_SIZE);
    if (slip->text.len > 0) {
        memcpy(value + HEAD_SIZE, slip->text.data, slip->text.len);
    }
    enum assay_err err = make_room(batch, slip);
    if (err != ASSAY_OK) {
        return err;
    }
    return store_local_put(
        &batch->view, STORE_LOCAL_SLIP, key_of(slip, key),
        (struct assay_bytes){value, HEAD_SIZE + slip->text.len});
}

enum assay_err store_slip_issue(struct store_batch *batch,
                                struct store_slip *slip,
                                char secret_out[STORE_SECRET_SIZE])
{
    uint8_t bytes[STORE_SECRET_SIZE / 2];

    randombytes_buf(bytes, sizeof(bytes));
    sodium_bin2hex(secret_out, STORE_SECRET_SIZE, bytes, sizeof(bytes));
    assay_hash(assay_bytes_of(secret_out), slip->name.hash);
    return store_slip_put(batch, slip);
}

enum assay_err store_slip_issue_code(struct store_batch *batch,
                                     char code_out[STORE_SECRET_SIZE])
{
    struct store_slip slip = {.sort = STORE_SLIP_CODE,
                              .until_s = batch->now_s + DAY_S};

    return store_slip_issue(batch, &slip, code_out);
}

struct store_slip store_slip_named(enum store_slip_sort sort,
                                   struct assay_bytes secret)
{
    struct store_slip slip = {.sort = sort};

    assay_hash(secret, slip.name.hash);
    return slip;
}

enum assay_err store_slip_find(struct store_view *view, uint64_t now_s,
                               struct store_slip *slip)
{
    uint8_t key[KEY_SIZE];
    struct assay_bytes value;
    enum assay_err err =
        store_local_get(view, STORE_LOCAL_SLIP, key_of(slip, key), &value);

    if (err == ASSAY_OK) {
        err = read_value(value, slip);
    }
    return err == ASSAY_OK && slip->until_s < now_s ? ASSAY_E_NOT_FOUND : err;
}

enum assay_err store_slip_next(struct store_view *view, uint64_t now_s,
                               struct store_slip *slip)
{
    /* The smallest key above another is that key and one more byte. */
    uint8_t from[KEY_SIZE + 1] = {0};
    struct assay_bytes key;
    struct assay_bytes value;
    enum assay_err err;

    do {
        (void)key_of(slip, from);
        err = store_local_next(view, STORE_LOCAL_SLIP,
                               (struct assay_bytes){from, sizeof(from)}, &key,
                               &value);
        if (err != ASSAY_OK || key.len != KEY_SIZE || key.data[0] != from[0]) {
            return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
        }
        memcpy(slip->name.hash, key.data + 1, ASSAY_ID_SIZE);
        err = read_value(value, slip);
    } while (err == ASSAY_OK && slip->until_s < now_s);
    return err;
}

enum assay_err store_slip_remove(struct store_batch *batch,
                                 const struct store_slip *slip)
{
    uint8_t key[KEY_SIZE];
    enum assay_err err =
        store_local_del(&batch->view, STORE_LOCAL_SLIP, key_of(slip, key));

    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}
