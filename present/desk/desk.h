/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk.h - the ledger as a desk's members get it: with their own drafts, and
 * without those of other teams. Errors are the view's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_PRESENT_DESK_DESK_H
#define ASSAY_PRESENT_DESK_DESK_H

#include "store/fact_check/wordings.h"
#include "store/teams/follows.h"

/* Must not move between its begin and its end. A caller that has the views
 * already may fill it and lend them. */
struct present_desk {
    struct store_ledger *ledger;
    struct assay_id team;
    uint64_t now_s;
    bool counts_root; /* The root key is a member at work. */
    struct store_view *view;
    struct store_view *unmasked;
    struct store_teams counted; /* Besides trusted teams. */
};

/* How a record stands to the wordings of its claim. */
struct present_wording {
    struct assay_id current;
    bool is_earlier;   /* The record is on another wording. */
    bool is_stranded;  /* A verdict whose draft claim was reworded. */
    bool is_rewording; /* A new wording of a published claim. */
};

/* Needs the ledger and the team. End it also after a failure. */
ASSAY_MUST_CHECK
enum assay_err present_desk_begin(struct present_desk *desk);
void present_desk_end(struct present_desk *desk);

bool present_desk_has_signed(const struct present_desk *desk,
                             const struct assay_record *record);

/* Whether a record stands, was not withdrawn and can be read. */
bool present_is_live(struct store_view *view, struct store_row *row);

/* Moves a row to the claim that it bears on, which may be itself. */
bool present_move_to_claim(struct store_view *view, struct store_row *row);

/* Finds a claim's wordings. Only the desk's own drafts count. */
enum assay_err present_desk_wordings(const struct present_desk *desk,
                                     const struct assay_id *claim,
                                     struct store_wordings *wordings_out);

/* False if the record bears on no claim. */
bool present_desk_find_wording(const struct present_desk *desk,
                               const struct store_row *row,
                               struct present_wording *wording_out);

/* The record that made another public here: itself, or a later publication. */
struct store_row present_arrival_of(struct store_view *view,
                                    const struct store_row *row);

#endif
