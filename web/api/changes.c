/* SPDX-License-Identifier: Apache-2.0 */
/* What has arrived since an LSN, and which claims it concerns. */
#include "routes.h"

/* Records to look at for one page, of which the room may show few. */
#define SCANNED_MAX 2000

/* From an approval of an answer to an objection, down to the claim. */
#define DEPTH_MAX 8

struct changes {
    struct web_call *call;
    json_t *document;
    json_t *seen; /* The ids in its list of claims, as keys. */
};

/* Adds the claim that a record is, or is about. */
static void add_claim_of(struct changes *changes, struct assay_id id)
{
    struct web_call *call = changes->call;
    struct store_row row;
    char text[ASSAY_ID_TEXT_MAX];

    for (int depth = 0;
         depth < DEPTH_MAX &&
         store_view_by_id(call->visit->view, &id, &row) == ASSAY_OK;
         depth++) {
        const struct assay_id *on =
            assay_record_about(&row.record, ASSAY_REL_ON);

        if (row.record.payload.kind != ASSAY_KIND_CLAIM && on != NULL) {
            id = *on;
            continue;
        }
        assay_id_format(ASSAY_ID_CLAIM, id.hash, text);
        if (row.record.payload.kind == ASSAY_KIND_CLAIM &&
            json_object_get(changes->seen, text) == NULL &&
            web_visit_shows(call->visit, &row)) {
            fmt_doc_put_null(&call->doc, changes->seen, text);
            fmt_doc_add_id(&call->doc, changes->document, "claims",
                           ASSAY_ID_CLAIM, id.hash);
        }
        return;
    }
}

/* A draft keeps its old LSN. Followers learn of it through the record that
 * publishes it. */
static void add_claims(struct changes *changes,
                       const struct assay_record *record)
{
    if (record->payload.kind == ASSAY_KIND_CLAIM) {
        add_claim_of(changes, record->id);
    }
    for (size_t i = 0; i < record->payload.about_count; i++) {
        add_claim_of(changes, record->payload.about[i].id);
    }
}

enum assay_err web_api_changes(struct web_call *call)
{
    const size_t limit = web_call_limit(call, 50);
    uint64_t after = web_call_number(call, "after");
    struct fmt_doc *doc = &call->doc;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    if (call->is_refused) {
        return ASSAY_OK;
    }
    struct changes changes = {call, fmt_doc_begin(doc, "assay-changes/1"),
                              fmt_doc_object(doc)};
    json_t *records = fmt_doc_list(doc);

    fmt_doc_put_ids(doc, changes.document, "claims");
    for (int count = 0; err == ASSAY_OK && count < SCANNED_MAX &&
                        json_array_size(records) < limit;
         count++) {
        err = store_view_next(call->visit->view, after, &row);
        after =
            err == ASSAY_OK ? row.lsn : store_view_last_lsn(call->visit->view);
        if (err == ASSAY_OK && web_call_shows(call, &row)) {
            add_claims(&changes, &row.record);
            err = web_call_add_record(call, records, &row);
        }
    }
    json_decref(changes.seen);
    fmt_doc_put(doc, changes.document, "records", records);
    fmt_doc_put_number(doc, changes.document, "next", after);
    fmt_doc_put_bool(doc, changes.document, "has_more",
                     after < store_view_last_lsn(call->visit->view));
    return web_call_json(call, changes.document,
                         err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err);
}
