/* SPDX-License-Identifier: Apache-2.0 */
/*
 * current_wording.h - leads from the address of an earlier wording, which
 * people have shared, to the current one.
 */
#ifndef ASSAY_PRESENT_READERS_CURRENT_WORDING_H
#define ASSAY_PRESENT_READERS_CURRENT_WORDING_H

#include "visit.h"

/* As present_visit_chain, for the wording with which the check is shown. A look
 * at the past stays with the claim. */
ASSAY_MUST_CHECK
enum assay_err present_current_wording_chain(
    struct present_visit *visit, const struct assay_id *claim,
    const struct store_chain_options *options, struct store_chain **chain_out);

#endif
