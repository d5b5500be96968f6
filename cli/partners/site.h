/* SPDX-License-Identifier: Apache-2.0 */
/*
 * site.h - whether a team's own web site confirms it (web/room/domain.h).
 */
#ifndef ASSAY_CLI_PARTNERS_SITE_H
#define ASSAY_CLI_PARTNERS_SITE_H

#include "workflow/capture/fetch.h"

/* Whether an answer is a text file with a team's id as one line. */
bool cli_site_names_team(const struct fmt_exchange *answer, const char *id);

/* Fetches the file of the site at origin. False also if that fails. */
bool cli_site_confirms(struct assay_bytes origin, const struct assay_id *team,
                       bool allows_private);

#endif
