/* SPDX-License-Identifier: Apache-2.0 */
#include "partners.h"

#include "../local.h"
#include "../write/batch_internal.h"
#include "separations.h"

/* The key is the desk, the sort and the team. */
#define TEAM_AT (ASSAY_ID_SIZE + 1)
#define KEY_SIZE (TEAM_AT + ASSAY_ID_SIZE)

/* The value is the time, whether it has ended, the node, the name, a zero and
 * the address. */
#define ENDED_AT 8
#define NODE_AT 9
#define NAME_AT (NODE_AT + ASSAY_KEY_SIZE)
#define VALUE_MAX (NAME_AT + ASSAY_NAME_MAX + 1 + ASSAY_NAME_MAX)

#define DAY_S UINT64_C(86400)

static bool is_request(const struct store_partner *partner)
{
    return partner->sort >= STORE_ASKS_PARTNER;
}

/* RECORDS 15.3: "While a separation is in force, its team MUST NOT count
 * anybody through the partnership or alliance membership that the separation
 * ends." */
static bool is_in_force(struct store_view *view,
                        const struct store_partner *partner, uint64_t now_s)
{
    return is_request(partner)
               ? now_s <= partner->time_s + STORE_REQUEST_DAYS * DAY_S
               : !partner->is_ended && !store_separation_ends(view, partner);
}

static struct assay_bytes key_of(const struct store_partner *partner,
                                 uint8_t out[KEY_SIZE])
{
    memcpy(out, partner->desk.hash, ASSAY_ID_SIZE);
    out[ASSAY_ID_SIZE] = (uint8_t)partner->sort;
    memcpy(out + TEAM_AT, partner->team.hash, ASSAY_ID_SIZE);
    return (struct assay_bytes){out, KEY_SIZE};
}

static bool add_text(struct assay_bytes text, uint8_t *value, size_t *len)
{
    if (text.len > ASSAY_NAME_MAX ||
        (text.len > 0 && memchr(text.data, 0, text.len) != NULL)) {
        return false;
    }
    if (text.len > 0) {
        memcpy(value + *len, text.data, text.len);
    }
    *len += text.len;
    return true;
}

/* No bytes if a text does not fit. */
static struct assay_bytes value_of(const struct store_partner *partner,
                                   uint8_t out[VALUE_MAX])
{
    size_t len = NAME_AT;

    store_put_u64(out, partner->time_s);
    out[ENDED_AT] = partner->is_ended;
    memcpy(out + NODE_AT, partner->node.bytes, ASSAY_KEY_SIZE);
    if (!add_text(partner->name, out, &len)) {
        return ASSAY_BYTES_NONE;
    }
    out[len++] = 0;
    return add_text(partner->address, out, &len)
               ? (struct assay_bytes){out, len}
               : ASSAY_BYTES_NONE;
}

bool store_partner_read(struct assay_bytes key, struct assay_bytes value,
                        struct store_partner *partner_out)
{
    if (key.len != KEY_SIZE || value.len <= NAME_AT) {
        return false;
    }
    const uint8_t *name = value.data + NAME_AT;
    const uint8_t *zero = memchr(name, 0, value.len - NAME_AT);

    if (zero == NULL) {
        return false;
    }
    const size_t name_len = (size_t)(zero - name);

    *partner_out = (struct store_partner){
        .sort = (enum store_partner_sort)key.data[ASSAY_ID_SIZE],
        .time_s = store_get_u64(value.data),
        .is_ended = value.data[ENDED_AT] != 0,
        .name = {name, name_len},
        .address = {zero + 1, value.len - NAME_AT - name_len - 1}};
    memcpy(partner_out->desk.hash, key.data, ASSAY_ID_SIZE);
    memcpy(partner_out->team.hash, key.data + TEAM_AT, ASSAY_ID_SIZE);
    memcpy(partner_out->node.bytes, value.data + NODE_AT, ASSAY_KEY_SIZE);
    return true;
}

enum assay_err store_partner_find_any(struct store_view *view,
                                      struct store_partner *partner)
{
    uint8_t room[KEY_SIZE];
    const struct assay_bytes key = key_of(partner, room);
    struct assay_bytes value;
    enum assay_err err =
        store_local_get(view, STORE_LOCAL_PARTNERS, key, &value);

    return err != ASSAY_OK || store_partner_read(key, value, partner)
               ? err
               : ASSAY_E_CORRUPT;
}

static enum assay_err delete_entry(struct store_batch *batch,
                                   const struct store_partner *partner)
{
    uint8_t key[KEY_SIZE];

    return store_local_del(&batch->view, STORE_LOCAL_PARTNERS,
                           key_of(partner, key));
}

static enum assay_err make_room(struct store_batch *batch,
                                const struct store_partner *partner)
{
    const size_t max =
        is_request(partner) ? STORE_REQUESTS_MAX : STORE_PARTNERS_MAX;
    struct store_partner other = {.desk = partner->desk, .sort = partner->sort};
    size_t count = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && count < max) {
        err = store_partner_next_any(&batch->view, &other);
        if (err == ASSAY_OK && is_request(&other) &&
            !is_in_force(&batch->view, &other, batch->now_s)) {
            err = delete_entry(batch, &other);
        } else if (err == ASSAY_OK) {
            count += !assay_id_equal(&other.team, &partner->team);
        }
    }
    if (err == ASSAY_OK) {
        return ASSAY_E_LIMIT;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* In the same second the larger value wins, so an end does, and two ledgers
 * come to the same entry. */
static bool is_later(struct assay_bytes value, const struct store_partner *old)
{
    uint8_t room[VALUE_MAX];
    const struct assay_bytes before = value_of(old, room);

    if (before.data == NULL) {
        return true;
    }
    const int order = memcmp(value.data, before.data,
                             value.len < before.len ? value.len : before.len);

    return order > 0 || (order == 0 && value.len > before.len);
}

enum assay_err store_partner_merge(struct store_batch *batch,
                                   const struct store_partner *partner)
{
    uint8_t key[KEY_SIZE];
    uint8_t room[VALUE_MAX];
    const struct assay_bytes value = value_of(partner, room);
    struct store_partner old = *partner;
    enum assay_err err = value.len == 0
                             ? ASSAY_E_LIMIT
                             : store_partner_find_any(&batch->view, &old);

    if (err == ASSAY_OK && !is_later(value, &old)) {
        return ASSAY_E_EXISTS;
    }
    if (err == ASSAY_E_NOT_FOUND) {
        err = make_room(batch, partner);
    }
    return err == ASSAY_OK ? store_local_put(&batch->view, STORE_LOCAL_PARTNERS,
                                             key_of(partner, key), value)
                           : err;
}

enum assay_err store_partner_put(struct store_batch *batch,
                                 const struct store_partner *partner)
{
    struct store_partner old = *partner;
    struct store_partner made = *partner;

    made.time_s = batch->now_s;
    if (store_partner_find_any(&batch->view, &old) == ASSAY_OK &&
        old.time_s >= made.time_s) {
        made.time_s = old.time_s + 1;
    }
    return store_partner_merge(batch, &made);
}

enum assay_err store_partner_end(struct store_batch *batch,
                                 const struct store_partner *partner)
{
    struct store_partner old = *partner;
    const enum assay_err err =
        is_request(&old) ? store_partner_find(&batch->view, batch->now_s, &old)
                         : store_partner_find_any(&batch->view, &old);

    if (err != ASSAY_OK) {
        return err;
    }
    if (old.is_ended) {
        return ASSAY_E_NOT_FOUND;
    }
    old.is_ended = true;
    return is_request(&old) ? delete_entry(batch, &old)
                            : store_partner_put(batch, &old);
}

enum assay_err store_partner_find(struct store_view *view, uint64_t now_s,
                                  struct store_partner *partner)
{
    struct store_partner found = *partner;
    enum assay_err err = store_partner_find_any(view, &found);

    if (err == ASSAY_OK && !is_in_force(view, &found, now_s)) {
        return ASSAY_E_NOT_FOUND;
    }
    *partner = found;
    return err;
}

enum assay_err store_partner_next(struct store_view *view, uint64_t now_s,
                                  struct store_partner *partner)
{
    enum assay_err err;

    do {
        err = store_partner_next_any(view, partner);
    } while (err == ASSAY_OK && !is_in_force(view, partner, now_s));
    return err;
}

enum assay_err store_partner_next_any(struct store_view *view,
                                      struct store_partner *partner)
{
    /* The smallest key above another is that key and one more byte. */
    uint8_t from[KEY_SIZE + 1] = {0};
    struct assay_bytes key;
    struct assay_bytes value;

    (void)key_of(partner, from);
    enum assay_err err = store_local_next(
        view, STORE_LOCAL_PARTNERS, (struct assay_bytes){from, sizeof(from)},
        &key, &value);
    if (err != ASSAY_OK) {
        return err;
    }
    if (key.len < TEAM_AT || memcmp(key.data, from, TEAM_AT) != 0) {
        return ASSAY_E_NOT_FOUND;
    }
    return store_partner_read(key, value, partner) ? ASSAY_OK : ASSAY_E_CORRUPT;
}

enum assay_err store_partners_forget(struct store_batch *batch,
                                     const struct assay_id *desk)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;

    for (int sort = STORE_PARTNER;
         err == ASSAY_E_NOT_FOUND && sort <= STORE_ASKS_MOVE; sort++) {
        struct store_partner entry = {.desk = *desk,
                                      .sort = (enum store_partner_sort)sort};

        do {
            err = store_partner_next_any(&batch->view, &entry);
            err = err == ASSAY_OK ? delete_entry(batch, &entry) : err;
        } while (err == ASSAY_OK);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}
