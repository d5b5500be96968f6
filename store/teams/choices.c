/* SPDX-License-Identifier: Apache-2.0 */
#include "choices.h"

#include "../erased.h"
#include "../local.h"
#include "../write/batch_internal.h"
#include "omitted.h"
#include "protocol/buffer.h"
#include "system/array.h"

#define TIME_SIZE 8

_Static_assert((int)STORE_CHOICE_HIDDEN == STORE_LOCAL_HIDDEN &&
                   (int)STORE_CHOICE_TEAM == STORE_LOCAL_SHOWN &&
                   (int)STORE_CHOICE_RELEASED == STORE_LOCAL_RELEASED &&
                   (int)STORE_CHOICE_DOMAIN == STORE_LOCAL_DOMAIN,
               "a list is a tag");

static struct assay_bytes key_of(const struct assay_id *id)
{
    return (struct assay_bytes){id->hash, sizeof(id->hash)};
}

static enum assay_err read_choice(struct assay_bytes key,
                                  struct assay_bytes value,
                                  struct store_choice *choice_out)
{
    if (key.len != ASSAY_ID_SIZE || value.len < TIME_SIZE) {
        return ASSAY_E_CORRUPT;
    }
    memmove(choice_out->id.hash, key.data, ASSAY_ID_SIZE);
    choice_out->since_s = store_get_u64(value.data);
    choice_out->value =
        (struct assay_bytes){value.data + TIME_SIZE, value.len - TIME_SIZE};
    return ASSAY_OK;
}

static bool travels(enum store_choice_list list)
{
    return (store_contents_of_tag(list)->carriers & STORE_BY_DESK) != 0;
}

static struct assay_bytes undone_key(enum store_choice_list list,
                                     const struct assay_id *id,
                                     uint8_t out[1 + ASSAY_ID_SIZE])
{
    out[0] = (uint8_t)list;
    memcpy(out + 1, id->hash, ASSAY_ID_SIZE);
    return (struct assay_bytes){out, 1 + ASSAY_ID_SIZE};
}

/* That a choice was undone is noted, so that an older list doesn't redo it. */
static enum assay_err write_choice(struct store_view *view,
                                   enum store_choice_list list,
                                   const struct store_decision *decision)
{
    const enum store_local_tag tag = (enum store_local_tag)list;
    struct assay_buffer entry = {0};
    uint8_t key[1 + ASSAY_ID_SIZE];
    uint8_t since[TIME_SIZE];
    enum assay_err err;

    store_put_u64(since, decision->at_s);
    assay_buffer_add(&entry, (struct assay_bytes){since, sizeof(since)});
    assay_buffer_add(&entry, decision->value);
    err = assay_buffer_err(&entry);
    if (err == ASSAY_OK) {
        err = decision->is_on
                  ? store_local_put(view, tag, key_of(&decision->id),
                                    assay_buffer_bytes(&entry))
                  : store_local_del(view, tag, key_of(&decision->id));
    }
    assay_buffer_clear(&entry);
    if (travels(list) && !decision->is_on &&
        (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND)) {
        err = store_local_put(view, STORE_LOCAL_UNDONE,
                              undone_key(list, &decision->id, key),
                              (struct assay_bytes){since, sizeof(since)});
    }
    return err == ASSAY_OK && travels(list) ? store_heard_touch(view) : err;
}

/* A time that is later than all that is known about an id, whatever the clocks
 * say; and whether the id is chosen, here or for a desk. */
static uint64_t next_time(struct store_batch *batch,
                          enum store_choice_list list,
                          const struct assay_id *id, bool *is_chosen_out)
{
    const bool hides = list == STORE_CHOICE_HIDDEN;
    struct store_view *view = &batch->view;
    struct store_decision known = {.sort = list == STORE_CHOICE_RELEASED
                                               ? STORE_DECISION_RELEASED
                                               : STORE_DECISION_HIDDEN,
                                   .id = *id};
    struct store_erased erased;
    struct assay_id desk = {{0}};
    uint64_t at_s = batch->now_s;

    *is_chosen_out = false;
    if (store_choice_last(view, list, &known) == ASSAY_OK) {
        *is_chosen_out = known.is_on;
        at_s = known.at_s < at_s ? at_s : known.at_s + 1;
    }
    if (hides && store_erased_get(view, id, &erased) == ASSAY_OK &&
        erased.order == STORE_ORDER_LIFT && erased.at_s > at_s) {
        at_s = erased.at_s;
    }
    while (store_heard_next_desk(view, &desk) == ASSAY_OK) {
        if (store_heard_get(view, &desk, &known) == ASSAY_OK) {
            at_s = known.at_s < at_s ? at_s : known.at_s + 1;
            *is_chosen_out |=
                hides && store_choice_desk_hides(view, &desk, id) == ASSAY_OK;
        }
    }
    return at_s;
}

enum assay_err store_choice_put(struct store_batch *batch,
                                enum store_choice_list list,
                                const struct assay_id *id,
                                struct assay_bytes value)
{
    bool is_chosen = false;
    const struct store_decision decision = {
        .id = *id,
        .at_s = list == STORE_CHOICE_DOMAIN
                    ? batch->now_s
                    : next_time(batch, list, id, &is_chosen),
        .is_on = true,
        .value = value};

    return write_choice(&batch->view, list, &decision);
}

enum assay_err store_choice_remove(struct store_batch *batch,
                                   enum store_choice_list list,
                                   const struct assay_id *id)
{
    bool is_chosen = true;
    const struct store_decision decision = {
        .id = *id,
        .at_s = travels(list) ? next_time(batch, list, id, &is_chosen) : 0};

    return is_chosen ? write_choice(&batch->view, list, &decision)
                     : ASSAY_E_NOT_FOUND;
}

enum assay_err store_choice_get(struct store_view *view,
                                enum store_choice_list list,
                                const struct assay_id *id,
                                struct store_choice *choice_out)
{
    struct assay_bytes value;
    enum assay_err err =
        store_local_get(view, (enum store_local_tag)list, key_of(id), &value);

    return err == ASSAY_OK ? read_choice(key_of(id), value, choice_out) : err;
}

enum assay_err store_choice_next(struct store_view *view,
                                 enum store_choice_list list,
                                 struct store_choice *choice)
{
    uint8_t above[ASSAY_ID_SIZE + 1] = {0};
    struct assay_bytes key;
    struct assay_bytes value;
    enum assay_err err;

    memcpy(above, choice->id.hash, ASSAY_ID_SIZE);
    err = store_local_next(view, (enum store_local_tag)list,
                           (struct assay_bytes){above, sizeof(above)}, &key,
                           &value);
    return err == ASSAY_OK ? read_choice(key, value, choice) : err;
}

/* ASSAY_E_NOT_FOUND if the choice was never undone. */
static enum assay_err undone_at(struct store_view *view,
                                enum store_choice_list list,
                                const struct assay_id *id, uint64_t *at_s_out)
{
    uint8_t key[1 + ASSAY_ID_SIZE];
    struct assay_bytes value;
    const enum assay_err err = store_local_get(
        view, STORE_LOCAL_UNDONE, undone_key(list, id, key), &value);

    if (err != ASSAY_OK || value.len != TIME_SIZE) {
        return err != ASSAY_OK ? err : ASSAY_E_CORRUPT;
    }
    *at_s_out = store_get_u64(value.data);
    return ASSAY_OK;
}

enum assay_err store_choice_last(struct store_view *view,
                                 enum store_choice_list list,
                                 struct store_decision *decision)
{
    struct store_choice choice = {.since_s = 0};
    uint64_t undone_s = 0;
    const enum assay_err undone =
        undone_at(view, list, &decision->id, &undone_s);
    const enum assay_err err =
        store_choice_get(view, list, &decision->id, &choice);

    if (err != ASSAY_OK && (err != ASSAY_E_NOT_FOUND || undone != ASSAY_OK)) {
        return err == ASSAY_E_NOT_FOUND ? undone : err;
    }
    decision->is_on = err == ASSAY_OK;
    decision->at_s = choice.since_s > undone_s ? choice.since_s : undone_s;
    decision->value = choice.value;
    return ASSAY_OK;
}

enum assay_err store_choice_take(struct store_batch *batch,
                                 enum store_choice_list list,
                                 const struct store_decision *theirs)
{
    struct store_decision ours = {.id = theirs->id};
    const enum assay_err err = store_choice_last(&batch->view, list, &ours);

    return err == ASSAY_E_NOT_FOUND ||
                   (err == ASSAY_OK && store_decision_is_later(theirs, &ours))
               ? write_choice(&batch->view, list, theirs)
               : err;
}

enum assay_err store_choice_desk_hides(struct store_view *view,
                                       const struct assay_id *desk,
                                       const struct assay_id *id)
{
    struct store_decision heard = {.sort = STORE_DECISION_HIDDEN};
    uint64_t undone_s = 0;
    enum assay_err err;

    if (id == NULL) {
        return store_heard_next(view, desk, &heard);
    }
    heard.id = *id;
    err = store_heard_get(view, desk, &heard);
    if (err == ASSAY_OK && store_decision_is_limit(&heard)) {
        return ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK && heard.is_on) {
        err = undone_at(view, STORE_CHOICE_HIDDEN, id, &undone_s);
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    return err == ASSAY_OK && (!heard.is_on || undone_s > heard.at_s)
               ? ASSAY_E_NOT_FOUND
               : err;
}

static enum assay_err list_chosen(struct store_view *view,
                                  struct assay_buffer *ids)
{
    struct store_choice choice = {0};
    enum assay_err err;

    while ((err = store_choice_next(view, STORE_CHOICE_HIDDEN, &choice)) ==
           ASSAY_OK) {
        SYSTEM_ARRAY_ADD(ids, choice.id);
    }
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(ids) : err;
}

enum assay_err store_choice_list_heard(struct store_view *view,
                                       const struct assay_id *desk,
                                       struct assay_buffer *ids)
{
    struct store_decision heard = {.sort = STORE_DECISION_HIDDEN};
    enum assay_err err;

    while ((err = store_heard_next(view, desk, &heard)) == ASSAY_OK) {
        SYSTEM_ARRAY_ADD(ids, heard.id);
    }
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(ids) : err;
}

enum assay_err store_choice_list_hidden(struct store_view *view,
                                        struct assay_buffer *ids)
{
    struct assay_id desk = {{0}};
    enum assay_err err = list_chosen(view, ids);

    while (err == ASSAY_OK &&
           (err = store_heard_next_desk(view, &desk)) == ASSAY_OK) {
        err = store_choice_list_heard(view, &desk, ids);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_choice_list_ever_hidden(struct store_view *view,
                                             struct assay_buffer *ids)
{
    /* With a zero byte at the end: the least key behind an id. */
    uint8_t from[1 + ASSAY_ID_SIZE + 1] = {STORE_CHOICE_HIDDEN};
    struct assay_bytes key;
    struct assay_bytes value;
    enum assay_err err = list_chosen(view, ids);

    while (err == ASSAY_OK &&
           (err = store_local_next(view, STORE_LOCAL_UNDONE,
                                   (struct assay_bytes){from, sizeof(from)},
                                   &key, &value)) == ASSAY_OK &&
           key.len == 1 + ASSAY_ID_SIZE && key.data[0] == STORE_CHOICE_HIDDEN) {
        if (memcmp(key.data, from, key.len) <= 0) {
            return ASSAY_E_CORRUPT;
        }
        memcpy(from, key.data, key.len);
        assay_buffer_add(ids, (struct assay_bytes){from + 1, ASSAY_ID_SIZE});
    }
    return err == ASSAY_OK || err == ASSAY_E_NOT_FOUND ? assay_buffer_err(ids)
                                                       : err;
}
