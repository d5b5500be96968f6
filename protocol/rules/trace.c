/* SPDX-License-Identifier: Apache-2.0 */
#include "trace.h"

const struct assay_id *assay_trace_basis(const struct assay_record *record)
{
    if (record->payload.kind != ASSAY_KIND_CARRY ||
        assay_record_about(record, ASSAY_REL_ON) == NULL) {
        return NULL;
    }
    return assay_record_about(record, ASSAY_REL_RESTS_ON);
}

const struct assay_id *assay_trace_part(const struct assay_record *link,
                                        const struct assay_id *whole)
{
    if (!assay_record_names(link, ASSAY_REL_PART_OF, whole)) {
        return NULL;
    }
    return assay_record_about(link, ASSAY_REL_ON);
}

struct assay_bytes assay_trace_quote(const struct assay_place *place)
{
    return place->text_quote.exact.len > 0 ? place->text_quote.exact
                                           : place->exact;
}

bool assay_trace_is_same_evidence(const struct assay_source *old,
                                  const struct assay_record *record)
{
    struct assay_source other;

    if (record->body.data == NULL ||
        assay_source_read(record->body, &other, NULL) != ASSAY_OK ||
        old->stance != other.stance ||
        !assay_bytes_equal(assay_trace_quote(&old->place),
                           assay_trace_quote(&other.place))) {
        return false;
    }
    if (old->place.has_capture) {
        return other.place.has_capture &&
               assay_id_equal(&old->place.capture, &other.place.capture);
    }
    return assay_bytes_equal(old->place.url, other.place.url);
}

bool assay_trace_may_be_same_evidence(const struct assay_source *old,
                                      const struct assay_record *record)
{
    if (record->body.data != NULL) {
        return assay_trace_is_same_evidence(old, record);
    }
    return old->place.has_capture
               ? assay_record_names(record, ASSAY_REL_CAPTURE,
                                    &old->place.capture)
               : assay_record_about(record, ASSAY_REL_CAPTURE) == NULL;
}
