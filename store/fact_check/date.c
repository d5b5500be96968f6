/* SPDX-License-Identifier: Apache-2.0 */
#include "date.h"

#include "protocol/date.h"

static struct assay_bytes stated_in(const struct assay_record *record)
{
    struct assay_verdict verdict;
    struct assay_source source;

    if (record->body.data == NULL) {
        return ASSAY_BYTES_NONE;
    }
    if (record->payload.kind == ASSAY_KIND_VERDICT &&
        assay_verdict_read(record->body, &verdict, NULL) == ASSAY_OK) {
        return verdict.published;
    }
    if (record->payload.kind == ASSAY_KIND_SOURCE &&
        assay_source_read(record->body, &source, NULL) == ASSAY_OK) {
        return source.check.date;
    }
    return ASSAY_BYTES_NONE;
}

static struct store_date date_of(const struct assay_record *record,
                                 struct assay_bytes stated,
                                 const struct assay_publication *publication)
{
    const uint64_t kind = record->payload.kind;
    struct store_date date = {record->payload.time_s, stated, record->id};

    if (publication->was_public &&
        (kind == ASSAY_KIND_CLAIM || kind == ASSAY_KIND_VERDICT)) {
        date.time_s = publication->time_s;
        date.by = publication->by;
    }
    if (date.stated.len > 0) {
        date.time_s = assay_date_seconds(date.stated);
    }
    return date;
}

struct store_date store_date_of(const struct store_item *item)
{
    const struct assay_record *record = &item->row->record;

    return date_of(record,
                   item->verdict.rating != 0 ? item->verdict.published
                                             : stated_in(record),
                   &item->publication);
}

enum assay_err store_date_find(struct store_view *view,
                               const struct assay_record *record,
                               struct store_date *date_out)
{
    struct assay_validity *validity = NULL;
    struct assay_publication publication;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = assay_publication_find(store_view_logs(view), validity, record,
                                     &publication);
    }
    if (err == ASSAY_OK) {
        *date_out = date_of(record, stated_in(record), &publication);
    }
    return err;
}
