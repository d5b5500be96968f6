/* SPDX-License-Identifier: Apache-2.0 */
#include "thread.h"

#include "../json/thread.h"
#include "captures.h"
#include "similar.h"
#include "workflow/capture/saved_thread.h"

/* Some 3,000 posts, and a few seconds of work. */
#define SENTENCES_MAX 10000

static enum assay_err open_thread(struct web_desk_call *call,
                                  struct fmt_thread *thread)
{
    const struct fmt_thread_file file = {
        .bytes = fmt_doc_text(call->in, "text"),
        .media_type = assay_bytes_of("text/plain; charset=utf-8")};
    struct assay_capture capture;
    struct store_row row;

    if (file.bytes.len > 0) {
        return fmt_thread_read(&file, thread);
    }
    const enum assay_err err = web_desk_capture(call, &row, &capture);

    return err == ASSAY_OK ? capture_thread_open(call->desk->ledger, call->view,
                                                 &row.record.id, thread)
                           : err;
}

static enum assay_err put_marks(struct web_desk_call *call,
                                const struct fmt_thread *thread)
{
    struct search_marks marks = {.view = call->view,
                                 .asker = web_desk_asker(call),
                                 .thread = thread,
                                 .sentences_max = SENTENCES_MAX};
    const bool is_unmarked =
        json_is_true(json_object_get(call->in, "unmarked"));
    enum assay_err err = is_unmarked ? ASSAY_OK : search_marks_find(&marks);

    if (err == ASSAY_OK) {
        json_decref(call->out);
        call->out = web_json_thread(&call->doc, &marks);
    } else if (err == ASSAY_E_LIMIT) {
        err = web_desk_refuse(
            call, WEB_TOO_LONG,
            "The text has more than 10,000 sentences. Use a part of it.");
    }
    search_marks_clear(&marks);
    return err;
}

/* A file without any text, such as a Word document, is not called unread. */
static void put_unread(struct web_desk_call *call,
                       const struct fmt_thread *thread, enum assay_err why)
{
    fmt_doc_put_word(&call->doc, call->out, "problem", thread->problem);
    fmt_doc_put_bool(&call->doc, call->out, "is_chat", thread->is_chat);
    fmt_doc_put_bool(&call->doc, call->out, "is_unread",
                     why != ASSAY_E_NOT_FOUND);
}

enum assay_err web_desk_thread(struct web_desk_call *call)
{
    struct fmt_thread thread = {0};
    enum assay_err err = open_thread(call, &thread);

    if (err == ASSAY_OK) {
        err = put_marks(call, &thread);
    } else if (thread.problem != NULL &&
               json_is_true(json_object_get(call->in, "or_problem"))) {
        put_unread(call, &thread, err);
        err = ASSAY_OK;
    } else if (thread.problem != NULL) {
        err = web_desk_refuse(call, WEB_INVALID, thread.problem);
    }
    fmt_thread_clear(&thread);
    return err;
}
