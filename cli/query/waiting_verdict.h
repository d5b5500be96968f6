/* SPDX-License-Identifier: Apache-2.0 */
/*
 * waiting_verdict.h - finds the verdict that an editor means by a claim's
 * words.
 */
#ifndef ASSAY_CLI_QUERY_WAITING_VERDICT_H
#define ASSAY_CLI_QUERY_WAITING_VERDICT_H

#include "../write/signer.h"

/* Finds the one verdict of the signer's team on that claim that the signer
 * could approve, and shows it on standard error. Otherwise the reason was said.
 */
enum cli_exit cli_waiting_verdict_find(struct cli_context *context,
                                       struct store_view *view,
                                       const struct cli_signer *signer,
                                       const char *words,
                                       struct assay_id *id_out);

#endif
