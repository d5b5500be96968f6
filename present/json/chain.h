/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chain.h - the evidence chain as JSON: everything in it, in the shape
 * "assay-chain/1" of docs/engineers/json.md.
 */
#ifndef ASSAY_PRESENT_JSON_CHAIN_H
#define ASSAY_PRESENT_JSON_CHAIN_H

#include "formats/text/json_writer.h"
#include "protocol/buffer.h"
#include "store/presented/check.h"

/* The object that says where a claim stands. */
json_t *present_lead_json(struct fmt_doc *doc, const struct store_check *check);
json_t *present_standing_json(struct fmt_doc *doc,
                              const struct assay_standing_result *standing);

/* The document. */
json_t *present_chain_json(struct fmt_doc *doc,
                           const struct store_check *check);

/* Adds the document as fmt_json_dump would in its compact style. */
void present_chain_dump(const struct store_check *check,
                        struct assay_buffer *text);

/* What the checks of a claim and of those joined to it amount to. */
json_t *present_joint_json(struct fmt_doc *doc,
                           const struct assay_joint *joint);

json_t *present_witness_json(struct fmt_doc *doc,
                             const struct assay_witness *witness);

/* Puts the member "page_notices". */
void present_page_notices_put(struct fmt_doc *doc, json_t *object,
                              const struct store_source *source);

/* Why a source is in doubt; null if it is not, or is NULL. */
json_t *present_doubt_json(struct fmt_doc *doc,
                           const struct store_source *source);

#endif
