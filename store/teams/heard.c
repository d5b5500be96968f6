/* SPDX-License-Identifier: Apache-2.0 */
#include "heard.h"

#include "../internal.h"
#include "../local.h"
#include "protocol/buffer.h"

/* A key is a part of the table, the desk, the sort and the id. */
enum part { PART_CHANGES, PART_DECISIONS, PART_WAITING };

#define SORT_AT (1 + ASSAY_ID_SIZE)
#define ID_AT (SORT_AT + 1)
#define KEY_SIZE (ID_AT + ASSAY_ID_SIZE)

/* A value is the time, whether it is on, and the decision's value. */
#define TIME_SIZE 8
#define HEAD_SIZE (TIME_SIZE + 1)

/* With a zero behind it, which makes the least key above it. */
struct key {
    uint8_t bytes[KEY_SIZE + 1];
};

static const uint8_t changes_key[] = {PART_CHANGES};

static struct key key_of(enum part part, const struct assay_id *desk,
                         const struct store_decision *decision)
{
    struct key key = {{(uint8_t)part}};

    memcpy(key.bytes + 1, desk->hash, ASSAY_ID_SIZE);
    key.bytes[SORT_AT] = (uint8_t)decision->sort;
    memcpy(key.bytes + ID_AT, decision->id.hash, ASSAY_ID_SIZE);
    return key;
}

static struct assay_bytes bytes_of(const struct key *key)
{
    return (struct assay_bytes){key->bytes, KEY_SIZE};
}

/* Moves to the next key, if that begins with the same shared_len bytes. */
static enum assay_err step(struct store_view *view, struct key *key,
                           size_t shared_len)
{
    struct assay_bytes found;
    struct assay_bytes value;
    enum assay_err err = store_local_next(
        view, STORE_LOCAL_HEARD,
        (struct assay_bytes){key->bytes, sizeof(key->bytes)}, &found, &value);

    if (err != ASSAY_OK) {
        return err;
    }
    if (found.len != KEY_SIZE ||
        memcmp(found.data, key->bytes, KEY_SIZE) <= 0) {
        return ASSAY_E_CORRUPT;
    }
    if (memcmp(found.data, key->bytes, shared_len) != 0) {
        return ASSAY_E_NOT_FOUND;
    }
    memcpy(key->bytes, found.data, KEY_SIZE);
    return ASSAY_OK;
}

static bool read_value(struct assay_bytes value,
                       struct store_decision *decision)
{
    if (value.len < HEAD_SIZE) {
        return false;
    }
    decision->at_s = store_get_u64(value.data);
    decision->is_on = value.data[TIME_SIZE] != 0;
    decision->value =
        (struct assay_bytes){value.data + HEAD_SIZE, value.len - HEAD_SIZE};
    return true;
}

bool store_decision_is_later(const struct store_decision *a,
                             const struct store_decision *b)
{
    if (a->at_s != b->at_s) {
        return a->at_s > b->at_s;
    }
    if (a->is_on != b->is_on) {
        return a->is_on;
    }
    if (a->value.len != b->value.len) {
        return a->value.len > b->value.len;
    }
    return a->value.len > 0 &&
           memcmp(a->value.data, b->value.data, a->value.len) > 0;
}

enum assay_err store_heard_get(struct store_view *view,
                               const struct assay_id *desk,
                               struct store_decision *decision)
{
    const struct key key = key_of(PART_DECISIONS, desk, decision);
    struct assay_bytes value;
    enum assay_err err =
        store_local_get(view, STORE_LOCAL_HEARD, bytes_of(&key), &value);

    if (err != ASSAY_OK) {
        return err;
    }
    return read_value(value, decision) ? ASSAY_OK : ASSAY_E_CORRUPT;
}

enum assay_err store_heard_next(struct store_view *view,
                                const struct assay_id *desk,
                                struct store_decision *decision)
{
    struct key key = key_of(PART_DECISIONS, desk, decision);
    enum assay_err err = step(view, &key, ID_AT);

    if (err != ASSAY_OK) {
        return err;
    }
    memcpy(decision->id.hash, key.bytes + ID_AT, ASSAY_ID_SIZE);
    return store_heard_get(view, desk, decision);
}

enum assay_err store_heard_next_desk(struct store_view *view,
                                     struct assay_id *desk)
{
    const struct store_decision last = {.sort = STORE_DECISION_END};
    struct key key = key_of(PART_DECISIONS, desk, &last);
    enum assay_err err = step(view, &key, 1);

    if (err == ASSAY_OK) {
        memcpy(desk->hash, key.bytes + 1, ASSAY_ID_SIZE);
    }
    return err;
}

enum assay_err store_heard_put(struct store_view *view,
                               const struct assay_id *desk,
                               const struct store_decision *decision)
{
    const struct key key = key_of(PART_DECISIONS, desk, decision);
    struct assay_buffer value = {0};
    uint8_t head[HEAD_SIZE];

    store_put_u64(head, decision->at_s);
    head[TIME_SIZE] = decision->is_on ? 1 : 0;
    assay_buffer_add(&value, (struct assay_bytes){head, sizeof(head)});
    assay_buffer_add(&value, decision->value);

    enum assay_err err = assay_buffer_err(&value);
    if (err == ASSAY_OK) {
        err = store_local_put(view, STORE_LOCAL_HEARD, bytes_of(&key),
                              assay_buffer_bytes(&value));
    }
    assay_buffer_clear(&value);
    return err == ASSAY_OK ? store_heard_touch(view) : err;
}

enum assay_err store_heard_set_waiting(struct store_view *view,
                                       const struct assay_id *desk,
                                       const struct store_decision *decision,
                                       bool waits)
{
    const struct key key = key_of(PART_WAITING, desk, decision);
    const uint8_t unused[TIME_SIZE] = {0};
    const enum assay_err err =
        waits ? store_local_put(view, STORE_LOCAL_HEARD, bytes_of(&key),
                                (struct assay_bytes){unused, sizeof(unused)})
              : store_local_del(view, STORE_LOCAL_HEARD, bytes_of(&key));

    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_heard_next_waiting(struct store_view *view,
                                        struct assay_id *desk,
                                        struct store_decision *decision)
{
    struct key key = key_of(PART_WAITING, desk, decision);
    enum assay_err err = step(view, &key, 1);

    if (err != ASSAY_OK) {
        return err;
    }
    memcpy(desk->hash, key.bytes + 1, ASSAY_ID_SIZE);
    decision->sort = (enum store_decision_sort)key.bytes[SORT_AT];
    memcpy(decision->id.hash, key.bytes + ID_AT, ASSAY_ID_SIZE);
    return store_heard_get(view, desk, decision);
}

enum assay_err store_heard_forget(struct store_view *view,
                                  const struct assay_id *desk)
{
    const struct store_decision none = {.at_s = 0};
    enum assay_err err = ASSAY_E_NOT_FOUND;

    for (enum part part = PART_DECISIONS;
         part <= PART_WAITING && err == ASSAY_E_NOT_FOUND; part++) {
        struct key key = key_of(part, desk, &none);

        while ((err = step(view, &key, SORT_AT)) == ASSAY_OK &&
               (err = store_local_del(view, STORE_LOCAL_HEARD,
                                      bytes_of(&key))) == ASSAY_OK) {
        }
    }
    return err == ASSAY_E_NOT_FOUND ? store_heard_touch(view) : err;
}

uint64_t store_heard_changes(struct store_view *view)
{
    struct assay_bytes value;

    return store_local_get(view, STORE_LOCAL_HEARD,
                           (struct assay_bytes){changes_key, 1},
                           &value) == ASSAY_OK &&
                   value.len == sizeof(uint64_t)
               ? store_get_u64(value.data)
               : 0;
}

enum assay_err store_heard_touch(struct store_view *view)
{
    uint8_t value[sizeof(uint64_t)];

    store_put_u64(value, store_heard_changes(view) + 1);
    return store_local_put(view, STORE_LOCAL_HEARD,
                           (struct assay_bytes){changes_key, 1},
                           (struct assay_bytes){value, sizeof(value)});
}

bool store_heard_read(struct assay_bytes key, struct assay_bytes value,
                      struct assay_id *desk_out,
                      struct store_decision *decision_out)
{
    if (key.len != KEY_SIZE || key.data[0] != PART_DECISIONS) {
        return false;
    }
    memcpy(desk_out->hash, key.data + 1, ASSAY_ID_SIZE);
    decision_out->sort = (enum store_decision_sort)key.data[SORT_AT];
    memcpy(decision_out->id.hash, key.data + ID_AT, ASSAY_ID_SIZE);
    return read_value(value, decision_out);
}
