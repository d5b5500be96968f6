/* SPDX-License-Identifier: Apache-2.0 */
#include "trust.h"

#include "../local.h"
#include "../write/batch_internal.h"
#include "access_entries.h"
#include "former.h"

static struct assay_bytes key_of(const struct assay_id *team)
{
    return (struct assay_bytes){team->hash, sizeof(team->hash)};
}

enum assay_err store_trust_add(struct store_batch *batch,
                               const struct assay_id *team)
{
    uint8_t since[8];

    if (store_trust_has(&batch->view, team)) {
        return ASSAY_E_EXISTS;
    }
    store_put_u64(since, batch->now_s);
    return store_local_put(&batch->view, STORE_LOCAL_TRUST, key_of(team),
                           (struct assay_bytes){since, sizeof(since)});
}

/* Pages of the past go on showing all that the team has published. */
static enum assay_err note_end(struct store_batch *batch,
                               const struct assay_id *team)
{
    struct store_former_state state = {.team = *team};
    const enum assay_err err =
        assay_allow_not_found(store_former_state_get(&batch->view, &state));

    state.has_counted = true;
    return err == ASSAY_OK ? store_former_state_write(batch, &state) : err;
}

enum assay_err store_trust_remove(struct store_batch *batch,
                                  const struct assay_id *team)
{
    struct store_access hosted = {.sort = STORE_ACCESS_HOSTED, .name = *team};
    enum assay_err err =
        store_local_del(&batch->view, STORE_LOCAL_TRUST, key_of(team));

    /* Without a text, the team was hosted and trusted in one step. */
    if (err == ASSAY_OK &&
        store_access_find(&batch->view, 0, &hosted) == ASSAY_OK &&
        hosted.text.len == 0) {
        err = store_access_remove(batch, &hosted);
    }
    return err == ASSAY_OK ? note_end(batch, team) : err;
}

enum assay_err store_trust_next(struct store_view *view,
                                struct assay_id *cursor, uint64_t *since_s_out)
{
    uint8_t from[ASSAY_ID_SIZE + 1] = {0};
    struct assay_bytes key;
    struct assay_bytes value;
    enum assay_err err;

    /* The smallest key above the cursor is the cursor and one more byte. */
    memcpy(from, cursor->hash, ASSAY_ID_SIZE);
    err = store_local_next(view, STORE_LOCAL_TRUST,
                           (struct assay_bytes){from, sizeof(from)}, &key,
                           &value);
    if (err != ASSAY_OK) {
        return err;
    }
    if (key.len != ASSAY_ID_SIZE || value.len != 8) {
        return ASSAY_E_CORRUPT;
    }
    memcpy(cursor->hash, key.data, ASSAY_ID_SIZE);
    *since_s_out = store_get_u64(value.data);
    return ASSAY_OK;
}

bool store_trust_has(struct store_view *view, const struct assay_id *team)
{
    struct assay_bytes value;

    return store_local_get(view, STORE_LOCAL_TRUST, key_of(team), &value) ==
           ASSAY_OK;
}
