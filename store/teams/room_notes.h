/* SPDX-License-Identifier: Apache-2.0 */
/*
 * room_notes.h - small entries that a room's pages depend on, and that its
 * mirrors need. Released mirrors refuse a new sort of entry. So these stand
 * among the confirmed sites, under hashes that no team's id equals. Errors are
 * the view's and the batch's. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_ROOM_NOTES_H
#define ASSAY_STORE_TEAMS_ROOM_NOTES_H

#include "../write/batch.h"

/* The numbers are stored. */
enum store_room_note_sort {
    STORE_NOTE_ANY_AWAITED = 1, /* These three are awaited.h's. */
    STORE_NOTE_AWAITED_CHANGE,
    STORE_NOTE_AWAITED_TAKEDOWN,
    STORE_NOTE_ASKING, /* These two are former.h's. */
    STORE_NOTE_FORMER
};

#define STORE_ROOM_NOTE_MAX 2400

struct store_room_note {
    enum store_room_note_sort sort;
    struct assay_id id;       /* What it is about; or zeros. */
    struct assay_bytes value; /* The view lends it. */
};

/* Fills in the value. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_room_note_get(struct store_view *view,
                                   struct store_room_note *note);

/* Moves to the next note, of any sort; begin with zeros. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_room_note_next(struct store_view *view,
                                    struct store_room_note *note);

ASSAY_MUST_CHECK
enum assay_err store_room_note_put(struct store_batch *batch,
                                   const struct store_room_note *note);
ASSAY_MUST_CHECK
enum assay_err store_room_note_remove(struct store_batch *batch,
                                      const struct store_room_note *note);

#endif
