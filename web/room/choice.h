/* SPDX-License-Identifier: Apache-2.0 */
/*
 * choice.h - decides which records a reading room shows. docs/operators/room.md
 * has the rules. Pages ask through visit.h.
 */
#ifndef ASSAY_WEB_ROOM_CHOICE_H
#define ASSAY_WEB_ROOM_CHOICE_H

#include "protocol/buffer.h"
#include "store/teams/choices.h"
#include "store/teams/follows.h"

/* Set ledger, view and team, and leave the rest zero. */
struct web_choice {
    struct store_ledger *ledger;
    struct store_view *view;     /* With all bodies. */
    const struct assay_id *team; /* As in the room. */
    enum assay_err err; /* The first failure. Nothing is shown after it. */
    bool has_teams;     /* They are read late: a cached answer needs none. */
    bool has_own;
    bool has_hiding;
    bool hides_anything;
    struct assay_id last_team; /* The last that was asked about, */
    unsigned last_shows;       /* and the answer. */
    struct store_teams own;
    struct store_teams chosen; /* By the room's desks, and these themselves. */
    struct assay_buffer counted; /* Ids of the teams whose verdicts show. */
};

void web_choice_clear(struct web_choice *choice);

/* What the room shows of a team, as bits of enum store_shows. */
unsigned web_choice_of_team(struct web_choice *choice,
                            const struct assay_id *team);

/* The teams whose verdicts it shows. */
const struct assay_id *web_choice_teams(struct web_choice *choice,
                                        size_t *count_out);

/* Whether a list has an entry for the id. */
bool web_choice_has(struct web_choice *choice, enum store_choice_list list,
                    const struct assay_id *id);

/* False only if no record is hidden in this room. */
bool web_choice_hides_anything(struct web_choice *choice);

/* Notes a failure, and returns whether err is ASSAY_OK. ASSAY_E_NOT_FOUND is
 * not a failure. */
bool web_choice_is_ok(struct web_choice *choice, enum assay_err err);

/* Whether the room shows a record. */
bool web_choice_shows(struct web_choice *choice,
                      const struct assay_record *record);

/* The same, or it is public and may have been shown once: an old byline, or
 * what a revoked key has signed. */
bool web_choice_may_have_shown(struct web_choice *choice,
                               const struct assay_record *record);

/* Whether pages may read a record's body: that of a shown record, or a name,
 * which stands beside a stranger's record that was passed on. */
bool web_choice_gives_body(struct web_choice *choice,
                           const struct assay_record *record);

bool web_choice_upholds(struct web_choice *choice,
                        const struct assay_record *record);

#endif
