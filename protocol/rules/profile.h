/* SPDX-License-Identifier: Apache-2.0 */
/*
 * profile.h - what a team says of itself now.
 */
#ifndef ASSAY_PROTOCOL_RULES_PROFILE_H
#define ASSAY_PROTOCOL_RULES_PROFILE_H

#include "../kinds/team.h"
#include "../kinds/team_texts.h"
#include "validity.h"

struct assay_profile_now {
    struct assay_profile profile;
    /* The record that gives or removes each of the words; else zeros. */
    struct assay_id word_from[ASSAY_RATING_COUNT + 1];
    struct assay_id url_from;  /* The same for its url. */
    struct assay_id site_from; /* The same for its site. */
};

/*
 * The founding record with the standing profiles laid over it that state a time
 * up to time_s; UINT64_MAX for all. It gives the word for a verdict of that
 * time that has no label. The view lends the texts; fields are empty where
 * bodies are not held. Errors are those of assay_validity_root.
 */
ASSAY_MUST_CHECK
enum assay_err assay_profile_find_at(const struct assay_log_view *view,
                                     struct assay_validity *validity,
                                     const struct assay_id *team,
                                     uint64_t time_s,
                                     struct assay_profile_now *then_out);

struct assay_team_texts_now {
    struct assay_team_texts texts;
    /* The record that gives or removes each text. */
    struct assay_id from[ASSAY_TEAM_TEXT_COUNT];
};

/* The same for all profiles, for the team's texts. One that was removed is
 * empty, and one that was never given has no data. */
ASSAY_MUST_CHECK
enum assay_err assay_profile_find_texts(const struct assay_log_view *view,
                                        struct assay_validity *validity,
                                        const struct assay_id *team,
                                        struct assay_team_texts_now *now_out);

/* Finds the last founding or profile record that lacks its body and may have
 * set hold as of time_s. ASSAY_E_NOT_FOUND if hold is known. */
ASSAY_MUST_CHECK
enum assay_err assay_profile_missing_hold(const struct assay_log_view *view,
                                          struct assay_validity *validity,
                                          const struct assay_id *team,
                                          uint64_t time_s,
                                          struct assay_id *id_out);

#endif
