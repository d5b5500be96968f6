/* SPDX-License-Identifier: Apache-2.0 */
/*
 * speakers.h - the stored names that somebody may have meant with --speaker.
 */
#ifndef ASSAY_CLI_QUERY_SPEAKERS_H
#define ASSAY_CLI_QUERY_SPEAKERS_H

#include "search_options.h"

/* If no claim has the search's speaker, names a few similar ones on standard
 * error. It is silent if it fails. */
void cli_speakers_suggest(const struct cli_search *search);

#endif
