/* SPDX-License-Identifier: Apache-2.0 */
#include "thread.h"

#include "../problem.h"
#include "../room/pasted.h"
#include "formats/input/media_type.h"
#include "present/json/annotations.h"
#include "present/json/thread.h"
#include "protocol/reading/reading.h"
#include "protocol/text.h"

/* curl calls any body a form, so a type without a text is passed over. */
static struct fmt_thread_file file_of(struct web_call *call)
{
    const struct web_request *request = call->request;
    struct fmt_thread_file file = {.bytes = request->body,
                                   .media_type = assay_bytes_of(web_pairs_get(
                                       request->headers, "Content-Type")),
                                   .url = web_call_text(call, "url")};

    if (file.bytes.len == 0) {
        web_call_refuse(
            call, "The text",
            "must be the body of a POST request. The room doesn't fetch web "
            "addresses. To find the checks for an address, use claims?url=");
    } else if (!assay_reading_has_text(file.media_type)) {
        file.media_type = assay_bytes_of(fmt_media_type("", file.bytes));
    }
    if (file.url.len > 0 && !assay_text_is_url(file.url)) {
        web_call_refuse(call, "url", "must be a whole web address");
    }
    return file;
}

static enum assay_err write_marks(struct web_call *call,
                                  const struct search_marks *marks,
                                  bool as_annotations)
{
    if (!as_annotations) {
        return web_call_json(call, present_json_thread(&call->doc, marks),
                             ASSAY_OK);
    }
    /* Annotations have no place to say that some are missing. */
    if (marks->is_behind) {
        web_problem(call->response, 503,
                    "Checks are still being indexed. Try again in a minute.");
        return ASSAY_OK;
    }
    const enum assay_err err = web_call_json(
        call,
        present_json_annotations(&call->doc, marks, call->visit->room->url),
        ASSAY_OK);

    call->response->media_type = PRESENT_ANNOTATIONS_TYPE;
    return err;
}

static enum assay_err answer(struct web_call *call, bool as_annotations)
{
    const struct fmt_thread_file file = file_of(call);
    struct web_pasted pasted = {0};

    if (call->is_refused) {
        return ASSAY_OK;
    }
    enum assay_err err = web_pasted_mark(&pasted, call->visit, &file);

    if (err == ASSAY_OK) {
        err = write_marks(call, &pasted.marks, as_annotations);
    } else if (err == ASSAY_E_MALFORMED && pasted.thread.problem != NULL) {
        web_problem(call->response, 400, pasted.thread.problem);
        err = ASSAY_OK;
    } else if (err == ASSAY_E_LIMIT) {
        web_problem(
            call->response, 413,
            "The text has more than 2,000 sentences. Send it in parts.");
        err = ASSAY_OK;
    }
    call->response->is_partial = true; /* No cache may keep a reader's text. */
    web_pasted_clear(&pasted);
    return err;
}

enum assay_err web_api_thread(struct web_call *call)
{
    return answer(call, false);
}

enum assay_err web_api_annotations(struct web_call *call)
{
    return answer(call, true);
}
