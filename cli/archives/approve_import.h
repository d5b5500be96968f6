/* SPDX-License-Identifier: Apache-2.0 */
/*
 * approve_import.h - approves and publishes all checks of an import. Failures
 * go to the writer.
 */
#ifndef ASSAY_CLI_ARCHIVES_APPROVE_IMPORT_H
#define ASSAY_CLI_ARCHIVES_APPROVE_IMPORT_H

#include "batch_signer.h"

/* Names on standard error the waiting checks whose articles are gone. If there
 * are any, a command with CLI_EFFECT_OPTIONS asks before it signs. */
enum cli_exit cli_import_name_gone(struct cli_context *context,
                                   const struct assay_id *import);

/* Signs off each verdict that still needs the signer's approval. */
void cli_import_approve(struct cli_batch_signer *writer,
                        const struct assay_id *import, const char *note);

/* Publishes the checks. False if a verdict lacks a sign-off. */
bool cli_import_publish(struct cli_batch_signer *writer,
                        const struct assay_id *import);

#endif
