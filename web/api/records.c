/* SPDX-License-Identifier: Apache-2.0 */
/* One record, as JSON and as it was signed. */
#include "routes.h"

#include "present/json/record.h"

enum assay_err web_api_record(struct web_call *call)
{
    struct store_row row;
    struct store_item item;
    enum assay_err err = web_call_row(call, 0, &row);

    if (err == ASSAY_OK) {
        err = store_item_fill(call->visit->view, &row, true, &item);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    json_t *document = fmt_doc_begin(&call->doc, "assay-record/1");

    present_record_put_whole(&call->doc, document, call->visit->view, &item);
    return web_call_json(call, document, ASSAY_OK);
}

enum assay_err web_api_envelope(struct web_call *call)
{
    struct store_row row;
    const enum assay_err err = web_call_row(call, 0, &row);

    return err == ASSAY_OK
               ? web_call_bytes(call,
                                "application/cose; cose-type=\"cose-sign1\"",
                                row.record.envelope)
               : err;
}

enum assay_err web_api_body(struct web_call *call)
{
    struct store_row row;
    const enum assay_err err = web_call_row(call, 0, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    return row.record.body.data == NULL
               ? ASSAY_E_NOT_FOUND
               : web_call_bytes(call, "application/cbor", row.record.body);
}
