/* SPDX-License-Identifier: Apache-2.0 */
/*
 * visit.h - one look into the reading room. Every page, feed and answer of the
 * API reads the ledger through a visit, so that this is the one place that
 * decides what the public sees. Errors are the view's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_PRESENT_READERS_VISIT_H
#define ASSAY_PRESENT_READERS_VISIT_H

#include "protocol/kinds/team.h"
#include "room.h"
#include "store/damaged.h"
#include "store/presented/read.h"
#include "system/arena.h"

/* For one thread. Must not move between its begin and its end. */
struct present_visit {
    const struct present_room *room;
    /* Gives a record's body only if the public may read it. */
    struct store_view *view;
    struct store_visibility *visibility;
    bool is_lent;             /* The ledger's view is the caller's. */
    struct store_view *today; /* With a look at the past: masked like view. */
    struct assay_site site;
    struct assay_id desk;
    bool has_desk;
    bool has_site; /* It has been looked up. */
    /* Set it for a visit that makes several answers. */
    bool keeps_checks;
    struct store_kept_checks kept;
    struct assay_bytes *team_names; /* NULL until they are asked for. */
    struct system_arena texts;
};

ASSAY_MUST_CHECK
enum assay_err present_visit_begin(struct present_visit *visit,
                                   const struct present_room *room,
                                   uint64_t as_of_s);

/* The same over a view with all bodies, which outlives the visit. Its checks
 * include damaged ones, without the changed texts. */
ASSAY_MUST_CHECK
enum assay_err present_visit_begin_on(struct present_visit *visit,
                                      const struct present_room *room,
                                      struct store_view *view);
void present_visit_end(struct present_visit *visit);

/* The first failure of the visit. The room shows nothing after it, so send an
 * error instead of the answer. */
ASSAY_MUST_CHECK
enum assay_err present_visit_err(const struct present_visit *visit);

/* The damaged records that the visit has met, and has left out. */
const struct store_damaged *
present_visit_damaged(const struct present_visit *visit);

/* Whether a check that the visit has not found may be a damaged one. */
bool present_visit_lacks_checks(const struct present_visit *visit);

/* The teams whose verdicts the room shows. */
const struct assay_id *present_visit_teams(const struct present_visit *visit,
                                           size_t *count_out);
/* Their names, in the same order; NULL without memory. */
const struct assay_bytes *present_visit_team_names(struct present_visit *visit);
bool present_visit_shows_team(const struct present_visit *visit,
                              const struct assay_id *team);

/* Today's name, colour and logo of the desk whose room this is. The name is the
 * desk's own unless it has chosen one. Zeros if the room is not one desk's. */
const struct assay_site *present_visit_site(struct present_visit *visit);

/* That desk, or NULL. */
const struct assay_id *present_visit_desk(struct present_visit *visit);

/* Whether this is a team's room, alone or with other desks at home. */
bool present_visit_is_of(struct present_visit *visit,
                         const struct assay_id *team);

/* Whether the room shows a record: its team is shown or has been passed on, it
 * is published, and it is not hidden. Ask before listing a record. */
bool present_visit_shows(struct present_visit *visit,
                         const struct store_row *row);

/* Whether a record stands, and was not retracted. */
bool present_visit_upholds(struct present_visit *visit,
                           const struct store_row *row);

/* The room's readers, for store_check_read. */
struct store_viewer present_visit_readers(struct present_visit *visit);

/* A check as they get it. ASSAY_E_NOT_FOUND also if the room does not show the
 * claim, or its check is damaged. */
ASSAY_MUST_CHECK
enum assay_err present_visit_check(struct present_visit *visit,
                                   const struct assay_id *claim,
                                   const struct store_check_options *options,
                                   struct store_check **check_out);

/* Whether the public may have all bytes of a capture. */
bool present_visit_releases(struct present_visit *visit,
                            const struct assay_id *capture);

#endif
