/* SPDX-License-Identifier: Apache-2.0 */
/*
 * export_checks.h - the command export, with --claimreview, --feed or --csv.
 */
#ifndef ASSAY_CLI_ARCHIVES_EXPORT_CHECKS_H
#define ASSAY_CLI_ARCHIVES_EXPORT_CHECKS_H

#include "../context.h"

enum cli_exit cli_export_checks(struct cli_context *context,
                                const struct cli_args *args);

#endif
