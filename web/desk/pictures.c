/* SPDX-License-Identifier: Apache-2.0 */
#include "pictures.h"

#include "../room/drawing.h"
#include "captures.h"
#include "system/library.h"

#include <stdio.h>

/* Drawing takes as long as this many other calls. */
#define DRAWING_COST 20

static enum assay_err refuse(struct web_desk_call *call, enum assay_err err,
                             const char *reason)
{
    char words[320 + sizeof(struct fmt_media_reason)];

    if (err == ASSAY_E_LIBRARY) {
        (void)snprintf(words, sizeof(words),
                       "The server can't draw this picture: %s.%s",
                       system_library_phrase(err), reason);
        return web_desk_refuse(call, WEB_NO_PACKAGE, words);
    }
    if (err == ASSAY_E_MALFORMED || err == ASSAY_E_TRUNCATED ||
        err == ASSAY_E_LIMIT) {
        (void)snprintf(words, sizeof(words),
                       "The picture is cut off, damaged or too large.%s",
                       reason);
        return web_desk_refuse(call, WEB_BAD_PICTURE, words);
    }
    return err;
}

static struct fmt_picture_finding finding_of(const json_t *in)
{
    const json_t *finding = json_object_get(in, "finding");

    return (struct fmt_picture_finding){
        .words = fmt_doc_text(finding, "words"),
        .by = fmt_doc_text(finding, "by"),
        .sign = json_string_value(json_object_get(finding, "sign"))};
}

enum assay_err web_desk_draw(struct web_desk_call *call)
{
    const json_int_t moment_s =
        json_integer_value(json_object_get(call->in, "moment_s"));
    struct assay_capture capture;
    struct store_row row;
    enum assay_err err =
        moment_s < 0 || moment_s > ASSAY_POSITION_MAX
            ? ASSAY_E_MALFORMED
            : web_desk_spend(call, WEB_COST_CALL, DRAWING_COST);

    if (err == ASSAY_OK) {
        err = web_desk_capture(call, &row, &capture);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    struct fmt_media_errors errors = {.first = {""}};
    const struct web_drawing drawing = {&capture,
                                        (uint32_t)moment_s,
                                        finding_of(call->in),
                                        call->request->now_s,
                                        true,
                                        &errors};

    err = web_drawing_make(call->desk->ledger, &drawing, &call->response->body);
    if (err == ASSAY_OK) {
        call->response->media_type = "application/octet-stream";
    }
    if (errors.failure != SYSTEM_FAILURE_NONE) {
        return web_desk_refuse(call, WEB_FAILED,
                               system_failure_message(errors.failure));
    }
    const struct fmt_media_reason reason = fmt_media_reason(&errors);

    return refuse(call, err,
                  assay_capture_is_media(capture.media_type)
                      ? reason.text
                      : fmt_picture_reason());
}
