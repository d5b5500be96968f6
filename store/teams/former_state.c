/* SPDX-License-Identifier: Apache-2.0 */
/* What is noted of the teams whose logs no tie brings. */
#include "former.h"

#include "../numbers.h"
#include "../write/batch_end.h"
#include "room_notes.h"

enum {
    IS_UNASKED = 1,
    IS_SHOWN = 2,
    IS_TIED = 4,
    HAS_COUNTED = 8,
    WAS_READ = 16,
    IS_SECOND_HAND = 32,
    IS_PRIVATE = 64,
    IS_DETOUR = 128
};
enum { IS_OFF = 1, ALLOWS_PRIVATE = 2 };

/* The flags and the time, before the room. */
#define HEAD_SIZE (1 + 8)
#define VALUE_MAX (HEAD_SIZE + STORE_FORMER_ROOM_SIZE)

static enum assay_err read_state(const struct store_room_note *note,
                                 struct store_former_state *state_out)
{
    const struct assay_bytes value = note->value;

    if (value.len < HEAD_SIZE || value.len >= VALUE_MAX) {
        return ASSAY_E_CORRUPT;
    }
    *state_out = (struct store_former_state){
        .team = note->id,
        .is_unasked = (value.data[0] & IS_UNASKED) != 0,
        .is_shown = (value.data[0] & IS_SHOWN) != 0,
        .is_tied = (value.data[0] & IS_TIED) != 0,
        .has_counted = (value.data[0] & HAS_COUNTED) != 0,
        .was_read = (value.data[0] & WAS_READ) != 0,
        .is_detour = (value.data[0] & IS_DETOUR) != 0,
        .is_second_hand = (value.data[0] & IS_SECOND_HAND) != 0,
        .allows_private = (value.data[0] & IS_PRIVATE) != 0,
        .cut_off_s = store_get_u64(value.data + 1)};
    memcpy(state_out->room, value.data + HEAD_SIZE, value.len - HEAD_SIZE);
    return ASSAY_OK;
}

static struct store_room_note note_of(const struct store_former_state *state,
                                      uint8_t space[VALUE_MAX])
{
    const size_t len = strlen(state->room);

    space[0] = (uint8_t)((state->is_unasked ? IS_UNASKED : 0) |
                         (state->is_shown ? IS_SHOWN : 0) |
                         (state->is_tied ? IS_TIED : 0) |
                         (state->has_counted ? HAS_COUNTED : 0) |
                         (state->was_read ? WAS_READ : 0) |
                         (state->is_detour ? IS_DETOUR : 0) |
                         (state->is_second_hand ? IS_SECOND_HAND : 0) |
                         (state->allows_private ? IS_PRIVATE : 0));
    store_put_u64(space + 1, state->cut_off_s);
    memcpy(space + HEAD_SIZE, state->room, len);
    return (struct store_room_note){
        STORE_NOTE_FORMER, state->team, {space, HEAD_SIZE + len}};
}

/* A write makes all kept pages and static files out of date. */
static enum assay_err put_if_changed(struct store_ledger *ledger,
                                     uint64_t now_s,
                                     const struct store_room_note *note)
{
    struct store_room_note stored = *note;
    struct store_view *view = NULL;
    struct store_batch *batch = NULL;
    const bool is_same =
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_room_note_get(view, &stored) == ASSAY_OK &&
        assay_bytes_equal(stored.value, note->value);

    store_view_end(view);
    if (is_same) {
        return ASSAY_OK;
    }
    const enum assay_err err = store_batch_begin(ledger, now_s, &batch);

    return err == ASSAY_OK
               ? store_batch_end(batch, store_room_note_put(batch, note))
               : err;
}

enum assay_err store_former_state_get(struct store_view *view,
                                      struct store_former_state *state)
{
    struct store_room_note note = {.sort = STORE_NOTE_FORMER,
                                   .id = state->team};
    const enum assay_err err = store_room_note_get(view, &note);

    return err == ASSAY_OK ? read_state(&note, state) : err;
}

enum assay_err store_former_state_next(struct store_view *view,
                                       struct store_former_state *state)
{
    const bool is_first = assay_id_equal(&state->team, &(struct assay_id){{0}});
    struct store_room_note note = {.sort = is_first ? 0 : STORE_NOTE_FORMER,
                                   .id = state->team};
    enum assay_err err;

    do {
        err = store_room_note_next(view, &note);
    } while (err == ASSAY_OK && note.sort != STORE_NOTE_FORMER);
    return err == ASSAY_OK ? read_state(&note, state) : err;
}

enum assay_err store_former_state_write(struct store_batch *batch,
                                        const struct store_former_state *state)
{
    uint8_t space[VALUE_MAX];
    const struct store_room_note note = note_of(state, space);

    return store_room_note_put(batch, &note);
}

enum assay_err store_former_state_put(struct store_ledger *ledger,
                                      uint64_t now_s,
                                      const struct store_former_state *state)
{
    uint8_t space[VALUE_MAX];
    const struct store_room_note note = note_of(state, space);

    return put_if_changed(ledger, now_s, &note);
}

enum assay_err store_former_state_remove(struct store_ledger *ledger,
                                         uint64_t now_s,
                                         const struct assay_id *team)
{
    const struct store_room_note note = {.sort = STORE_NOTE_FORMER,
                                         .id = *team};
    struct store_batch *batch = NULL;
    const enum assay_err err = store_batch_begin(ledger, now_s, &batch);

    return assay_allow_not_found(
        err == ASSAY_OK
            ? store_batch_end(batch, store_room_note_remove(batch, &note))
            : err);
}

struct store_former_settings store_former_settings(struct store_view *view)
{
    struct store_room_note note = {.sort = STORE_NOTE_ASKING};
    const bool has_note =
        store_room_note_get(view, &note) == ASSAY_OK && note.value.len > 0;
    const unsigned flags = has_note ? note.value.data[0] : 0;

    return (struct store_former_settings){.is_off = (flags & IS_OFF) != 0,
                                          .allows_private =
                                              (flags & ALLOWS_PRIVATE) != 0};
}

enum assay_err
store_former_settings_put(struct store_ledger *ledger, uint64_t now_s,
                          const struct store_former_settings *settings)
{
    const uint8_t flags =
        (uint8_t)((settings->is_off ? IS_OFF : 0) |
                  (settings->allows_private ? ALLOWS_PRIVATE : 0));

    return put_if_changed(ledger, now_s,
                          &(struct store_room_note){.sort = STORE_NOTE_ASKING,
                                                    .value = {&flags, 1}});
}
