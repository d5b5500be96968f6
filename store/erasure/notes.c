/* SPDX-License-Identifier: Apache-2.0 */
#include "notes.h"

#include "../desk/imports.h"
#include "../internal.h"
#include "../local.h"
#include "../teams/choices.h"
#include "../teams/omitted.h"
#include "protocol/buffer.h"
#include "takedown_notes.h"

#define TIME_SIZE 8

/* A note's reason begins with a tag of the table local. */
#define MARK_SIZE (1 + STORE_MARK_KEY_SIZE + STORE_MARK_ORIGIN_SIZE)

static enum assay_err add_mark(struct store_erasures *list,
                               struct assay_bytes key,
                               const struct store_mark_value *mark)
{
    uint8_t reason[MARK_SIZE];
    const struct store_erased note = {.id = mark->record,
                                      .reason = {reason, sizeof(reason)}};

    memcpy(reason, key.data, key.len);
    memcpy(reason + key.len, mark->origin, sizeof(mark->origin));
    return store_erasures_add(list, &note);
}

/* id is the last part of key; value is a time and a reason. */
static enum assay_err add_choice(struct store_erasures *list,
                                 enum store_choice_list tag, const uint8_t *id,
                                 struct assay_bytes value)
{
    struct store_erased note = {.at_s = store_get_u64(value.data)};
    struct assay_buffer reason = {0};

    memcpy(note.id.hash, id, ASSAY_ID_SIZE);
    assay_buffer_add_byte(&reason, (uint8_t)tag);
    assay_buffer_add(&reason, (struct assay_bytes){value.data + TIME_SIZE,
                                                   value.len - TIME_SIZE});
    note.reason = assay_buffer_bytes(&reason);

    const enum assay_err err =
        reason.has_failed ? ASSAY_E_NOMEM : store_erasures_add(list, &note);
    assay_buffer_clear(&reason);
    return err;
}

enum assay_err store_erasures_add_local(struct store_erasures *list,
                                        struct assay_bytes key,
                                        struct assay_bytes value)
{
    struct store_mark_value mark;

    if (key.len == 0 || value.len < TIME_SIZE ||
        !store_contents_carries(
            STORE_BY_ERASURES_EXPORT, key.data[0],
            (struct assay_bytes){key.data + 1, key.len - 1})) {
        return ASSAY_OK;
    }
    if (key.data[0] == STORE_LOCAL_IMPORTED) {
        if (value.len != sizeof(mark)) {
            return ASSAY_OK;
        }
        memcpy(&mark, value.data, sizeof(mark));
        return add_mark(list, key, &mark);
    }
    /* The key of a choice ends with its list and its id. */
    const uint8_t *id = key.data + key.len - ASSAY_ID_SIZE;

    return add_choice(list, (enum store_choice_list)id[-1], id, value);
}

bool store_erasures_has_mark(struct store_view *view, struct assay_bytes mark)
{
    struct store_erased entry;
    struct assay_id id;

    if (mark.len < sizeof(id)) {
        return false;
    }
    memcpy(&id, mark.data, sizeof(id));
    return store_erased_get(view, &id, &entry) == ASSAY_OK &&
           (entry.order == STORE_ORDER_ERASE || entry.has_by);
}

static enum assay_err add_tag(struct store_erasures *list,
                              struct store_view *view, enum store_local_tag tag)
{
    uint8_t whole[STORE_KEY_MAX] = {(uint8_t)tag};
    struct assay_bytes from = {whole + 1, 0};
    struct assay_bytes key;
    struct assay_bytes value;
    enum assay_err err;

    while ((err = store_local_next(view, tag, from, &key, &value)) ==
           ASSAY_OK) {
        if (key.len + 2 >= sizeof(whole) ||
            (from.len > 0 && memcmp(key.data, from.data, key.len) <= 0)) {
            return ASSAY_E_CORRUPT;
        }
        /* A key and a zero byte: the least key behind it. */
        memcpy(whole + 1, key.data, key.len);
        whole[1 + key.len] = 0;
        from.len = key.len + 1;
        if (tag != STORE_LOCAL_IMPORTED ||
            store_erasures_has_mark(view, value)) {
            err = store_erasures_add_local(
                list, (struct assay_bytes){whole, 1 + key.len}, value);
        }
        if (err != ASSAY_OK) {
            return err;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_erasures_add_notes(struct store_erasures *list,
                                        struct store_view *view,
                                        enum store_carrier carrier)
{
    enum store_local_tag tag = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && store_contents_next_tag(carrier, &tag)) {
        if (tag != STORE_LOCAL_ERASED) { /* These are the list itself. */
            err = add_tag(list, view, tag);
        }
    }
    if (err == ASSAY_OK && carrier != STORE_BY_ERASURES_FOLDER) {
        err = store_takedown_notes_add(list, view);
    }
    return err;
}

enum assay_err store_erasures_take_note(struct store_batch *batch,
                                        const struct store_erased *note)
{
    const struct assay_bytes reason = note->reason;
    const uint8_t tag = reason.len > 0 ? reason.data[0] : 0;
    struct store_stand_in stand_in;

    if (store_takedown_notes_read(store_batch_view(batch), note, &stand_in)) {
        return store_takedown_notes_take(batch, &stand_in);
    }
    if (tag == STORE_LOCAL_IMPORTED && reason.len == MARK_SIZE) {
        struct store_mark_value mark = {.record = note->id};
        struct assay_id key = {{0}};

        memcpy(key.hash, reason.data + 1, STORE_MARK_KEY_SIZE);
        memcpy(mark.origin, reason.data + 1 + STORE_MARK_KEY_SIZE,
               sizeof(mark.origin));
        return store_import_take_mark(batch, &key, &mark);
    }
    if (tag == STORE_CHOICE_TEAM && reason.len == 2) {
        return store_omitted_take(
            batch,
            &(struct store_choice){note->id, note->at_s, {reason.data + 1, 1}});
    }
    if (tag == STORE_CHOICE_HIDDEN || tag == STORE_CHOICE_RELEASED) {
        const struct store_decision decision = {
            .id = note->id,
            .at_s = note->at_s,
            .is_on = tag == STORE_CHOICE_HIDDEN,
            .value = {reason.data + 1, reason.len - 1}};

        return store_choice_take(batch, (enum store_choice_list)tag, &decision);
    }
    return ASSAY_OK;
}
