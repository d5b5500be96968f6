/* SPDX-License-Identifier: Apache-2.0 */
#include "call.h"

#include "../problem.h"
#include "../query.h"
#include "../room/short_id.h"
#include "formats/text/json_dump.h"
#include "present/json/record.h"
#include "store/log.h"

void web_call_refuse(struct web_call *call, const char *subject,
                     const char *rule)
{
    char detail[320];

    if (!call->is_refused) {
        (void)snprintf(detail, sizeof(detail), "%s %s.", subject, rule);
        web_problem(call->response, 400, detail);
        call->is_refused = true;
    }
}

struct assay_bytes web_call_text(const struct web_call *call, const char *name)
{
    const char *text = web_pairs_get(call->request->query, name);

    return text == NULL ? ASSAY_BYTES_NONE : assay_bytes_of(text);
}

uint64_t web_call_number(struct web_call *call, const char *name)
{
    uint64_t number = 0;

    if (!web_query_number(web_pairs_get(call->request->query, name), &number)) {
        web_call_refuse(call, name, "must be a number");
    }
    return number;
}

uint64_t web_call_time(struct web_call *call, const char *name)
{
    uint64_t time_s = 0;

    if (!web_query_time(web_pairs_get(call->request->query, name), &time_s)) {
        web_call_refuse(
            call, name,
            "must be a time, such as 2025-10-12 or 2025-10-12T14:03:00Z");
    }
    return time_s;
}

size_t web_call_limit(struct web_call *call, size_t preset)
{
    uint64_t limit = preset;

    if (!web_query_number(web_pairs_get(call->request->query, "limit"),
                          &limit) ||
        limit < 1 || limit > WEB_CALL_LIMIT_MAX) {
        web_call_refuse(call, "limit", "must be a number from 1 to 200");
    }
    return limit;
}

enum assay_err web_call_id(struct web_call *call, struct assay_bytes text,
                           enum assay_id_type type, struct assay_id *id_out)
{
    struct assay_id_prefix prefix;

    if (web_short_id_read(text, &prefix) &&
        (type == ASSAY_ID_RECORD || prefix.type == type)) {
        return web_short_id_find(call->visit, &prefix, id_out);
    }
    return web_query_id(text, type, id_out) ? ASSAY_OK : ASSAY_E_MALFORMED;
}

bool web_call_shows(struct web_call *call, const struct store_row *row)
{
    struct store_log log;

    return present_visit_shows(call->visit, row) ||
           (row->record.payload.kind == ASSAY_KIND_MEMBER &&
            row->record.body.data == NULL &&
            store_log_find(call->visit->view, &row->record.id, &log) ==
                ASSAY_OK &&
            present_visit_shows_team(call->visit, &log.team));
}

enum assay_err web_call_row(struct web_call *call, uint64_t kind,
                            struct store_row *row_out)
{
    const enum assay_err err =
        store_view_by_id(call->visit->view, &call->id, row_out);

    if (err != ASSAY_OK) {
        return err;
    }
    return (kind == 0 || row_out->record.payload.kind == kind) &&
                   web_call_shows(call, row_out)
               ? ASSAY_OK
               : ASSAY_E_NOT_FOUND;
}

enum assay_err web_call_add_record(struct web_call *call, json_t *list,
                                   struct store_row *row)
{
    struct store_item item;
    const enum assay_err err =
        store_item_fill(call->visit->view, row, false, &item);

    if (err == ASSAY_OK) {
        json_t *object = fmt_doc_object(&call->doc);

        present_record_put_whole(&call->doc, object, call->visit->view, &item);
        fmt_doc_add(&call->doc, list, object);
    }
    return err;
}

enum assay_err web_call_bytes(struct web_call *call, const char *media_type,
                              struct assay_bytes bytes)
{
    call->response->media_type = media_type;
    assay_buffer_add(&call->response->body, bytes);
    return assay_buffer_err(&call->response->body);
}

enum assay_err web_call_json(struct web_call *call, json_t *document,
                             enum assay_err err)
{
    if (err == ASSAY_OK && call->doc.has_failed) {
        err = ASSAY_E_NOMEM;
    }
    if (err == ASSAY_OK) {
        fmt_json_dump(document, FMT_JSON_COMPACT, &call->response->body);
    }
    json_decref(document);
    return err == ASSAY_OK
               ? web_call_bytes(call, "application/json", assay_bytes_of(""))
               : err;
}
