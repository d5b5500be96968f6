/* SPDX-License-Identifier: Apache-2.0 */
#include "restored.h"

#include "../index.h"
#include "../local.h"
#include "../numbers.h"

#include <sodium.h>
#include <string.h>

enum part {
    PART_STATE,
    PART_NODE,
    PART_SUSPENDED,
    PART_TEAM,
    PART_SHIFT,
    PART_OWN
};

#define KEY_SIZE (1 + ASSAY_ID_SIZE)

/* A shift is random, since one backup may be restored twice. It is above the
 * LSNs of any ledger, and leaves room for them in a signed 32-bit integer. */
#define SHIFT_MIN (UINT32_C(1) << 30)
#define SHIFT_CHOICES (UINT32_C(1) << 29)

static const uint8_t no_name[ASSAY_ID_SIZE];

static struct assay_bytes key_of(enum part part, const uint8_t *name,
                                 uint8_t out[KEY_SIZE])
{
    out[0] = (uint8_t)part;
    memcpy(out + 1, name, ASSAY_ID_SIZE);
    return (struct assay_bytes){out, KEY_SIZE};
}

/* 0 if there is no entry. */
static uint8_t get(struct store_view *view, enum part part, const uint8_t *name)
{
    uint8_t key[KEY_SIZE];
    struct assay_bytes value;
    const enum assay_err err = store_local_get(view, STORE_LOCAL_RESTORED,
                                               key_of(part, name, key), &value);

    return err == ASSAY_OK && value.len == 1 ? value.data[0] : 0;
}

static enum assay_err put(struct store_batch *batch, enum part part,
                          const uint8_t *name, uint8_t value)
{
    uint8_t key[KEY_SIZE];

    return store_local_put(store_batch_view(batch), STORE_LOCAL_RESTORED,
                           key_of(part, name, key),
                           (struct assay_bytes){&value, 1});
}

static enum assay_err forget_nodes(struct store_batch *batch)
{
    struct store_view *view = store_batch_view(batch);
    struct store_restored_node node = {.asking = STORE_NOT_TRIED};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_restored_next(view, &node)) == ASSAY_OK) {
        err = store_restored_forget(batch, &node.key);
    }
    return assay_allow_not_found(err);
}

/* A damaged record must not keep a backup from being restored and repaired. */
static enum assay_err suspend_all(struct store_batch *batch,
                                  enum assay_kind kind)
{
    struct store_view *view = store_batch_view(batch);
    struct store_entry entry;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    store_entry_of_kind(kind, 0, &entry);
    while (err == ASSAY_OK &&
           (err = store_index_seek(view, &entry)) == ASSAY_OK) {
        if (store_view_by_lsn(view, store_entry_lsn(&entry), &row) ==
            ASSAY_OK) {
            err = store_restored_suspend(batch, &row.record.id);
        }
        store_entry_step(&entry);
    }
    return assay_allow_not_found(err);
}

/* The shift is in the key, since released versions take a longer value for
 * damage. */
static struct assay_bytes key_of_shift(struct store_restored_shift shift,
                                       uint8_t out[KEY_SIZE])
{
    uint8_t name[ASSAY_ID_SIZE] = {0};

    store_put_u64(name, shift.after_lsn);
    store_put_u64(name + sizeof(uint64_t), shift.by);
    return key_of(PART_SHIFT, name, out);
}

static enum assay_err choose_shift(struct store_view *view)
{
    struct store_restored_shift shift = store_restored_shift(view);
    const uint8_t value = 1;
    uint8_t key[KEY_SIZE];
    enum assay_err err = ASSAY_OK;

    if (shift.by == 0) {
        shift.after_lsn = store_view_last_lsn(view);
    } else {
        err = store_local_del(view, STORE_LOCAL_RESTORED,
                              key_of_shift(shift, key));
    }
    shift.by = SHIFT_MIN + randombytes_uniform(SHIFT_CHOICES);
    return err == ASSAY_OK ? store_local_put(view, STORE_LOCAL_RESTORED,
                                             key_of_shift(shift, key),
                                             (struct assay_bytes){&value, 1})
                           : err;
}

enum assay_err store_restored_mark(struct store_batch *batch)
{
    enum assay_err err = forget_nodes(batch);

    if (err == ASSAY_OK) {
        err = put(batch, PART_NODE, no_name, STORE_NOT_TRIED);
    }
    if (err == ASSAY_OK) {
        err = suspend_all(batch, ASSAY_KIND_SCHEDULE);
    }
    if (err == ASSAY_OK) {
        err = suspend_all(batch, ASSAY_KIND_MOVE);
    }
    if (err == ASSAY_OK) {
        err = choose_shift(store_batch_view(batch));
    }
    return err == ASSAY_OK ? put(batch, PART_STATE, no_name, STORE_BEHIND)
                           : err;
}

enum assay_err store_restored_resume(struct store_batch *batch)
{
    return put(batch, PART_STATE, no_name, STORE_RESUMED);
}

/* The key of zeros stands for all nodes. */
enum assay_err store_restored_give_up(struct store_batch *batch)
{
    const enum assay_err err = store_restored_resume(batch);

    return err == ASSAY_OK ? put(batch, PART_NODE, no_name, STORE_ASKED) : err;
}

bool store_restored_may_lack(struct store_view *view)
{
    struct store_restored_node node = {.asking = STORE_NOT_TRIED};
    bool lacks = store_restored_state(view) == STORE_BEHIND;

    while (!lacks && get(view, PART_NODE, no_name) != STORE_ASKED &&
           store_restored_next(view, &node) == ASSAY_OK) {
        lacks = node.asking == STORE_NOT_REACHED;
    }
    return lacks;
}

enum store_restored_state store_restored_state(struct store_view *view)
{
    return (enum store_restored_state)get(view, PART_STATE, no_name);
}

struct store_restored_shift store_restored_shift(struct store_view *view)
{
    uint8_t from[KEY_SIZE];
    struct assay_bytes key;
    struct assay_bytes value;

    if (store_local_next(view, STORE_LOCAL_RESTORED,
                         key_of(PART_SHIFT, no_name, from), &key,
                         &value) != ASSAY_OK ||
        key.len != KEY_SIZE || key.data[0] != PART_SHIFT) {
        return (struct store_restored_shift){0, 0};
    }
    return (struct store_restored_shift){
        store_get_u64(key.data + 1),
        store_get_u64(key.data + 1 + sizeof(uint64_t))};
}

bool store_restored_is_behind(struct store_ledger *ledger)
{
    struct store_view *view = NULL;
    const bool is_behind =
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_restored_state(view) == STORE_BEHIND;

    store_view_end(view);
    return is_behind;
}

enum store_asking store_restored_asking(struct store_view *view,
                                        const struct assay_key *node)
{
    return (enum store_asking)get(view, PART_NODE, node->bytes);
}

enum assay_err store_restored_note(struct store_batch *batch,
                                   const struct store_restored_node *node)
{
    return put(batch, PART_NODE, node->key.bytes, (uint8_t)node->asking);
}

enum assay_err store_restored_forget(struct store_batch *batch,
                                     const struct assay_key *node)
{
    uint8_t key[KEY_SIZE];

    return store_local_del(store_batch_view(batch), STORE_LOCAL_RESTORED,
                           key_of(PART_NODE, node->bytes, key));
}

enum assay_err store_restored_next(struct store_view *view,
                                   struct store_restored_node *node)
{
    /* With a zero byte at the end: the least key behind a node's. */
    uint8_t from[KEY_SIZE + 1] = {0};
    struct assay_bytes key;
    struct assay_bytes value;

    (void)key_of(PART_NODE, node->key.bytes, from);
    const enum assay_err err = store_local_next(
        view, STORE_LOCAL_RESTORED, (struct assay_bytes){from, sizeof(from)},
        &key, &value);

    if (err != ASSAY_OK) {
        return err;
    }
    if (key.len != KEY_SIZE || value.len != 1 ||
        memcmp(key.data, from, KEY_SIZE) <= 0) {
        return ASSAY_E_CORRUPT;
    }
    if (key.data[0] != PART_NODE) {
        return ASSAY_E_NOT_FOUND;
    }
    memcpy(node->key.bytes, key.data + 1, ASSAY_KEY_SIZE);
    node->asking = (enum store_asking)value.data[0];
    return ASSAY_OK;
}

const char *store_restored_reason(enum store_asking asking)
{
    if (asking == STORE_CALLER_REFUSED) {
        return "this node refused its connection, but it may have become a "
               "partner after the backup";
    }
    return asking == STORE_NOT_REACHED ? "it has not answered" : NULL;
}

enum assay_err store_restored_suspend(struct store_batch *batch,
                                      const struct assay_id *id)
{
    return put(batch, PART_SUSPENDED, id->hash, 1);
}

bool store_restored_suspends(struct store_view *view, const struct assay_id *id)
{
    return get(view, PART_SUSPENDED, id->hash) != 0;
}

unsigned store_restored_team(struct store_view *view,
                             const struct assay_id *team)
{
    return get(view, PART_TEAM, team->hash);
}

enum assay_err store_restored_note_team(struct store_batch *batch,
                                        const struct assay_id *team,
                                        unsigned bits)
{
    return put(batch, PART_TEAM, team->hash, (uint8_t)bits);
}

enum assay_err store_restored_note_own(struct store_batch *batch,
                                       const struct assay_id *team)
{
    return put(batch, PART_OWN, team->hash, 1);
}

bool store_restored_was_own(struct store_view *view,
                            const struct assay_id *team)
{
    return get(view, PART_OWN, team->hash) != 0;
}
