/* SPDX-License-Identifier: Apache-2.0 */
/* Saved pages and their pictures. */
#include "routes.h"

#include "../problem.h"
#include "../room/page_picture.h"
#include "formats/input/sniff.h"
#include "store/captures/file.h"

static enum assay_err send_stream(struct web_call *call,
                                  const struct assay_capture *about)
{
    uint64_t size = 0;
    int fd = -1;
    const enum assay_err err = store_captures_open(call->visit->room->ledger,
                                                   about->sha256, &fd, &size);

    if (err != ASSAY_OK || size != about->size) {
        system_files_close(fd);
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    call->response->exposure = WEB_DOWNLOAD;
    web_response_file(call->response, fd, size, "application/octet-stream");
    return ASSAY_OK;
}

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
    if (!present_visit_releases(call->visit, &call->id) &&
        !(is_picture && web_page_picture_is_public(call->visit, &call->id))) {
        web_problem(call->response, 403,
                    "The desk has not released this saved page. The claim's "
                    "proof has the quoted passage.");
        return ASSAY_OK;
    }
    if (about.size > ASSAY_CAPTURE_MAX ||
        assay_capture_is_media(about.media_type)) {
        return is_picture ? ASSAY_E_NOT_FOUND : send_stream(call, &about);
    }
    err = store_captures_read(call->visit->room->ledger, about.sha256, &bytes);
    if (err != ASSAY_OK) {
        return err == ASSAY_E_LIMIT ? ASSAY_E_NOT_FOUND : err;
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
