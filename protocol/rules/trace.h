/* SPDX-License-Identifier: Apache-2.0 */
/*
 * trace.h - the records that say what a source rests on, and what a claim is
 * part of (docs/engineers/records.md, sections 9.8 and 9.9).
 */
#ifndef ASSAY_PROTOCOL_RULES_TRACE_H
#define ASSAY_PROTOCOL_RULES_TRACE_H

#include "../kinds/source.h"
#include "../record/record.h"

/* Parts of one claim, at all depths: more than a long speech has. */
#define ASSAY_PARTS_MAX 64

/* The source on which a trace says that its "on" rests; NULL if the record is
 * no trace. */
const struct assay_id *assay_trace_basis(const struct assay_record *record);

/* The claim that a link calls a part of whole; NULL if there is none. */
const struct assay_id *assay_trace_part(const struct assay_record *link,
                                        const struct assay_id *whole);

/* The words that a place quotes; empty if it has none. */
struct assay_bytes assay_trace_quote(const struct assay_place *place);

/* Whether a source has the stance, quote and page of an old one. */
bool assay_trace_is_same_evidence(const struct assay_source *old,
                                  const struct assay_record *record);

/* The same, but of a record without words only the saved page is compared. */
bool assay_trace_may_be_same_evidence(const struct assay_source *old,
                                      const struct assay_record *record);

#endif
