/* SPDX-License-Identifier: Apache-2.0 */
/*
 * private_details.h - warns when a phone number or the like goes out.
 */
#ifndef ASSAY_CLI_PRIVATE_DETAILS_H
#define ASSAY_CLI_PRIVATE_DETAILS_H

#include "store/view.h"

#include <jansson.h>

/* Prints the warnings of an effect. */
void cli_private_details_tell(const json_t *warnings);

/* Finds and prints those of the records after an LSN. The view's errors;
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_private_details_warn(struct store_ledger *ledger,
                                        struct store_view *view,
                                        uint64_t after_lsn);

#endif
