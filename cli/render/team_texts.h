/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team_texts.h - a team's own texts in a terminal.
 */
#ifndef ASSAY_CLI_RENDER_TEAM_TEXTS_H
#define ASSAY_CLI_RENDER_TEAM_TEXTS_H

#include "../terminal/term.h"
#include "protocol/kinds/team_texts.h"

/* Writes each text that is not empty under its heading, with its markup. */
void cli_team_texts_show(struct cli_term *term,
                         const struct assay_team_texts *texts);

#endif
