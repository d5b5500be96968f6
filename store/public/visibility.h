/* SPDX-License-Identifier: Apache-2.0 */
/*
 * visibility.h - decides which records a reading room shows.
 * records.c and docs/operators/site.md have the rules. Pages ask through
 * present/readers/visit.h. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_VISIBILITY_H
#define ASSAY_STORE_PUBLIC_VISIBILITY_H

#include "../chain/withheld.h"
#include "../chain/wordings.h"
#include "../teams/choices.h"
#include "../teams/follows.h"
#include "protocol/buffer.h"

/* An answer to an objection to a verdict on a claim is three steps deep. */
#define STORE_REPLY_DEPTH_MAX 16

/* Enough for the teams on one page. */
#define STORE_LAST_TEAMS_MAX 64

struct assay_id_entry;

/* Set ledger, view and team, and leave the rest zero. */
struct store_visibility {
    struct store_ledger *ledger;
    struct store_view *view;     /* With all bodies. */
    const struct assay_id *team; /* A desk's room; NULL: the ledger's. */
    uint64_t past_s;     /* Set it to add the teams that were counted then. */
    bool ignores_covers; /* Set it to ask as if nothing were hidden or down. */
    bool ignores_hidden_teams; /* Set it if only records are to be covered. */
    bool admits_fallen_originals; /* For signing their copies again. */
    /* Set it to get a damaged check without its changed texts, where it would
     * be left out. A takedown must get through, and so must its preview. */
    bool shows_damaged_checks;
    enum assay_err err; /* The first failure. Nothing is shown after it. */
    bool has_teams;     /* They are read late: a cached answer needs none. */
    bool has_own;
    bool has_hiding;
    bool hides_anything;
    bool knows_covers; /* These eight are cover.c's. */
    bool may_cover;
    bool has_takedowns;
    bool has_removals;
    bool has_erasures;
    bool has_awaited;
    struct assay_id_entry *uncovered; /* Each entry is malloc'ed. */
    struct store_lineage untouched;   /* Wordings without any decision. */
    struct assay_id_entry *judged;    /* late.c's; each entry is malloc'ed. */
    bool knows_lost_files;            /* These two are file_cover.c's. */
    struct assay_buffer lost_files;
    struct assay_id last_teams[STORE_LAST_TEAMS_MAX]; /* Those asked about, */
    unsigned last_shows[STORE_LAST_TEAMS_MAX];        /* and the answers. */
    struct store_teams own;
    struct store_teams chosen; /* By the room's desks, and these themselves. */
    struct assay_buffer counted; /* Ids of the teams whose verdicts show. */
};

void store_visibility_clear(struct store_visibility *visibility);

/* After ASSAY_E_CORRUPT, forgets that and all that it knows about covers. */
void store_visibility_recover(struct store_visibility *visibility);

typedef bool (*store_visibility_ask_fn)(struct store_visibility *visibility,
                                        const struct assay_record *record);

/* Returns what ask says. A link that decides no wording or rating must not
 * carry the damage of one check to another, so there damage just means no. */
bool store_visibility_ask_apart(struct store_visibility *visibility,
                                const struct assay_record *record,
                                store_visibility_ask_fn ask);

/* Empties one of its tables. */
void store_visibility_forget(struct assay_id_entry **table);

/* What the room shows of a team, as bits of enum store_shows. */
unsigned store_visibility_of_team(struct store_visibility *visibility,
                                  const struct assay_id *team);

/* The teams whose verdicts it shows. */
const struct assay_id *
store_visibility_teams(struct store_visibility *visibility, size_t *count_out);

/* Adds what tells this room from others of the same view (../view_cache.h). */
void store_visibility_cache_key(struct store_visibility *visibility,
                                struct assay_buffer *key);

/* Whether this is a team's room, alone or with other desks at home. */
bool store_visibility_is_room_of(struct store_visibility *visibility,
                                 const struct assay_id *team);

/* When an operator last hid this very record, or showed it again; else 0. */
uint64_t store_visibility_decided_at(struct store_visibility *visibility,
                                     const struct assay_id *id);

/* The stored reason of that decision, which the view lends. */
struct assay_bytes store_visibility_reason(struct store_visibility *visibility,
                                           const struct assay_id *id);

/* Whether a list has an entry for the id. */
bool store_visibility_has(struct store_visibility *visibility,
                          enum store_choice_list list,
                          const struct assay_id *id);

/* False only if no record is hidden in this room. */
bool store_visibility_hides_anything(struct store_visibility *visibility);

/* Notes a failure, and returns whether err is ASSAY_OK. ASSAY_E_NOT_FOUND is
 * not a failure. */
bool store_visibility_is_ok(struct store_visibility *visibility,
                            enum assay_err err);

/* Whether a record stands, and who speaks in it. */
struct assay_validity_result
store_visibility_judge(struct store_visibility *visibility,
                       const struct assay_record *record,
                       struct assay_validity **validity_out);

/* The team that speaks in a record; false if that is not known. */
bool store_visibility_find_team(struct store_visibility *visibility,
                                const struct assay_record *record,
                                struct assay_id *team_out);

/* As store_why_withheld, with the reasons that depend on the room. */
unsigned store_visibility_withholds(struct store_visibility *visibility,
                                    const struct assay_record *record,
                                    unsigned asked);

/* Whether the room shows a record. A claim that is taken down still stands
 * there, without its body, while the room shows another desk's verdict on it.
 */
bool store_visibility_shows(struct store_visibility *visibility,
                            const struct assay_record *record);

/* The same, or it is public and may have been shown once: an old byline, or
 * what a revoked key has signed. */
bool store_visibility_may_have_shown(struct store_visibility *visibility,
                                     const struct assay_record *record);

/* Whether pages may read a record's body: that of a shown record, or a name,
 * which stands beside a stranger's record that was passed on. */
bool store_visibility_gives_body(struct store_visibility *visibility,
                                 const struct assay_record *record);

/* Whether a record is no draft, whatever the room withholds. */
bool store_visibility_is_published(struct store_visibility *visibility,
                                   const struct assay_record *record);

/* Whether a record stands, and was not retracted. */
bool store_visibility_upholds(struct store_visibility *visibility,
                              const struct assay_record *record);

/* Whether it is another desk's claim that fell with a revoked key. A room
 * withholds its words. */
bool store_visibility_is_fallen_claim(struct store_visibility *visibility,
                                      const struct assay_record *record);

#endif
