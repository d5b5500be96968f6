/* SPDX-License-Identifier: Apache-2.0 */
/*
 * delivery.h - says which desks have an own check's correction or removal.
 */
#ifndef ASSAY_CLI_RENDER_DELIVERY_H
#define ASSAY_CLI_RENDER_DELIVERY_H

#include "../terminal/term.h"
#include "store/delivery/report.h"

/* Ends a sentence that says that a desk lacks something: how Assay knows. */
void cli_delivery_put_grounds(struct cli_term *term, enum store_answer answer,
                              uint64_t heard_s);

/* Writes one paragraph, or nothing if there is nothing to report. A brief one
 * names only a few desks. The view's errors. */
ASSAY_MUST_CHECK
enum assay_err
cli_delivery_write(struct cli_term *term,
                   const struct store_delivery_question *question,
                   const struct assay_id *claim, bool is_brief);

#endif
