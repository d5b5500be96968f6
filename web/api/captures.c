/* SPDX-License-Identifier: Apache-2.0 */
/* Saved pages and their pictures. */
#include "routes.h"

#include "../problem.h"
#include "../room/page_picture.h"
#include "formats/input/sniff.h"

/* An answer is made in memory. Nodes fetch no larger file by default. */
#define CAPTURE_MAX ((uint64_t)64 << 20)

static enum assay_err send_file(struct web_call *call, bool is_picture)
{
    struct store_row row;
    struct assay_capture about;
    struct assay_bytes bytes;
    enum assay_err err = web_call_row(call, ASSAY_KIND_CAPTURE, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    if (row.record.body.data == NULL ||
        assay_capture_read(row.record.body, &about, NULL) != ASSAY_OK) {
        return ASSAY_E_NOT_FOUND;
    }
    if (!web_visit_releases(call->visit, &call->id) &&
        !(is_picture && web_page_picture_is_public(call->visit, &call->id))) {
        web_problem(call->response, 403,
                    "The desk has not released this saved page. The claim's "
                    "proof has the quoted passage.");
        return ASSAY_OK;
    }
    if (about.size > CAPTURE_MAX) {
        web_problem(call->response, 403,
                    "This file is larger than 64 MiB. Ask the desk for it.");
        return ASSAY_OK;
    }
    err = store_captures_get(call->visit->room->ledger, about.sha256, &bytes);
    if (err != ASSAY_OK) {
        return err;
    }
    const char *type =
        is_picture ? fmt_sniff_picture(bytes) : "application/octet-stream";

    call->response->exposure = is_picture ? WEB_DATA : WEB_DOWNLOAD;
    err = type == NULL || bytes.len != about.size
              ? ASSAY_E_NOT_FOUND
              : web_call_bytes(call, type, bytes);
    store_captures_release(bytes);
    return err;
}

enum assay_err web_api_capture(struct web_call *call)
{
    return send_file(call, false);
}

enum assay_err web_api_picture(struct web_call *call)
{
    return send_file(call, true);
}
