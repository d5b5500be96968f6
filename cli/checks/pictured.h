/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pictured.h - finds the claims that a picture was saved for. Failures are
 * reported here.
 */
#ifndef ASSAY_CLI_CHECKS_PICTURED_H
#define ASSAY_CLI_CHECKS_PICTURED_H

#include "finding.h"

/* Whether an argument is a capture's id or the name of a picture's file. */
bool cli_pictured_is_meant(const char *text);

/* Sets the hits for such an argument. */
enum cli_exit cli_pictured_find(struct cli_finding *finding, const char *text);

#endif
