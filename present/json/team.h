/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team.h - a team as JSON, in the shapes of docs/engineers/json.md. counts_as
 * is "own", "trusted" or "other".
 */
#ifndef ASSAY_PRESENT_JSON_TEAM_H
#define ASSAY_PRESENT_JSON_TEAM_H

#include "formats/text/json_writer.h"
#include "protocol/kinds/team_texts.h"
#include "store/teams/follows.h"

/* An entry of assay-teams/1. */
json_t *present_team_brief(struct fmt_doc *doc, struct store_view *view,
                           const struct assay_id *team, const char *counts_as);

/* The document assay-team/1. The view's errors. */
ASSAY_MUST_CHECK
enum assay_err present_team_json(struct fmt_doc *doc, struct store_view *view,
                                 const struct assay_id *team,
                                 const char *counts_as, json_t **document_out);

/* "own", "trusted" for one that is trusted or counted, or "other". */
const char *present_team_counts_as(struct store_view *view,
                                   const struct store_teams *own,
                                   const struct store_teams *counted,
                                   const struct assay_id *team);

/* Puts a member for each text, which is null if the text is empty. */
void present_team_put_texts(struct fmt_doc *doc, json_t *object,
                            const struct assay_team_texts *texts);

#endif
