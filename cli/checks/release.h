/* SPDX-License-Identifier: Apache-2.0 */
/*
 * release.h - approves and publishes all checks of an import. Failures go to
 * the pen.
 */
#ifndef ASSAY_CLI_CHECKS_RELEASE_H
#define ASSAY_CLI_CHECKS_RELEASE_H

#include "pen.h"

/* Signs off each verdict that still needs the signer's approval. */
void cli_release_approve(struct cli_pen *pen, const struct assay_id *import,
                         const char *note);

/* Publishes the checks that were not withdrawn, with their claims and sources;
 * or returns how many verdicts lack a sign-off. */
size_t cli_release_publish(struct cli_pen *pen, const struct assay_id *import);

#endif
