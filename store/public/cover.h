/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cover.h - whether a record is taken down, hidden or late in a room, and by
 * what. Failures are noted in the visibility. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_COVER_H
#define ASSAY_STORE_PUBLIC_COVER_H

#include "../chain/takedown.h"
#include "../fact_check/belonging.h"
#include "visibility.h"

/* Several can hold at once; undoing one leaves the others. */
struct store_cover {
    bool is_taken_down;             /* Or its own team's change is awaited. */
    struct store_takedown takedown; /* Of several, the oldest. */
    /* Nothing covers it but the takedown of a version of which it is an edit.
     */
    bool is_down_only_as_edit;
    bool is_hidden;         /* By an operator, without a signature. */
    struct assay_id hidden; /* The record or team that was named. */
    uint64_t hidden_s;
    bool is_stale_copy; /* Hidden by the rule of ../chain/stale_copy.h. */
    bool is_borrowed;   /* Hidden by the rule of borrowed_words.h. */
    bool is_replaced;   /* Hidden with the wording that replaces it. */
    bool is_copy;       /* Hidden with a wording that was blacked out since. */
    bool is_late;       /* A removal or an operator's order had not seen it. */
    bool needs_editor;  /* It was a signed removal (late.h). */
};

static inline bool store_cover_is_any(struct store_cover cover)
{
    return cover.is_taken_down || cover.is_hidden || cover.is_late;
}

/* Whether somebody has to read a record and decide about it. The black-out of a
 * hidden check is no edit: undoing the order shows its copies. */
static inline bool store_cover_is_late_edit(struct store_cover cover)
{
    return cover.needs_editor || (cover.is_late && !cover.is_copy);
}

/* Whether any holds: for the record itself, for what it is on, or through
 * another wording. It does not ask whether the room would show the record
 * otherwise. cover_out may be NULL. */
bool store_cover_find(struct store_visibility *visibility,
                      const struct assay_record *record,
                      struct store_cover *cover_out);

/* The same by id; false if the record is not held. */
bool store_cover_find_id(struct store_visibility *visibility,
                         const struct assay_id *id,
                         struct store_cover *cover_out);

/* A visibility in which only records are covered, and no whole teams: what a
 * desk's own commands and exports go by. team may be NULL. Clear it. */
struct store_visibility store_cover_visibility(struct store_view *view,
                                               const struct assay_id *team);

/* One question to such a visibility. After a failure, the record is hidden. */
struct store_cover store_cover_of(struct store_view *view,
                                  const struct assay_id *team,
                                  const struct assay_id *id);

/* Whether a record's earlier version is hidden for a reason of its own. */
bool store_cover_is_hidden_apart(struct store_visibility *visibility,
                                 const struct assay_id *version,
                                 const struct assay_id *id);

/* Whether a decision on that very id passes along a bond to a record. */
bool store_cover_is_decided(struct store_visibility *visibility,
                            const struct assay_record *record,
                            enum store_bond bond, const struct assay_id *id);

/* False only if nothing is covered in this room. */
bool store_cover_is_possible(struct store_visibility *visibility);

#endif
