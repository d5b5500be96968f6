/* SPDX-License-Identifier: Apache-2.0 */
/*
 * names.h - what teams and their members call themselves. The records of a page
 * come from a few logs, so a view remembers each answer, together with the
 * inputs (../inputs.h) that it was read from. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_NAMES_H
#define ASSAY_STORE_CHAIN_NAMES_H

#include "chain.h"

/* The part of a team's profile that stands beside its records. */
struct store_team_names {
    struct assay_bytes name;
    struct assay_bytes url;
    struct assay_bytes words[ASSAY_RATING_COUNT + 1];
};

/* Who speaks under a grant. */
struct store_speaker {
    struct store_team_names team;
    struct assay_bytes member_name;
    bool is_log_forked;
};

/* Both borrow their texts from the view. An unknown team has none. */
ASSAY_MUST_CHECK
enum assay_err store_names_of_team(struct store_view *view,
                                   const struct assay_id *team,
                                   struct store_team_names *names_out);
ASSAY_MUST_CHECK
enum assay_err store_names_of_speaker(struct store_view *view,
                                      const struct assay_id *grant,
                                      struct store_speaker *speaker_out);

/* A batch's view remembers answers only between these two calls, and nothing
 * may be written in that time. They do nothing to another view. */
void store_names_begin_reading(struct store_view *view);
void store_names_end_reading(struct store_view *view);

#endif
