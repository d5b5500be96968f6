/* SPDX-License-Identifier: Apache-2.0 */
#include "room_notes.h"

#include "choices.h"
#include "protocol/check.h"
#include "protocol/key.h"

/* The sort and the id, with which the stored value begins. */
#define HEAD_SIZE (1 + ASSAY_ID_SIZE)

static struct assay_id key_of(const struct store_room_note *note)
{
    uint8_t head[HEAD_SIZE] = {(uint8_t)note->sort};
    struct assay_id key;

    memcpy(head + 1, note->id.hash, ASSAY_ID_SIZE);
    assay_hash((struct assay_bytes){head, sizeof(head)}, key.hash);
    return key;
}

/* False for a confirmed site, whose value begins with a letter. */
static bool read_note(struct assay_bytes stored,
                      struct store_room_note *note_out)
{
    if (stored.len < HEAD_SIZE || stored.data[0] == 0 ||
        stored.data[0] > STORE_NOTE_FORMER) {
        return false;
    }
    note_out->sort = stored.data[0];
    memcpy(note_out->id.hash, stored.data + 1, ASSAY_ID_SIZE);
    note_out->value =
        (struct assay_bytes){stored.data + HEAD_SIZE, stored.len - HEAD_SIZE};
    return true;
}

enum assay_err store_room_note_get(struct store_view *view,
                                   struct store_room_note *note)
{
    const struct assay_id key = key_of(note);
    struct store_choice choice;
    const enum assay_err err =
        store_choice_get(view, STORE_CHOICE_DOMAIN, &key, &choice);

    return err == ASSAY_OK && !read_note(choice.value, note) ? ASSAY_E_NOT_FOUND
                                                             : err;
}

enum assay_err store_room_note_next(struct store_view *view,
                                    struct store_room_note *note)
{
    struct store_choice choice = {.since_s = 0};
    enum assay_err err;

    if (note->sort != 0) {
        choice.id = key_of(note);
    }
    while ((err = store_choice_next(view, STORE_CHOICE_DOMAIN, &choice)) ==
           ASSAY_OK) {
        struct store_room_note next;

        /* With a damaged id, the next call would go back. */
        if (read_note(choice.value, &next) &&
            memcmp(key_of(&next).hash, choice.id.hash, ASSAY_ID_SIZE) == 0) {
            *note = next;
            break;
        }
    }
    return err;
}

enum assay_err store_room_note_put(struct store_batch *batch,
                                   const struct store_room_note *note)
{
    const struct assay_id key = key_of(note);
    uint8_t stored[HEAD_SIZE + STORE_ROOM_NOTE_MAX] = {(uint8_t)note->sort};

    ASSAY_CHECK(note->value.len <= STORE_ROOM_NOTE_MAX);
    memcpy(stored + 1, note->id.hash, ASSAY_ID_SIZE);
    if (note->value.len > 0) {
        memcpy(stored + HEAD_SIZE, note->value.data, note->value.len);
    }
    return store_choice_put(
        batch, STORE_CHOICE_DOMAIN, &key,
        (struct assay_bytes){stored, HEAD_SIZE + note->value.len});
}

enum assay_err store_room_note_remove(struct store_batch *batch,
                                      const struct store_room_note *note)
{
    const struct assay_id key = key_of(note);

    return store_choice_remove(batch, STORE_CHOICE_DOMAIN, &key);
}
