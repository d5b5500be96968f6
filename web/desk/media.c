/* SPDX-License-Identifier: Apache-2.0 */
#include "media.h"

#include "captures.h"
#include "formats/media/ffmpeg.h"
#include "formats/media/kinds.h"
#include "session.h"
#include "store/captures/file.h"
#include "system/library.h"

/* Ends the call's view. The kind is NULL unless it is video or sound. */
static enum assay_err open_capture(struct web_desk_call *call,
                                   const struct fmt_media_kind **kind_out,
                                   struct web_file *file)
{
    struct assay_capture capture;
    struct store_row row;
    const enum assay_err err = web_desk_capture(call, &row, &capture);

    if (err != ASSAY_OK) {
        return err;
    }
    *kind_out = fmt_media_kind(capture.media_type);
    web_desk_end_view(call);
    return store_captures_open(call->desk->ledger, capture.sha256, &file->fd,
                               &file->size);
}

enum assay_err web_desk_media(struct web_desk_call *call)
{
    const struct fmt_media_kind *kind = NULL;
    struct web_file file = {.fd = -1};
    const enum assay_err err = open_capture(call, &kind, &file);

    if (err == ASSAY_OK) {
        web_response_file(call->response, file.fd, file.size,
                          kind != NULL && kind->is_playable
                              ? kind->type
                              : "application/octet-stream");
    }
    return err;
}

enum assay_err web_desk_media_facts(struct web_desk_call *call)
{
    const struct fmt_media_kind *kind = NULL;
    struct web_file file = {.fd = -1};
    enum assay_err err = open_capture(call, &kind, &file);

    if (err != ASSAY_OK) {
        return err;
    }
    /* Where ffprobe can't tell, the media type is the best guess. */
    struct fmt_media_facts facts = {.has_video = kind != NULL && kind->is_video,
                                    .plays = kind != NULL && kind->is_playable};

    err = kind == NULL ? ASSAY_E_MALFORMED : fmt_media_probe(file.fd, &facts);
    system_files_close(file.fd);
    fmt_doc_put(&call->doc, call->out, "duration_s",
                facts.duration_s == 0
                    ? json_null()
                    : json_integer((json_int_t)facts.duration_s));
    fmt_doc_put_bool(&call->doc, call->out, "has_video", facts.has_video);
    fmt_doc_put_bool(&call->doc, call->out, "plays",
                     facts.plays && err != ASSAY_E_MALFORMED);
    if (err == ASSAY_E_NOT_FOUND) {
        err = system_library_fail(SYSTEM_LIBRARY_FFMPEG);
    }
    fmt_doc_put_text(&call->doc, call->out, "missing",
                     err == ASSAY_E_LIBRARY
                         ? assay_bytes_of(system_library_package())
                         : ASSAY_BYTES_NONE);
    return ASSAY_OK;
}

enum assay_err web_desk_media_ticket(struct web_desk_call *call)
{
    struct assay_capture capture;
    struct store_row row;
    const enum assay_err err = web_desk_capture(call, &row, &capture);

    if (err == ASSAY_OK) {
        web_session_put_ticket(call, &row.record.id);
    }
    return err;
}
