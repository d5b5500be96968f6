/* SPDX-License-Identifier: Apache-2.0 */
/*
 * takedown_reason.h - why a desk took something down. The takedown is public,
 * so its reason is a note on it, which stays in the desk.
 */
#ifndef ASSAY_WORKFLOW_TAKEDOWN_REASON_H
#define ASSAY_WORKFLOW_TAKEDOWN_REASON_H

#include "store/chain/takedown.h"

#include <jansson.h>

/* The text of such a note, which the caller frees. NULL without memory. */
char *workflow_takedown_note(struct assay_bytes reason);

/* A new JSON string, or null if the view has no reason by the same signer. */
json_t *workflow_takedown_reason(struct store_view *view,
                                 const struct store_takedown *takedown);

#endif
