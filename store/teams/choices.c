/* SPDX-License-Identifier: Apache-2.0 */
#include "choices.h"

#include "../local.h"
#include "../write/batch_internal.h"
#include "protocol/buffer.h"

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

enum assay_err store_choice_put(struct store_batch *batch,
                                enum store_choice_list list,
                                const struct assay_id *id,
                                struct assay_bytes value)
{
    struct assay_buffer entry = {0};
    uint8_t since[TIME_SIZE];
    enum assay_err err;

    store_put_u64(since, batch->now_s);
    assay_buffer_add(&entry, (struct assay_bytes){since, sizeof(since)});
    assay_buffer_add(&entry, value);
    err = assay_buffer_err(&entry);
    if (err == ASSAY_OK) {
        err = store_local_put(&batch->view, (enum store_local_tag)list,
                              key_of(id), assay_buffer_bytes(&entry));
    }
    assay_buffer_clear(&entry);
    return err;
}

enum assay_err store_choice_remove(struct store_batch *batch,
                                   enum store_choice_list list,
                                   const struct assay_id *id)
{
    return store_local_del(&batch->view, (enum store_local_tag)list,
                           key_of(id));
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
